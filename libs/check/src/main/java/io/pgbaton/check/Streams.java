package io.pgbaton.check;

import io.pgbaton.cluster.spec.Hosts;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Matches standbys with the rows of their upstreams' {@code pg_stat_replication}, by name, slot,
 * address and WAL position. A stream counts only if both of its ends report it. Performs no I/O.
 *
 * @param of each standby's stream, by server id; an arbitrary possible one if the match is
 *     ambiguous
 * @param ambiguous the possible streams of each standby that has several, by server id
 * @param loose the unmatched streams, which belong to standbys that could not be reached
 */
record Streams(Map<String, Flow> of, Map<String, List<Flow>> ambiguous, List<Flow> loose) {

    /** A replication stream, as reported by the upstream server. */
    record Flow(ServerSnapshot upstream, ServerSnapshot.Sender sender) {}

    static Streams of(ServerSnapshots snapshots) {
        List<Flow> all = new ArrayList<>();
        for (ServerSnapshot snapshot : snapshots.all()) {
            snapshot.senders().stream()
                    .filter(ServerSnapshot.Sender::standby)
                    .forEach(sender -> all.add(new Flow(snapshot, sender)));
        }
        Map<String, List<Flow>> open = new LinkedHashMap<>();
        for (ServerSnapshot standby : snapshots.all()) {
            ServerSnapshot.Receiver receiver = standby.receiver();
            if (receiver != null && receiver.streams()) {
                open.put(
                        standby.id(),
                        new ArrayList<>(candidates(snapshots, standby, receiver, all)));
            }
        }
        Map<String, Flow> of = new HashMap<>();
        for (Optional<String> next = findUniqueMatch(open);
                next.isPresent();
                next = findUniqueMatch(open)) {
            Flow flow = Objects.requireNonNull(open.remove(next.get())).getFirst();
            of.put(next.get(), flow);
            open.values().forEach(others -> others.remove(flow));
        }
        // A standby that is left with one candidate stream shares it with another standby, so
        // one of the two is disconnected.
        open.values().removeIf(candidates -> candidates.size() < 2);
        List<Flow> loose = new ArrayList<>(all);
        loose.removeAll(of.values());
        open.forEach((id, candidates) ->
                candidates.stream()
                        .filter(loose::contains)
                        .max(Comparator.comparingLong(flow -> flow.sender().behind()))
                        .ifPresent(flow -> {
                            of.put(id, flow);
                            loose.remove(flow);
                        }));
        return new Streams(of, open, loose);
    }

    /**
     * Finds a standby that has exactly one candidate stream, which is not also the only candidate
     * of another standby.
     */
    private static Optional<String> findUniqueMatch(Map<String, List<Flow>> open) {
        return open.entrySet().stream()
                .filter(entry -> entry.getValue().size() == 1)
                .filter(entry -> Collections.frequency(open.values(), entry.getValue()) == 1)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private static List<Flow> candidates(
            ServerSnapshots snapshots,
            ServerSnapshot standby,
            ServerSnapshot.Receiver receiver,
            List<Flow> all) {
        Optional<ServerSnapshot> upstream =
                ServerSnapshots.upstreams(standby, receiver).stream()
                        .flatMap(address -> snapshots.at(address).stream())
                        .findFirst();
        List<Flow> fitting =
                all.stream()
                        .filter(flow -> !flow.upstream().id().equals(standby.id()))
                        .filter(flow -> flow.upstream().system().equals(standby.system()))
                        .filter(flow ->
                                upstream.isEmpty()
                                        || upstream.get().id().equals(flow.upstream().id()))
                        .filter(flow -> flow.sender().name().equals(receiver.name()))
                        .filter(flow -> flow.sender().slot().equals(receiver.slot()))
                        .filter(flow -> !snapshots.positions().lacksConfirmed(standby, flow))
                        .toList();
        fitting =
                preferring(fitting, flow -> !snapshots.positions().hasMoreThanSent(standby, flow));
        Predicate<Flow> fromItsHost = flow -> comesFrom(flow.sender(), standby, snapshots);
        boolean supported =
                upstream.isPresent()
                        || fitting.stream().anyMatch(fromItsHost)
                        || (fitting.size() == 1 && hasSlotOrCustomName(standby, receiver));
        return supported ? preferring(fitting, fromItsHost) : List.of();
    }

    private static List<Flow> preferring(List<Flow> flows, Predicate<Flow> better) {
        return flows.stream().anyMatch(better) ? flows.stream().filter(better).toList() : flows;
    }

    /**
     * Returns whether the standby uses a replication slot or a non-default {@code
     * application_name}.
     */
    private static boolean hasSlotOrCustomName(
            ServerSnapshot standby, ServerSnapshot.Receiver receiver) {
        return !receiver.slot().isEmpty()
                || !List.of("walreceiver", standby.clusterName()).contains(receiver.name());
    }

    private static boolean comesFrom(
            ServerSnapshot.Sender sender, ServerSnapshot standby, ServerSnapshots snapshots) {
        String address = sender.address();
        return address != null
                && !Hosts.loopback(address)
                && (snapshots.reachedAt(standby, address)
                        || InetAddress.ofLiteral(address).equals(standby.fitness().address()));
    }
}
