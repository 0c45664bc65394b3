package io.pgbaton.lab.forward;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.HostGroups;
import io.pgbaton.lab.host.Launch;
import io.pgbaton.lab.host.ServerProcess;
import io.pgbaton.lab.server.ServiceKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Makes the lab's gateway reachable from a browser on this machine. */
public final class GatewayForward {

    private static final String NAME = "door";
    private static final String LOOPBACK = "127.0.0.1";
    private static final String GATEWAY = "127.0.0.81";
    private static final int PORT = ServiceKind.GATEWAY.port();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * The file descriptor on which the entry script opens the machine's network namespace, before
     * it enters the lab's.
     */
    private static final int MACHINE_NETWORK_FD = 7;

    private static final int LAB_NETWORK_FD = 8;

    private GatewayForward() {}

    /**
     * Returns the URL of the web page. If the lab has its own network namespace, or {@code
     * PGBATON_CONSOLE} names another address, also starts a {@link PortForward}, which stops with
     * the lab.
     */
    public static String open(Lab lab) {
        Path outside = Path.of("/proc/self/fd", Integer.toString(MACHINE_NETWORK_FD));
        boolean ownNetwork =
                "own".equals(System.getenv("PGBATON_NETWORK")) && Files.exists(outside);
        String requested = System.getenv("PGBATON_CONSOLE");
        if (!ownNetwork && requested == null) {
            return address(lab, GATEWAY, PORT);
        }
        String[] listen = (requested == null ? LOOPBACK + ":" + PORT : requested).split(":", -1);
        HostGroups groups = new HostGroups(lab.run());
        Path port = lab.run().pids().resolve(NAME + ".port");
        List<String> command = new ArrayList<>(ownNetwork ? outsideTheLab() : List.of());
        command.addAll(java(lab.checkout()));
        command.addAll(
                List.of(listen[0], listen[1], port.toString(), GATEWAY, Integer.toString(PORT)));
        if (ownNetwork) {
            command.add(Integer.toString(LAB_NETWORK_FD));
        }
        new ServerProcess(groups, lab.run().pids())
                .start(NAME, NAME, Launch.asRoot(command), lab.run().log(NAME));
        Await.until("the port forwarding to the gateway", TIMEOUT, () -> Files.exists(port));
        try {
            String host = listen[0].equals("0.0.0.0") ? LOOPBACK : listen[0];
            return address(lab, host, Integer.parseInt(Files.readString(port)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the prefix that runs a command in the machine's network namespace. */
    private static List<String> outsideTheLab() {
        String self = "/proc/" + ProcessHandle.current().pid();
        return List.of(
                "sh",
                "-c",
                "exec " + LAB_NETWORK_FD + "<\"$1\" && shift && exec \"$@\"",
                "-",
                self + "/ns/net",
                "nsenter",
                "--net=" + self + "/fd/" + MACHINE_NETWORK_FD);
    }

    private static List<String> java(Path checkout) {
        return List.of(
                "java",
                "-Xmx16m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                checkout.resolve("lab/target/classes").toString(),
                PortForward.class.getName());
    }

    private static String address(Lab lab, String host, int port) {
        return (lab.certificates().exist() ? "https://" : "http://") + host + ":" + port + "/";
    }
}
