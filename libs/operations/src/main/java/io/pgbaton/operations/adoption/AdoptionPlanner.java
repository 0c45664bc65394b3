package io.pgbaton.operations.adoption;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides whether a cluster can be adopted (docs/design/failover.md, "Adoption"). Adoption requires
 * exactly one writable node from which all others stream, a single system identifier, a supported
 * PostgreSQL release, pgbaton's grants, and no node with a promise to a later epoch. Any other
 * cluster is refused, with the reasons. Performs no I/O.
 */
public final class AdoptionPlanner {

    private AdoptionPlanner() {}

    /**
     * Plans the first epoch of a cluster that pgbaton has not managed before.
     *
     * @param facts the state of each reachable node
     * @param unreachable the error for each node that could not be read
     */
    public static AdoptionPlan plan(
            ClusterSpec spec, Map<String, NodeFacts> facts, Map<String, String> unreachable) {
        SortedMap<String, String> against = new TreeMap<>(unreachable);
        facts.values()
                .forEach(
                        f -> laterEpochObjection(spec, f).ifPresent(o -> against.put(f.node(), o)));
        // A cluster with a promise was adopted before. Refusing it would leave it without failover.
        if (facts.values().stream().allMatch(f -> f.promised().equals(Promise.NONE))) {
            facts.values()
                    .forEach(f ->
                            unsafeRelease(spec, f)
                                    .ifPresent(o -> against.putIfAbsent(f.node(), o)));
        }
        return plan(spec, facts, against, Epoch.FIRST);
    }

    /**
     * Returns an objection if the node's minor release breaks I6 and the node is, or can become,
     * the primary.
     */
    private static Optional<String> unsafeRelease(ClusterSpec spec, NodeFacts f) {
        return f.inRecovery() && !spec.nodeOrThrow(f.node()).promotable()
                ? Optional.empty()
                : new ServerVersion(f.serverVersion()).synchronousCommitDefect();
    }

    /**
     * Returns an objection if the node has promised an epoch after the first, which means that etcd
     * has lost data.
     */
    private static Optional<String> laterEpochObjection(ClusterSpec spec, NodeFacts f) {
        return f.promised().epoch().compareTo(Epoch.FIRST) <= 0
                ? Optional.empty()
                : Optional.of(
                        "knows epoch %s of this cluster, which etcd has lost; restore etcd's data, or continue from the nodes' records: pgbaton apply -f FILE --recover %s"
                                .formatted(f.promised().epoch(), spec.name()));
    }

    /**
     * Plans the first epoch, or an epoch above all that the nodes know of. In the second case a
     * standby need not be streaming, because its WAL is compared with the primary's before it is
     * repointed.
     *
     * @param objections the blockers found so far, by node name
     */
    static AdoptionPlan plan(
            ClusterSpec spec,
            Map<String, NodeFacts> facts,
            Map<String, String> objections,
            Epoch epoch) {
        SortedMap<String, String> against = new TreeMap<>(objections);
        for (ClusterSpec.Node node : spec.nodes()) {
            if (!facts.containsKey(node.name())) {
                against.putIfAbsent(node.name(), "was not queried");
            }
        }
        facts.values().forEach(f -> objection(f).ifPresent(o -> against.put(f.node(), o)));
        List<NodeFacts> writable = facts.values().stream().filter(f -> !f.inRecovery()).toList();
        if (writable.size() > 1) {
            writable.forEach(
                    f -> against.put(f.node(), "is one of several nodes that accept writes"));
        } else if (writable.isEmpty() && facts.size() == spec.nodes().size()) {
            facts.keySet()
                    .forEach(n -> against.putIfAbsent(n, "is a standby; no node accepts writes"));
        }
        if (writable.size() != 1) {
            return new AdoptionPlan.Refused("exactly one node must accept writes", against);
        }
        NodeFacts primary = writable.getFirst();
        String endpoint = spec.nodeOrThrow(primary.node()).endpoint();
        for (NodeFacts f : facts.values()) {
            boolean compared = f.upstream() == null && epoch.compareTo(Epoch.FIRST) > 0;
            if (f.inRecovery() && !compared && !streamsFromPrimary(f, primary, spec)) {
                against.putIfAbsent(
                        f.node(),
                        "streams from "
                                + (f.upstream() == null ? "nowhere" : f.upstream())
                                + ", not from the primary "
                                + endpoint);
            }
            if (!f.systemIdentifier().equals(primary.systemIdentifier())) {
                against.put(f.node(), "has a different system identifier than " + primary.node());
            }
        }
        if (!against.isEmpty()) {
            return new AdoptionPlan.Refused(
                    "the cluster cannot be adopted in its current state", against);
        }
        return feasible(spec, primary, epoch);
    }

    /**
     * Returns whether a standby streams from the primary. The standby may use a different address
     * for the primary than the cluster file does. If that address belongs to no declared node, the
     * primary's list of connected standbys decides.
     */
    private static boolean streamsFromPrimary(
            NodeFacts standby, NodeFacts primary, ClusterSpec spec) {
        String upstream = standby.upstream();
        if (upstream == null) {
            return false;
        }
        Optional<ClusterSpec.Node> named =
                spec.nodes().stream().filter(node -> node.endpoint().equals(upstream)).findAny();
        return named.isPresent()
                ? named.get().name().equals(primary.node())
                : standby.address() != null && primary.followers().contains(standby.address());
    }

    private static Optional<String> objection(NodeFacts f) {
        if (!new ServerVersion(f.serverVersion()).isSupportedMajor()) {
            return Optional.of(
                    "runs PostgreSQL %s; %d or later is required"
                            .formatted(
                                    new ServerVersion(f.serverVersion()),
                                    ServerVersion.OLDEST_MAJOR));
        }
        if (!f.schemaReady()) {
            return Optional.of("schema pgbaton is missing; run grants.sql (docs/install/roles.md)");
        }
        if (!f.lacking().isEmpty()) {
            return Optional.of(
                    "grants are missing (docs/install/roles.md); on the primary, in database postgres,"
                            + " run: "
                            + String.join("; ", f.lacking()));
        }
        if (!f.inRecovery() && f.readOnly()) {
            return Optional.of("default_transaction_read_only is on");
        }
        return Optional.empty();
    }

    private static AdoptionPlan feasible(ClusterSpec spec, NodeFacts primary, Epoch epoch) {
        SortedSet<String> voters = new TreeSet<>();
        spec.nodes().stream()
                .filter(ClusterSpec.Node::promotable)
                .map(ClusterSpec.Node::name)
                .forEach(voters::add);
        voters.remove(primary.node());
        if (voters.isEmpty()) {
            return new AdoptionPlan.Refused(
                    "the cluster has no promotable standby",
                    Map.of(primary.node(), "has no promotable standby"));
        }
        int n = Math.min(spec.durability().synchronousStandbys(), voters.size());
        QuorumRule rule = new QuorumRule(epoch, primary.node(), voters, n);
        List<String> changes = new ArrayList<>();
        changes.add(
                primary.node()
                        + ": promise epoch "
                        + epoch
                        + "; create the slots of epoch "
                        + epoch
                        + " for "
                        + voters);
        for (String voter : voters) {
            changes.add(
                    voter
                            + ": promise epoch "
                            + epoch
                            + "; synchronous_standby_names = "
                            + StandbyNames.UNSATISFIABLE
                            + "; primary_slot_name = "
                            + SlotNames.of(epoch, voter)
                            + "; primary_conninfo to "
                            + primary.node()
                            + " as "
                            + voter
                            + " (the receiver reconnects, no restart)");
        }
        changes.add(primary.node() + ": synchronous_standby_names = " + rule.standbyNames());
        changes.add(
                primary.node()
                        + ": write the marker of epoch "
                        + epoch
                        + " and wait until every standby has flushed it");
        changes.add("etcd: topology {epoch " + epoch + ", primary " + primary.node() + "}");
        return new AdoptionPlan.Feasible(
                rule,
                primary.timeline(),
                changes,
                new ServerVersion(primary.serverVersion()).limitations());
    }
}
