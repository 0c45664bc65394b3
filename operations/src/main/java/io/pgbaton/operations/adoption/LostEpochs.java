package io.pgbaton.operations.adoption;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a cluster can go on whose epochs etcd has lost, or has only up to an older one
 * (docs/failover.md, "Etcd lost"): by what the nodes have on record, above the highest epoch that
 * any of them knows. Pure.
 */
final class LostEpochs {

    private static final Comparator<Marker> BY_EPOCH = Comparator.comparing(Marker::epoch);

    private final ClusterSpec spec;
    private final Map<String, NodeRecords> records;
    private final SortedMap<String, String> against;
    private final Marker newest;

    private LostEpochs(
            ClusterSpec spec, Map<String, NodeRecords> records, Map<String, String> unreachable) {
        this.spec = spec;
        this.records = records;
        this.against = new TreeMap<>();
        unreachable.forEach((node, why) -> against.put(node, why + gone()));
        this.newest =
                records.values().stream()
                        .map(NodeRecords::newest)
                        .max(BY_EPOCH)
                        .orElse(Marker.NONE);
    }

    /**
     * Plans.
     *
     * @param records what the reachable nodes have
     * @param unreachable node to why it could not be read
     * @param known the highest epoch that etcd has
     */
    static AdoptionPlan plan(
            ClusterSpec spec,
            Map<String, NodeRecords> records,
            Map<String, String> unreachable,
            Epoch known) {
        return new LostEpochs(spec, records, unreachable).above(known);
    }

    private AdoptionPlan above(Epoch known) {
        Set<String> old = oldPrimaries();
        Map<String, NodeFacts> facts = new TreeMap<>();
        records.forEach(
                (node, r) -> {
                    if (!old.contains(node)) {
                        facts.put(node, r.facts());
                        disagreement(r).ifPresent(o -> against.put(node, o));
                    }
                });
        records.values().stream()
                .filter(r -> !r.facts().inRecovery() && !old.contains(r.facts().node()))
                .forEach(r -> successor(r).ifPresent(o -> against.put(r.facts().node(), o)));
        ClusterSpec others =
                spec.withNodes(spec.nodes().stream().filter(n -> !old.contains(n.name())).toList());
        return AdoptionPlanner.plan(others, facts, against, spec.epochAfter(highest(known)));
    }

    /** Above every epoch that was ever begun, whoever remembers it. */
    private Epoch highest(Epoch known) {
        return Stream.concat(
                        Stream.of(known, newest.epoch()),
                        records.values().stream().map(r -> r.facts().promised().epoch()))
                .max(Comparator.naturalOrder())
                .orElse(known);
    }

    /**
     * Nodes that take writes, though another one does that has the marker of a later epoch: they
     * are fenced once there is a topology, and have no voice.
     */
    private Set<String> oldPrimaries() {
        Collection<NodeRecords> writable =
                records.values().stream().filter(r -> !r.facts().inRecovery()).toList();
        return writable.stream().noneMatch(this::leadsNewest)
                ? Set.of()
                : writable.stream()
                        .filter(r -> r.newest().epoch().compareTo(newest.epoch()) < 0)
                        .map(r -> r.facts().node())
                        .collect(Collectors.toSet());
    }

    private boolean leadsNewest(NodeRecords r) {
        return r.newest().equals(newest) && newest.node().equals(r.facts().node());
    }

    private Optional<String> disagreement(NodeRecords r) {
        return r.newest().equals(newest)
                ? Optional.empty()
                : Optional.of(
                        "has the marker of epoch %s by %s, and another node that of epoch %s by %s"
                                .formatted(
                                        r.newest().epoch(),
                                        r.newest().node(),
                                        newest.epoch(),
                                        newest.node()));
    }

    /**
     * Whether another node may have been primary after this one: somebody has promised himself to a
     * later epoch, and not all whom this one's rule names are there to be asked.
     */
    private Optional<String> successor(NodeRecords primary) {
        Set<String> missing =
                primary.named().stream()
                        .filter(name -> !records.containsKey(name))
                        .collect(Collectors.toCollection(TreeSet::new));
        Epoch own = primary.facts().promised().epoch();
        boolean later =
                records.values().stream()
                        .anyMatch(r -> r.facts().promised().epoch().compareTo(own) > 0);
        return missing.isEmpty() || !later
                ? Optional.empty()
                : Optional.of(
                        "is promised to epoch %s and others to a later one; %s may have been primary since: bring it back"
                                .formatted(own, String.join(", ", missing)));
    }

    private static String gone() {
        return "; bring it back, or take it out of the cluster file";
    }
}
