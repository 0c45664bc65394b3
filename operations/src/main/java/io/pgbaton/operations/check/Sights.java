package io.pgbaton.operations.check;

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
 * All that was seen of the servers. Pure.
 *
 * @param all each server once, those first that were named
 * @param ids by where it was reached, which server that is
 * @param unreached by where no server could be queried, why not
 * @param rejected those of them where a server is running, and the login failed
 */
record Sights(
        List<Sight> all,
        Map<NodeAddress, String> ids,
        Map<NodeAddress, String> unreached,
        Set<NodeAddress> rejected,
        Positions positions) {

    Sights with(Positions later) {
        return new Sights(all, ids, unreached, rejected, later);
    }

    Optional<Sight> at(NodeAddress address) {
        return all.stream().filter(sight -> sight.id().equals(ids.get(address))).findFirst();
    }

    /** Whether this server answered at some port of this host. */
    boolean reachedAt(Sight server, String host) {
        return ids.entrySet().stream()
                .anyMatch(
                        id -> id.getKey().host().equals(host) && id.getValue().equals(server.id()));
    }

    /** Where a standby's upstream may be from here: what is local to a standby is on its host. */
    static List<NodeAddress> upstreams(Sight standby, Sight.Receiver receiver) {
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
        return hosts.distinct().map(one -> ConnectionString.at(one, receiver.port())).toList();
    }

    /** Where a standby that streams may take connections: its upstream does not know the port. */
    static List<NodeAddress> guesses(Sight upstream, Sight.Sender sender) {
        String address = sender.address();
        String host =
                address == null || Hosts.loopback(address) ? upstream.address().host() : address;
        return Stream.of(upstream.port(), ConnectionString.USUAL_PORT)
                .distinct()
                .map(port -> ConnectionString.at(host, port))
                .toList();
    }
}
