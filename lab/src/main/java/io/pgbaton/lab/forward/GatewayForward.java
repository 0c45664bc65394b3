package io.pgbaton.lab.forward;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Launch;
import io.pgbaton.lab.host.RunCgroups;
import io.pgbaton.lab.host.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Makes the lab's gateway reachable from a browser on this machine. */
public final class GatewayForward {

    private static final String NAME = "door";
    private static final String GATEWAY = "127.0.0.81";
    private static final int PORT = 8080;
    private static final Duration SOON = Duration.ofSeconds(30);

    /**
     * The file descriptor on which the entry script opens the machine's network namespace, before
     * it enters the lab's.
     */
    private static final int OUTSIDE = 7;

    private static final int INSIDE = 8;

    private GatewayForward() {}

    /**
     * Returns the URL of the web page. If the lab has its own network namespace, also starts a
     * {@link PortForward} into it, which stops with the lab.
     */
    public static String open(Lab lab) {
        Path outside = Path.of("/proc/self/fd", Integer.toString(OUTSIDE));
        if (!"own".equals(System.getenv("PGBATON_NETWORK")) || !Files.exists(outside)) {
            return address(lab, GATEWAY, PORT);
        }
        RunCgroups cgroups = new RunCgroups(lab.run().name());
        Path port = lab.run().pids().resolve(NAME + ".port");
        String self = "/proc/" + ProcessHandle.current().pid();
        new ServerProcess(cgroups, lab.run().pids())
                .start(
                        NAME,
                        NAME,
                        Launch.asRoot(command(self, port, lab.checkout())),
                        lab.run().log(NAME));
        Await.until("the port forwarding to the gateway", SOON, () -> Files.exists(port));
        try {
            return address(lab, "127.0.0.1", Integer.parseInt(Files.readString(port)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> command(String self, Path port, Path checkout) {
        return List.of(
                "sh",
                "-c",
                "exec " + INSIDE + "<\"$1\" && shift && exec \"$@\"",
                "-",
                self + "/ns/net",
                "nsenter",
                "--net=" + self + "/fd/" + OUTSIDE,
                "java",
                "-Xmx16m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                checkout.resolve("lab/target/classes").toString(),
                PortForward.class.getName(),
                Integer.toString(PORT),
                port.toString(),
                Integer.toString(INSIDE),
                GATEWAY,
                Integer.toString(PORT));
    }

    private static String address(Lab lab, String host, int port) {
        return (lab.certificates().made() ? "https://" : "http://") + host + ":" + port + "/";
    }
}
