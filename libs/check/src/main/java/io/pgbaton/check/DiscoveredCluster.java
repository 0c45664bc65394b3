package io.pgbaton.check;

import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.access.UnixSockets;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Hosts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The servers of one cluster, each with a unique name. Performs no I/O.
 *
 * @param others the specified servers that belong to another cluster
 * @param loose the streams of standbys that could not be queried
 */
record DiscoveredCluster(
        List<Server> servers,
        List<ServerSnapshot> others,
        List<Streams.Flow> loose,
        ServerSnapshots snapshots) {

    /**
     * Selects the cluster to which most of the servers belong, and names its servers.
     *
     * @param members the nodes, with the names that the failover manager uses
     */
    static DiscoveredCluster of(ServerSnapshots snapshots, List<ClusterSpec.Node> members) {
        Streams streams = Streams.of(snapshots);
        List<ServerSnapshot> own = selectMajorityCluster(snapshots);
        Set<String> taken = new HashSet<>();
        List<Server> servers = new ArrayList<>();
        for (ServerSnapshot snapshot : own) {
            String name =
                    candidateNames(snapshots, streams, members, snapshot)
                            .filter(taken::add)
                            .findFirst()
                            .orElseThrow();
            Streams.Flow stream = streams.of().get(snapshot.id());
            List<Streams.Flow> possible =
                    stream == null
                            ? List.of()
                            : streams.ambiguous().getOrDefault(snapshot.id(), List.of(stream));
            servers.add(
                    new Server(
                            name,
                            snapshot,
                            stream,
                            possible,
                            behind(snapshots, streams, snapshot)));
        }
        servers.sort(
                Comparator.comparing((Server server) -> server.snapshot().standby())
                        .thenComparing(Server::name));
        return new DiscoveredCluster(
                servers,
                snapshots.all().stream().filter(snapshot -> !own.contains(snapshot)).toList(),
                streams.loose().stream().filter(flow -> own.contains(flow.upstream())).toList(),
                snapshots);
    }

    /**
     * Returns the servers with the most common system identifier. In a tie, the cluster that was
     * specified first wins.
     */
    static List<ServerSnapshot> selectMajorityCluster(ServerSnapshots snapshots) {
        Map<String, List<ServerSnapshot>> systems = new LinkedHashMap<>();
        snapshots
                .all()
                .forEach(snapshot ->
                        systems.computeIfAbsent(snapshot.system(), _ -> new ArrayList<>())
                                .add(snapshot));
        return systems.values().stream().max(Comparator.comparingInt(List::size)).orElseThrow();
    }

    /** Returns the possible names for a server, best first. The last one is always unique. */
    private static Stream<String> candidateNames(
            ServerSnapshots snapshots,
            Streams streams,
            List<ClusterSpec.Node> members,
            ServerSnapshot snapshot) {
        String streamsAs = uniqueApplicationName(snapshots, snapshot);
        List<NodeAddress> aliases = aliases(snapshots, streams, snapshot);
        List<String> names = new ArrayList<>();
        for (ClusterSpec.Node member : members) {
            NodeAddress listed = ConnectionString.addressOf(member.host(), member.port());
            String id = snapshots.ids().get(listed);
            if (id == null
                    ? member.name().equals(streamsAs) || aliases.contains(listed)
                    : id.equals(snapshot.id())) {
                names.add(member.name());
            }
        }
        NodeAddress address = snapshot.address();
        boolean socket = UnixSockets.isDirectory(address.host());
        boolean numeric =
                ServerAddress.isIpLiteral(address.host())
                        && address.node().contains(address.host());
        if ((socket || numeric)
                && !List.of("", "walreceiver", snapshot.clusterName()).contains(streamsAs)) {
            names.add(streamsAs);
        }
        if (socket) {
            aliases.stream().filter(at -> isRemote(at.host())).forEach(at -> names.add(at.node()));
            names.add(ConnectionString.addressOf("localhost", address.port()).node());
        }
        names.add(address.node());
        names.add(address.toString());
        return names.stream();
    }

    /**
     * Returns a standby's {@code application_name}, or an empty string if another standby uses it
     * too.
     */
    private static String uniqueApplicationName(
            ServerSnapshots snapshots, ServerSnapshot snapshot) {
        String name = snapshot.upstreamApplicationName();
        long receivers =
                snapshots.all().stream()
                        .filter(one -> one.upstreamApplicationName().equals(name))
                        .count();
        long senders =
                snapshots.all().stream()
                        .flatMap(one -> one.senders().stream())
                        .filter(sender -> sender.standby() && sender.name().equals(name))
                        .count();
        return Math.max(receivers, senders) > 1 ? "" : name;
    }

    /** Returns the addresses that standbys use to stream from the given server. */
    private static List<NodeAddress> aliases(
            ServerSnapshots snapshots, Streams streams, ServerSnapshot snapshot) {
        List<NodeAddress> aliases = new ArrayList<>();
        for (ServerSnapshot standby : snapshots.all()) {
            Streams.Flow flow = streams.of().get(standby.id());
            ServerSnapshot.Receiver receiver = standby.receiver();
            if (flow != null && receiver != null && flow.upstream().id().equals(snapshot.id())) {
                aliases.add(ConnectionString.addressOf(receiver.host(), receiver.port()));
            }
        }
        return aliases;
    }

    private static @Nullable Long behind(
            ServerSnapshots snapshots, Streams streams, ServerSnapshot snapshot) {
        long behind = 0;
        ServerSnapshot at = snapshot;
        // Limit the hops, because standbys may stream from each other in a cycle.
        for (int hops = 0; at.standby(); hops++) {
            Streams.Flow flow = streams.of().get(at.id());
            if (flow == null || hops > streams.of().size()) {
                return null;
            }
            behind +=
                    streams.ambiguous().containsKey(at.id())
                            ? Math.max(0, flow.upstream().position() - snapshots.positions().of(at))
                            : flow.sender().behind();
            at = flow.upstream();
        }
        return behind;
    }

    /** Returns whether no standby is known, not even one that could not be queried. */
    boolean hasNoStandby() {
        return standbys().isEmpty() && loose.isEmpty();
    }

    /** Returns the servers that are not in recovery. A healthy cluster has exactly one. */
    List<Server> primaries() {
        return servers.stream().filter(server -> !server.snapshot().standby()).toList();
    }

    List<Server> standbys() {
        return servers.stream().filter(server -> server.snapshot().standby()).toList();
    }

    String name(ServerSnapshot snapshot) {
        return servers.stream()
                .filter(server -> server.snapshot().id().equals(snapshot.id()))
                .findFirst()
                .orElseThrow()
                .name();
    }

    /**
     * Returns the host at which other machines can reach the server. The check itself may have
     * connected locally or through a tunnel.
     */
    String host(Server server) {
        Streams.Flow own = server.stream();
        String reached = server.snapshot().address().host();
        return Stream.of(
                        Stream.of(reached),
                        Stream.ofNullable(own == null ? null : own.sender().address()),
                        hostsUsedByStandbys(server))
                .flatMap(hosts -> hosts)
                .filter(DiscoveredCluster::isRemote)
                .findFirst()
                .orElse(UnixSockets.isDirectory(reached) ? "localhost" : reached);
    }

    /**
     * Returns the non-local host names and addresses that standbys use to stream from the server.
     */
    Stream<String> hostsUsedByStandbys(Server server) {
        return servers.stream()
                .flatMap(other -> Stream.ofNullable(calls(other, server)))
                .filter(DiscoveredCluster::isRemote);
    }

    private static boolean isRemote(String host) {
        return !host.isEmpty() && !host.startsWith("/") && !Hosts.loopback(host);
    }

    private static @Nullable String calls(Server standby, Server upstream) {
        Streams.Flow flow = standby.stream();
        ServerSnapshot.Receiver receiver = standby.snapshot().receiver();
        return flow != null
                        && receiver != null
                        && flow.upstream().id().equals(upstream.snapshot().id())
                ? receiver.host()
                : null;
    }
}
