package io.pgbaton.check;

import io.pgbaton.cluster.access.NodeAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Discovers all servers of a cluster from a few known ones, by following replication connections
 * upstream and downstream. Not thread-safe.
 */
final class Discovery {

    /**
     * The maximum number of addresses to try. No cluster has more, even counting each server's
     * aliases.
     */
    private static final int MAX_ADDRESSES = 128;

    private final ReadOnlyQueries queries;
    private final Map<String, ServerSnapshot> seen = new LinkedHashMap<>();
    private final Map<NodeAddress, String> ids = new HashMap<>();
    private final Map<NodeAddress, String> unreached = new LinkedHashMap<>();
    private final Set<NodeAddress> rejected = new HashSet<>();
    private boolean passwordRefused;

    /** The cluster's system identifier; null until one of the specified servers has responded. */
    private @Nullable String system;

    Discovery(ReadOnlyQueries queries) {
        this.queries = queries;
    }

    /** Continues the discovery from the given addresses, and returns all servers found so far. */
    ServerSnapshots discoverFrom(Collection<NodeAddress> addresses) {
        for (List<NodeAddress> next = unvisited(addresses.stream());
                !next.isEmpty();
                next = unvisited(leads())) {
            ReadOnlyQueries.mapConcurrently(
                            next,
                            MAX_ADDRESSES,
                            address ->
                                    queries.queryServer(
                                            address,
                                            session -> ServerSnapshotReader.read(address, session)))
                    .forEach(this::note);
            if (system == null && !seen.isEmpty()) {
                system = DiscoveredCluster.selectMajorityCluster(snapshots()).getFirst().system();
            }
        }
        return snapshots();
    }

    /** Returns whether any server requires a password, or rejected the given one. */
    boolean passwordRefused() {
        return passwordRefused;
    }

    private void note(NodeAddress address, ReadOnlyQueries.Answer<ServerSnapshot> answer) {
        ServerSnapshot snapshot = answer.value();
        if (snapshot == null) {
            unreached.put(address, answer.cause());
            passwordRefused |= answer.passwordRefused();
            if (answer.rejected()) {
                rejected.add(address);
            }
        } else if (system != null && !system.equals(snapshot.system())) {
            unreached.put(address, "the server at that address belongs to another cluster");
        } else {
            ids.put(address, snapshot.id());
            seen.putIfAbsent(snapshot.id(), snapshot);
        }
    }

    private List<NodeAddress> unvisited(Stream<NodeAddress> addresses) {
        return addresses
                .filter(address -> !ids.containsKey(address) && !unreached.containsKey(address))
                .distinct()
                .limit(MAX_ADDRESSES - ids.size() - unreached.size())
                .toList();
    }

    private Stream<NodeAddress> leads() {
        List<NodeAddress> leads = new ArrayList<>();
        for (ServerSnapshot snapshot : seen.values()) {
            ServerSnapshot.Receiver receiver = snapshot.receiver();
            if (receiver != null && snapshot.system().equals(system)) {
                leads.addAll(ServerSnapshots.upstreams(snapshot, receiver));
            }
        }
        Streams streams = Streams.of(snapshots());
        Stream.concat(
                        streams.loose().stream(),
                        streams.ambiguous().values().stream().flatMap(List::stream))
                .filter(flow -> flow.upstream().system().equals(system))
                .forEach(flow ->
                        leads.addAll(
                                ServerSnapshots.possibleStandbyAddresses(
                                        flow.upstream(), flow.sender())));
        return leads.stream();
    }

    private ServerSnapshots snapshots() {
        return new ServerSnapshots(
                List.copyOf(seen.values()),
                Map.copyOf(ids),
                new LinkedHashMap<>(unreached),
                Set.copyOf(rejected),
                Positions.UNKNOWN);
    }
}
