package io.pgbaton.lab.server;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The JVM that runs {@code pgbaton node prepare} on the lab's hosts. An old primary is back as soon
 * as that is done, so it starts with what a JVM before it has learned. So does {@code ./pgbaton}
 * when it runs the command.
 *
 * @param checkout where the command is built
 */
public record CommandJvm(Path checkout, RunFolder run) {
    private static final String MAIN = "io.pgbaton.cli.Main";

    /** Where inside.sh shows it to every user, whoever may enter the checkout. */
    private static final Path SHOWN = Path.of("/var/lib/pgbaton-command/target");

    /** The words in front of the command's own. */
    public List<String> words() {
        return words(built() ? cache().options(false) : List.of());
    }

    /** Whether nothing was learned yet. */
    public boolean recording() {
        return built() && !cache().ready();
    }

    /**
     * Has it learn, where nothing was learned yet, by preparing a node that has no data.
     *
     * @param etcd the endpoints of one that knows a cluster
     * @param node one of its nodes
     */
    public void learn(String etcd, String node) {
        if (!recording()) {
            return;
        }
        Path data = run.make(run.of("learning").resolve("data"));
        // Without a word from etcd it would wait for ever.
        List<String> command = new ArrayList<>(List.of("timeout", "--signal=KILL", "60"));
        command.addAll(words(cache().options(true)));
        command.addAll(
                List.of(
                        "--etcd=" + etcd,
                        "node",
                        "prepare",
                        "--node",
                        node,
                        "--data",
                        data.toString()));
        try {
            Files.writeString(data.resolve("PG_VERSION"), "17\n");
            Files.writeString(data.resolve("standby.signal"), "");
            Commands.run(command.toArray(String[]::new));
            cache().keep();
        } catch (IOException | LabFailure e) {
            // Then without: the next lab's nodes come back as slowly as this one's.
        }
    }

    private List<String> words(List<String> options) {
        Path target = target();
        List<String> words = new ArrayList<>();
        new ClientAccess(run).command().forEach((name, value) -> words.add(name + "=" + value));
        words.addAll(0, List.of("env", "XDG_CACHE_HOME=" + new LabNames(run).cache("command")));
        words.addAll(
                List.of(
                        "java",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--sun-misc-unsafe-memory-access=allow",
                        "--enable-native-access=ALL-UNNAMED"));
        words.addAll(options);
        // Jars only: a JVM learns nothing of classes in a folder.
        words.addAll(List.of("-cp", target + "/*:" + target + "/lib/*", MAIN));
        return words;
    }

    private Path target() {
        return Files.isDirectory(SHOWN) ? SHOWN : checkout.resolve("cli/target");
    }

    private boolean built() {
        return Files.isDirectory(checkout.resolve("cli/target/lib"));
    }

    private AotCache cache() {
        return AotCache.in(
                target().resolve("aot"), "command", List.of(checkout.resolve("cli/target")), run);
    }
}
