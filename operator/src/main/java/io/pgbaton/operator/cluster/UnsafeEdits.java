package io.pgbaton.operator.cluster;

import io.fabric8.kubernetes.api.model.Quantity;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.operator.postgres.MemorySettings;
import io.pgbaton.operator.resource.NotAccepted;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Refuses the edits that a cluster file allows, but that the operator could not complete. Each
 * method throws {@link NotAccepted}.
 */
final class UnsafeEdits {

    /**
     * The limits of a cluster that declares none: those of k8s/base/postgresql.conf, or else
     * PostgreSQL's.
     */
    static final Map<String, Integer> DEFAULT_LIMITS =
            Map.of(
                    "max_connections",
                    100,
                    "max_worker_processes",
                    8,
                    "max_wal_senders",
                    20,
                    "max_prepared_transactions",
                    0,
                    "max_locks_per_transaction",
                    64);

    private static final String WAL_LEVEL = "wal_level";
    private static final String LOGICAL = "logical";
    private static final String CONFLICT = "LimitsConflict";

    private UnsafeEdits() {}

    /** A stopped cluster cannot switch over, so it must start with the nodes that it relies on. */
    static void requireNodesOf(Topology last, ClusterSpec next) {
        List<String> missing =
                Stream.concat(
                                Stream.of(last.primary()),
                                last.rules().stream().flatMap(rule -> rule.voters().stream()))
                        .distinct()
                        .filter(node -> next.node(node).isEmpty())
                        .toList();
        if (!missing.isEmpty()) {
            throw new NotAccepted(
                    "TooFewNodes",
                    "the deleted cluster with this name also had the nodes %s; raise spec.nodes to include them, and lower it once the cluster runs"
                            .formatted(String.join(", ", missing)));
        }
    }

    /**
     * The primary does not retain WAL for a removed node, so that node's data could never catch up.
     */
    static void requireNewVolumes(ClusterSpec before, ClusterSpec next, Volumes volumes) {
        for (ClusterSpec.Node node : next.nodes()) {
            if (before.node(node.name()).isEmpty() && volumes.has(node.name())) {
                throw new NotAccepted(
                        "OutdatedVolume",
                        "%1$s was removed earlier, and its volume is outdated; run: kubectl delete pvc data-%1$s"
                                .formatted(node.name()));
            }
        }
    }

    /**
     * Checks the parameters whose values PostgreSQL would accept, although the nodes could not run
     * with them.
     */
    static void requireUsableParameters(ClusterSpec next, Quantity memory) {
        if (!List.of("replica", LOGICAL).contains(walLevel(next))) {
            throw NotAccepted.invalid(
                    "spec.parameters." + WAL_LEVEL, "replication needs replica or logical");
        }
        Optional.ofNullable(next.parameters().get("shared_buffers"))
                .ifPresent(value -> MemorySettings.requireRoomForBuffers(value, memory));
    }

    /**
     * Checks that the changed parameters can take effect with one rolling restart. A higher value
     * that the primary has not started with may always be withdrawn.
     *
     * @param nodes the coordinator's report on the previous parameters; empty if there is none yet
     */
    static void requireRestartable(
            ClusterSpec before,
            ClusterSpec next,
            List<ParameterReport.Node> nodes,
            String primary) {
        Predicate<String> active =
                name ->
                        !before.parameters().containsKey(name)
                                || nodes.stream()
                                        .filter(node -> node.node().equals(primary))
                                        .noneMatch(node ->
                                                node.pendingRestart().contains(name)
                                                        || node.drift().containsKey(name));
        // A server with a logical replication slot does not start with a lower wal_level.
        if (walLevel(before).equals(LOGICAL)
                && !walLevel(next).equals(LOGICAL)
                && active.test(WAL_LEVEL)) {
            throw new NotAccepted(
                    "LimitLowered",
                    "spec.parameters.wal_level cannot be lowered; set it to logical");
        }
        List<String> raised = limits(name -> limit(next, name) > limit(before, name));
        List<String> lowered =
                limits(name -> limit(next, name) < limit(before, name) && active.test(name));
        if (!raised.isEmpty() && !lowered.isEmpty()) {
            throw new NotAccepted(
                    CONFLICT,
                    "spec.parameters raises %s and lowers %s, which need the nodes to restart in opposite orders; make these changes one after the other"
                            .formatted(raised.getFirst(), lowered.getFirst()));
        }
        // The report does not say whether a pending limit is raised or lowered.
        List<String> pending =
                limits(name ->
                        limit(next, name) == limit(before, name)
                                && nodes.stream()
                                        .anyMatch(node -> node.pendingRestart().contains(name)));
        if (!pending.isEmpty() && !(raised.isEmpty() && lowered.isEmpty())) {
            throw new NotAccepted(
                    CONFLICT,
                    "the nodes have not all restarted with the new %s yet; the operator changes another limit only after that"
                            .formatted(pending.getFirst()));
        }
    }

    private static List<String> limits(Predicate<String> which) {
        return Parameters.LIMITS.stream().filter(which).toList();
    }

    private static int limit(ClusterSpec spec, String name) {
        String declared = spec.parameters().get(name);
        return declared == null
                ? Objects.requireNonNull(DEFAULT_LIMITS.get(name))
                : Integer.parseInt(declared);
    }

    private static String walLevel(ClusterSpec spec) {
        return spec.parameters().getOrDefault(WAL_LEVEL, "replica").toLowerCase(Locale.ROOT);
    }
}
