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
 * Decides whether pgbaton can resume managing a cluster whose epochs are missing or outdated in
 * etcd (docs/design/failover.md, "Etcd lost"). The plan is based on the nodes' own records, and
 * uses an epoch above the highest that any node knows. Performs no I/O.
 */
final class EtcdLossPlanner {

    private static final Comparator<Marker> BY_EPOCH = Comparator.comparing(Marker::epoch);

    private final ClusterSpec spec;
    private final Map<String, NodeRecords> records;
    private final SortedMap<String, String> objections;
    private final Marker newest;

    private EtcdLossPlanner(
            ClusterSpec spec, Map<String, NodeRecords> records, Map<String, String> unreachable) {
        this.spec = spec;
        this.records = records;
        this.objections = new TreeMap<>();
        unreachable.forEach((node, why) -> objections.put(node, why + missingNodeAdvice()));
        this.newest =
                records.values().stream()
                        .map(NodeRecords::newest)
                        .max(BY_EPOCH)
                        .orElse(Marker.NONE);
    }

    /**
     * Plans the epoch in which the cluster continues, or returns the reasons for refusal.
     *
     * @param records the records of each reachable node
     * @param unreachable the error for each node that could not be read
     * @param known the highest epoch recorded in etcd
     */
    static AdoptionPlan plan(
            ClusterSpec spec,
            Map<String, NodeRecords> records,
            Map<String, String> unreachable,
            Epoch known) {
        return new EtcdLossPlanner(spec, records, unreachable).above(known);
    }

    private AdoptionPlan above(Epoch known) {
        Set<String> old = oldPrimaries();
        Map<String, NodeFacts> facts = new TreeMap<>();
        records.forEach((node, r) -> {
            if (!old.contains(node)) {
                facts.put(node, r.facts());
                disagreement(r).ifPresent(o -> objections.put(node, o));
            }
        });
        records.values().stream()
                .filter(r -> !r.facts().inRecovery() && !old.contains(r.facts().node()))
                .forEach(r ->
                        successorObjection(r).ifPresent(o -> objections.put(r.facts().node(), o)));
        ClusterSpec others =
                spec.withNodes(spec.nodes().stream().filter(n -> !old.contains(n.name())).toList());
        return AdoptionPlanner.plan(others, facts, objections, spec.epochAfter(highest(known)));
    }

    /**
     * Returns the highest epoch that was ever started, according to etcd, the markers and the
     * nodes' promises.
     */
    private Epoch highest(Epoch known) {
        return Stream.concat(
                        Stream.of(known, newest.epoch()),
                        records.values().stream().map(r -> r.facts().promised().epoch()))
                .max(Comparator.naturalOrder())
                .orElse(known);
    }

    /**
     * Returns the writable nodes that are outdated because another writable node wrote the marker
     * of a later epoch. These nodes are ignored in the plan, and are fenced once there is a
     * topology.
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
                        "has the marker of epoch %s written by %s, but another node has the marker of epoch %s written by %s"
                                .formatted(
                                        r.newest().epoch(),
                                        r.newest().node(),
                                        newest.epoch(),
                                        newest.node()));
    }

    /**
     * Returns an objection if another node may have been the primary after this one. That is
     * possible if any node has promised a later epoch and a standby in this primary's {@code
     * synchronous_standby_names} could not be queried.
     */
    private Optional<String> successorObjection(NodeRecords primary) {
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
                        "has promised epoch %s, but other nodes have promised a later one; %s may have been primary since: bring it back online"
                                .formatted(own, String.join(", ", missing)));
    }

    private static String missingNodeAdvice() {
        return "; bring the node back online, or remove it from the cluster file";
    }
}
