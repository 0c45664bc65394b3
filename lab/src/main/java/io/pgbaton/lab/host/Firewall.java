package io.pgbaton.lab.host;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Creates network partitions between hosts with iptables, inside the lab's own network namespace.
 *
 * <p>Packets are dropped, not rejected, so a disconnected host simply stops responding. On the
 * shared loopback interface, every outgoing connection has the source address 127.0.0.1. A sender
 * is therefore identified by its cgroup (which matches only in OUTPUT, never in INPUT), and replies
 * to it by the ports that it uses.
 */
public final class Firewall {
    private static final Pattern CONNECTION =
            Pattern.compile("\\S+ \\d+ +\\d+ +\\S+:(\\d+) +\\S+:\\d+ .*");

    private final HostGroups groups;
    private final boolean allowed;

    /**
     * Creates the firewall.
     *
     * @param allowed whether the lab has its own network namespace; the machine's rules are never
     *     changed
     */
    public Firewall(HostGroups groups, boolean allowed) {
        this.groups = groups;
        this.allowed = allowed;
    }

    /** Drops all packets from and to a host, including those of open connections. */
    public void cut(String host, Collection<String> addresses) {
        heal(host);
        iptables("-N", in(host));
        iptables("-N", out(host));
        for (String address : addresses) {
            iptables("-A", in(host), "-d", address, "-j", "DROP");
            iptables("-A", out(host), "-s", address, "-j", "DROP");
        }
        iptables("-A", out(host), "-m", "cgroup", "--path", path(host), "-j", "DROP");
        iptables("-I", "OUTPUT", "-j", out(host));
        iptables("-I", "INPUT", "-j", in(host));
        // New connections are blocked now. Also drop incoming packets on the open ones.
        for (int port : clientPorts(host)) {
            iptables("-A", in(host), "-p", "tcp", "--dport", Integer.toString(port), "-j", "DROP");
        }
    }

    /** Undoes {@link #cut(String, Collection)}. Does nothing if the host is not disconnected. */
    public void heal(String host) {
        if (!allowed || !succeeds("-n", "-L", in(host))) {
            return;
        }
        iptables("-D", "INPUT", "-j", in(host));
        iptables("-D", "OUTPUT", "-j", out(host));
        for (String chain : List.of(in(host), out(host))) {
            iptables("-F", chain);
            iptables("-X", chain);
        }
    }

    /**
     * Drops the packets that a host sends to an address, until {@link #healBetween} or {@link
     * #healAll()}.
     */
    public void cutBetween(String sender, String address) {
        between("-A", sender, address);
    }

    /** Undoes {@link #cutBetween}. */
    public void healBetween(String sender, String address) {
        between("-D", sender, address);
    }

    private void between(String change, String sender, String address) {
        iptables(
                change,
                "OUTPUT",
                "-m",
                "cgroup",
                "--path",
                path(sender),
                "-d",
                address,
                "-j",
                "DROP");
    }

    /**
     * Drops the packets of one connection, such as a WAL stream, in both directions until {@link
     * #healAll()}. The connection is identified by its client port.
     */
    public void cutPort(int clientPort) {
        String port = Integer.toString(clientPort);
        iptables("-A", "INPUT", "-p", "tcp", "--dport", port, "-j", "DROP");
        iptables("-A", "INPUT", "-p", "tcp", "--sport", port, "-j", "DROP");
    }

    /**
     * Drops the packets of all connections that were marked as crossing regions when they were
     * opened, in both directions, until {@link #healFar} or {@link #healAll()}.
     */
    public void cutFar() {
        if (!succeeds(markedConnectionRule("-C"))) {
            iptables(markedConnectionRule("-A"));
        }
    }

    /** Undoes {@link #cutFar}. Does nothing if it is not in effect. */
    public void healFar() {
        if (succeeds(markedConnectionRule("-C"))) {
            iptables(markedConnectionRule("-D"));
        }
    }

    private static String[] markedConnectionRule(String change) {
        return new String[] {change, "INPUT", "-m", "connmark", "--mark", "1", "-j", "DROP"};
    }

    /** Removes all network partitions. */
    public void healAll() {
        if (allowed) {
            iptables("-F");
            iptables("-X");
        }
    }

    private List<Integer> clientPorts(String host) {
        List<String> pids = groups.host(host).pids().stream().map(p -> "pid=" + p + ",").toList();
        return Commands.run("ss", "-H", "-t", "-n", "-p")
                .lines()
                .filter(line -> pids.stream().anyMatch(line::contains))
                .map(CONNECTION::matcher)
                .filter(matcher -> matcher.matches())
                .map(matcher -> Integer.valueOf(matcher.group(1)))
                // Skip listening ports: the address rules cover them, and other servers use the
                // same numbers.
                .filter(port -> port >= 32768)
                .distinct()
                .toList();
    }

    private String path(String host) {
        groups.host(host).create();
        return groups.matchPath(host);
    }

    private static String in(String host) {
        return "in-" + host;
    }

    private static String out(String host) {
        return "out-" + host;
    }

    private boolean succeeds(String... arguments) {
        try {
            iptables(arguments);
            return true;
        } catch (LabFailure e) {
            return false;
        }
    }

    /** Returns whether the lab has its own network namespace. */
    public boolean allowed() {
        return allowed;
    }

    /**
     * Checks that the lab has its own network namespace.
     *
     * @throws LabFailure if it uses the machine's network
     */
    public void requireAllowed() {
        if (!allowed) {
            throw new LabFailure(
                    "this lab uses the machine's own network, whose firewall rules it never changes",
                    "Start the lab as root, without --no-netns, to simulate network partitions or latency.");
        }
    }

    private void iptables(String... arguments) {
        requireAllowed();
        List<String> command = new ArrayList<>(List.of("iptables", "-w", "5"));
        command.addAll(List.of(arguments));
        Commands.run(command.toArray(String[]::new));
    }
}
