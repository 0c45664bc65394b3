package io.pgbaton.operations.adoption;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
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
 * Decides whether a cluster can be taken over (docs/failover.md, "Adoption"): exactly one node
 * takes writes, all others stream from it, one system identifier, PostgreSQL 17.5 or later, grants
 * in place, no promise to a later epoch. Anything else is refused with its reasons. Pure.
 */
public final class AdoptionPlanner {

    /** {@code ALTER SYSTEM} of a custom setting works from here on [T4]. */
    static final int OLDEST_VERSION = 170000;

    private AdoptionPlanner() {}

    /**
     * Plans the first epoch of a cluster that pgbaton has not led.
     *
     * @param facts what the reachable nodes say
     * @param unreachable node to why it could not be read
     */
    public static AdoptionPlan plan(
            ClusterSpec spec, Map<String, NodeFacts> facts, Map<String, String> unreachable) {
        SortedMap<String, String> against = new TreeMap<>(unreachable);
        facts.values()
                .forEach(f -> ofAnotherLife(spec, f).ifPresent(o -> against.put(f.node(), o)));
        // A cluster with a promise was adopted before. Refusing it would leave it without failover.
        if (facts.values().stream().allMatch(f -> f.promised().equals(Promise.NONE))) {
            facts.values()
                    .forEach(
                            f ->
                                    unsafeRelease(spec, f)
                                            .ifPresent(o -> against.putIfAbsent(f.node(), o)));
        }
        return plan(spec, facts, against, Epoch.FIRST);
    }

    /** A release that breaks I6 matters only on a node that is, or can become, the primary. */
    private static Optional<String> unsafeRelease(ClusterSpec spec, NodeFacts f) {
        return f.inRecovery() && !spec.nodeOrThrow(f.node()).promotable()
                ? Optional.empty()
                : new ServerVersion(f.serverVersion()).synchronousCommitDefect();
    }

    /** What a node has promised that speaks against a first epoch. */
    private static Optional<String> ofAnotherLife(ClusterSpec spec, NodeFacts f) {
        return f.promised().epoch().compareTo(Epoch.FIRST) <= 0
                ? Optional.empty()
                : Optional.of(
                        "knows epoch %s of this cluster, which etcd has lost; restore that etcd data, or continue above it: pgbaton apply -f FILE --recover %s"
                                .formatted(f.promised().epoch(), spec.name()));
    }

    /**
     * Plans an epoch: the first, or one above all that the nodes know of. In a later one a standby
     * may follow nobody: it is compared before it is sent to the primary.
     *
     * @param objections node to what speaks against it already
     */
    static AdoptionPlan plan(
            ClusterSpec spec,
            Map<String, NodeFacts> facts,
            Map<String, String> objections,
            Epoch epoch) {
        SortedMap<String, String> against = new TreeMap<>(objections);
        for (ClusterSpec.Node node : spec.nodes()) {
            if (!facts.containsKey(node.name())) {
                against.putIfAbsent(node.name(), "was not read");
            }
        }
        facts.values().forEach(f -> objection(f).ifPresent(o -> against.put(f.node(), o)));
        List<NodeFacts> writable = facts.values().stream().filter(f -> !f.inRecovery()).toList();
        if (writable.size() > 1) {
            writable.forEach(f -> against.put(f.node(), "takes writes, and is not the only one"));
        } else if (writable.isEmpty() && facts.size() == spec.nodes().size()) {
            facts.keySet()
                    .forEach(n -> against.putIfAbsent(n, "is a standby; no node takes writes"));
        }
        if (writable.size() != 1) {
            return new AdoptionPlan.Refused(
                    "there must be exactly one node that takes writes", against);
        }
        NodeFacts primary = writable.getFirst();
        String endpoint = spec.nodeOrThrow(primary.node()).endpoint();
        for (NodeFacts f : facts.values()) {
            boolean compared = f.upstream() == null && epoch.compareTo(Epoch.FIRST) > 0;
            if (f.inRecovery() && !compared && !follows(f, primary, spec)) {
                against.putIfAbsent(
                        f.node(),
                        "streams from "
                                + (f.upstream() == null ? "nowhere" : f.upstream())
                                + ", not from the primary "
                                + endpoint);
            }
            if (!f.systemIdentifier().equals(primary.systemIdentifier())) {
                against.put(f.node(), "is another database system than " + primary.node());
            }
        }
        if (!against.isEmpty()) {
            return new AdoptionPlan.Refused("the cluster cannot be taken over as it is", against);
        }
        return feasible(spec, primary, epoch);
    }

    /**
     * Whether a standby streams from the primary. It may call it otherwise than the cluster file
     * does; then the primary tells, as long as no other node has that name.
     */
    private static boolean follows(NodeFacts standby, NodeFacts primary, ClusterSpec spec) {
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
        if (f.serverVersion() < OLDEST_VERSION) {
            return Optional.of(
                    "runs PostgreSQL %s; 17.5 or later is needed"
                            .formatted(new ServerVersion(f.serverVersion())));
        }
        if (!f.schemaReady()) {
            return Optional.of("schema pgbaton is missing; run the grants (docs/privileges.md)");
        }
        if (!f.lacking().isEmpty()) {
            return Optional.of(
                    "grants are missing (docs/privileges.md); on the primary, in database postgres,"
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
                    "no standby may be promoted", Map.of(primary.node(), "stands alone"));
        }
        int n = Math.min(spec.durability().synchronousStandbys(), voters.size());
        DurabilityRule rule = new DurabilityRule(epoch, primary.node(), voters, n);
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
                            + StandbyNames.NONE
                            + "; primary_slot_name = "
                            + SlotNames.of(epoch, voter)
                            + "; primary_conninfo to "
                            + primary.node()
                            + " as "
                            + voter
                            + " (the receiver reconnects, no restart)");
        }
        changes.add(primary.node() + ": synchronous_standby_names = " + rule.names());
        changes.add(primary.node() + ": marker of epoch " + epoch + ", flushed by every standby");
        changes.add("etcd: topology {epoch " + epoch + ", primary " + primary.node() + "}");
        return new AdoptionPlan.Feasible(rule, primary.timeline(), changes);
    }
}
