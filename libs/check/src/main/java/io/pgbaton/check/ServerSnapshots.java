package io.pgbaton.check;

import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.access.UnixSockets;
import io.pgbaton.cluster.spec.Hosts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * All server snapshots and connection failures that the check has collected. Performs no I/O.
 *
 * @param all one snapshot for each server, starting with the servers that the user specified
 * @param ids the id of the server that responded at each address
 * @param unreached the error for each address at which no server could be queried
 * @param rejected the unreached addresses at which a server is running but the login failed
 */
record ServerSnapshots(
        List<ServerSnapshot> all,
        Map<NodeAddress, String> ids,
        Map<NodeAddress, String> unreached,
        Set<NodeAddress> rejected,
        Positions positions) {

    ServerSnapshots with(Positions later) {
        return new ServerSnapshots(all, ids, unreached, rejected, later);
    }

    Optional<ServerSnapshot> at(NodeAddress address) {
        return all.stream().filter(snapshot -> snapshot.id().equals(ids.get(address))).findFirst();
    }

    /** Returns whether the server responded at any port of the given host. */
    boolean reachedAt(ServerSnapshot server, String host) {
        return ids.entrySet().stream()
                .anyMatch(
                        id -> id.getKey().host().equals(host) && id.getValue().equals(server.id()));
    }

    /**
     * Returns the addresses at which the check may find a standby's upstream. A socket or loopback
     * address in the standby's settings refers to the standby's host.
     */
    static List<NodeAddress> upstreams(ServerSnapshot standby, ServerSnapshot.Receiver receiver) {
        String host = receiver.host();
        String reached = standby.address().host();
        Stream<String> hosts;
        if (host.isEmpty() || host.startsWith("@")) {
            hosts = Stream.of(reached);
        } else if (!UnixSockets.isDirectory(host) && !Hosts.loopback(host)) {
            hosts = Stream.of(host);
        } else if (UnixSockets.isDirectory(reached)) {
            hosts = Stream.of(host, reached);
        } else {
            hosts = Stream.of(Hosts.loopback(host) && Hosts.loopback(reached) ? host : reached);
        }
        return hosts.distinct()
                .map(one -> ConnectionString.addressOf(one, receiver.port()))
                .toList();
    }

    /**
     * Returns the addresses at which a streaming standby may accept connections. The ports are
     * guesses, because the upstream does not know the standby's port.
     */
    static List<NodeAddress> possibleStandbyAddresses(
            ServerSnapshot upstream, ServerSnapshot.Sender sender) {
        String address = sender.address();
        String host =
                address == null || Hosts.loopback(address) ? upstream.address().host() : address;
        return Stream.of(upstream.port(), ConnectionString.DEFAULT_PORT)
                .distinct()
                .map(port -> ConnectionString.addressOf(host, port))
                .toList();
    }
}
