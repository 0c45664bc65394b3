package io.pgbaton.lab.distance;

import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.HostGroups;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Launch;
import io.pgbaton.lab.host.Priority;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.host.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Simulates network latency between hosts, in the lab's own network namespace.
 *
 * <p>Connections to a distant host are marked. Marked packets are routed from the loopback
 * interface through a TUN device, where {@link DelayLine} delays them and writes them back. All
 * traffic is therefore delayed, including connection refusals. Processes that belong to no host,
 * such as the clients, have no added latency.
 */
public final class Distance implements AutoCloseable {

    private static final String DEVICE = "far";
    private static final String SERVER = "distance";
    private static final String TABLE = "100";
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

    private final HostGroups groups;
    private final ServerProcess processes;
    private final RunFolder run;
    private final Path classes;

    /**
     * Creates the simulator.
     *
     * @param classes the directory of the lab's compiled classes
     */
    public Distance(HostGroups groups, ServerProcess processes, RunFolder run, Path classes) {
        this.groups = groups;
        this.processes = processes;
        this.run = run;
        this.classes = classes;
    }

    /**
     * Assigns hosts to regions. Must be called before any server listens.
     *
     * @param hosts the addresses of each host
     * @param regions returns the region of a host
     * @param roundTrip the round-trip time between regions; if zero, connections between regions
     *     are only marked, so that they can be cut
     */
    public void put(
            Map<String, Set<String>> hosts, Function<String, Region> regions, Duration roundTrip) {
        mark(hosts, regions);
        if (!roundTrip.isZero()) {
            open(roundTrip.dividedBy(2));
            mangle("-A", "OUTPUT", "-j", "CONNMARK", "--restore-mark");
        }
    }

    /** Sets up the delayed route, without sending any traffic through it yet. */
    public void open(Duration delay) {
        route();
        Path log = run.log(SERVER);
        List<String> command =
                List.of(
                        "java",
                        "-Xmx64m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        classes.toString(),
                        DelayLine.class.getName(),
                        DEVICE,
                        Long.toString(delay.toNanos()));
        Process process =
                processes.start(SERVER, SERVER, Launch.asRoot(command).with(Priority.AWAITED), log);
        Await.until(
                "the latency simulator to start (log: " + log + ")",
                START_TIMEOUT,
                () -> {
                    if (!process.isAlive()) {
                        throw new LabFailure(
                                "the latency simulator exited during startup", "See " + log + ".");
                    }
                    return hasCarrier();
                });
    }

    /**
     * Sends new connections from these hosts to an address through the delayed route, in both
     * directions.
     */
    public void lead(List<String> hosts, String address) {
        hosts.forEach(host ->
                mangle(firstPacketRule(host, "-d", address, "-j", "CONNMARK", "--set-mark", "1")));
        mangle("-A", "OUTPUT", "-j", "CONNMARK", "--restore-mark");
    }

    /** Removes all latency. Packets in transit are dropped, and then retransmitted. */
    @Override
    public void close() {
        mangle("-F");
        mangle("-X");
        groups.host(SERVER).kill();
        if (Commands.run("ip", "-o", "link", "show").contains(": " + DEVICE + ":")) {
            Commands.run("ip", "link", "del", DEVICE);
        }
    }

    /**
     * Creates the TUN device and the routing rules. The rule for marked packets must precede the
     * lookup of local addresses, which normally comes first.
     */
    private static void route() {
        Commands.run("ip", "tuntap", "add", "dev", DEVICE, "mode", "tun");
        set("all", "rp_filter", "0");
        set(DEVICE, "rp_filter", "0");
        set(DEVICE, "route_localnet", "1");
        set(DEVICE, "accept_local", "1");
        Commands.run("ip", "link", "set", DEVICE, "mtu", "65535", "up");
        if (Commands.run("ip", "rule", "show", "pref", "5").isBlank()) {
            Commands.run("ip", "rule", "add", "pref", "5", "fwmark", "1", "lookup", TABLE);
            Commands.run("ip", "rule", "add", "pref", "10", "lookup", "local");
            Commands.run("ip", "rule", "del", "pref", "0");
        }
        Commands.run("ip", "route", "add", "127.0.0.0/8", "dev", DEVICE, "table", TABLE);
    }

    private void mark(Map<String, Set<String>> hosts, Function<String, Region> regions) {
        for (int number = 1; number <= Region.COUNT; number++) {
            Region region = new Region(number);
            mangle("-N", chain(region));
            hosts.forEach((host, addresses) -> {
                if (!regions.apply(host).equals(region)) {
                    addresses.forEach(address ->
                            mangle(
                                    "-A",
                                    chain(region),
                                    "-d",
                                    address,
                                    "-j",
                                    "CONNMARK",
                                    "--set-mark",
                                    "1"));
                }
            });
        }
        hosts.keySet()
                .forEach(host -> mangle(firstPacketRule(host, "-j", chain(regions.apply(host)))));
    }

    /** Returns an iptables rule that matches the first packet of a host's outgoing connections. */
    private String[] firstPacketRule(String host, String... rest) {
        groups.host(host).create();
        return Stream.concat(
                        Stream.of("-A", "OUTPUT", "-m", "conntrack", "--ctstate", "NEW"),
                        Stream.concat(
                                Stream.of("-m", "cgroup", "--path", groups.matchPath(host)),
                                Stream.of(rest)))
                .toArray(String[]::new);
    }

    private static String chain(Region from) {
        return "from-" + from.number();
    }

    private static void mangle(String... arguments) {
        String[] command = new String[arguments.length + 5];
        System.arraycopy(new String[] {"iptables", "-w", "5", "-t", "mangle"}, 0, command, 0, 5);
        System.arraycopy(arguments, 0, command, 5, arguments.length);
        Commands.run(command);
    }

    private static void set(String device, String key, String value) {
        Path file = Path.of("/proc/sys/net/ipv4/conf", device, key);
        try {
            Files.writeString(file, value);
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot set " + file + " to " + value,
                    "Simulating regions needs root and the lab's own network namespace.",
                    e);
        }
    }

    /** Returns whether a process has attached to the TUN device. */
    private static boolean hasCarrier() {
        return Commands.run("ip", "-o", "link", "show", "dev", DEVICE).contains("LOWER_UP");
    }
}
