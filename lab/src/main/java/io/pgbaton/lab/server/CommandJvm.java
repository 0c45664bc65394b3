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
 * The JVM that runs the pgbaton command, such as {@code pgbaton node prepare}, on the lab's hosts.
 * It uses an AOT cache, because an old primary cannot rejoin until that command finishes. {@code
 * ./pgbaton} uses the same cache when it runs the command.
 *
 * @param checkout the checkout in which the command is built
 */
public record CommandJvm(Path checkout, RunFolder run) {
    private static final String MAIN = "io.pgbaton.cli.Main";

    /**
     * The path at which inside.sh exposes the build output to all users, including those who cannot
     * access the checkout.
     */
    private static final Path EXPOSED_BUILD = Path.of("/var/lib/pgbaton-command/target");

    /** Returns the command line that precedes the pgbaton command's own arguments. */
    public List<String> words() {
        return words(built() ? cache().options(false) : List.of());
    }

    /** Returns whether the command is built but has no AOT cache yet. */
    public boolean recording() {
        return built() && !cache().ready();
    }

    /**
     * Records the AOT cache if it is missing, by running {@code node prepare} on a dummy data
     * directory.
     *
     * @param etcd the endpoints of an etcd that manages a cluster
     * @param node one of that cluster's nodes
     */
    public void trainCache(String etcd, String node) {
        if (!recording()) {
            return;
        }
        Path data = run.make(run.of("learning").resolve("data"));
        // The command would wait forever if etcd did not respond.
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
            cache().install();
        } catch (IOException | LabFailure e) {
            // Continue without a cache; the next lab's nodes restart as slowly as this one's.
        }
    }

    /** Returns the command line, with the same JVM options as the packaged command. */
    private List<String> words(List<String> options) {
        Path target = target();
        List<String> command = new ArrayList<>();
        new ClientAccess(run).command().forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(0, List.of("env", "XDG_CACHE_HOME=" + new LabNames(run).cache("command")));
        command.addAll(
                List.of(
                        "java",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx256m",
                        "-Djdk.virtualThreadScheduler.parallelism=16",
                        "-Djdk.tls.namedGroups=x25519,secp256r1,secp384r1,secp521r1",
                        "--sun-misc-unsafe-memory-access=allow",
                        "--enable-native-access=ALL-UNNAMED"));
        command.addAll(options);
        // Use only jars: an AOT cache cannot include classes from a directory.
        command.addAll(List.of("-cp", target + "/*:" + target + "/lib/*", MAIN));
        return command;
    }

    private Path target() {
        return Files.isDirectory(EXPOSED_BUILD) ? EXPOSED_BUILD : checkout.resolve("cli/target");
    }

    private boolean built() {
        return Files.isDirectory(checkout.resolve("cli/target/lib"));
    }

    private AotCache cache() {
        return AotCache.in(
                target().resolve("aot"), "command", List.of(checkout.resolve("cli/target")), run);
    }
}
