package io.pgbaton.check;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A failover manager that is recognized by its sessions, slots or settings, but that the check
 * cannot query.
 *
 * @param how advice on where to find the manager's state
 * @param leavesSettings false if the manager writes the settings of a new primary itself
 */
record OtherManager(String name, String how, boolean leavesSettings) implements FailoverManager {

    private record Signature(OtherManager manager, Predicate<ServerSnapshot> trace) {}

    /**
     * The detection rules; the first match wins. Programs that are also used without failover, or
     * together with another manager, come last.
     */
    private static final List<Signature> SIGNATURES =
            List.of(
                    managing(
                            "pgbaton",
                            "run pgbaton status",
                            snapshot ->
                                    snapshot.hasSessionWithPrefix(ControlSession.APPLICATION_NAME)
                                            || snapshot.hasReplicationMatching(
                                                    "pgbaton_[0-9]+_.+")),
                    managing(
                            "pg_auto_failover",
                            "run pg_autoctl show state",
                            snapshot ->
                                    snapshot.hasReplicationMatching("pgautofailover_.+")
                                            || snapshot.hasSessionWithPrefix("pgautofailover")
                                            || snapshot.marked("pgautofailover")),
                    managing(
                            "CloudNativePG",
                            "run kubectl cnpg status",
                            snapshot ->
                                    snapshot.marked("cnpg")
                                            || snapshot.hasReplicationMatching("_cnpg_.+")),
                    managing(
                            "Stolon",
                            "run stolonctl status",
                            snapshot -> snapshot.hasReplicationMatching("stolon_.+")),
                    managing(
                            "a cloud provider",
                            "see its console",
                            snapshot ->
                                    snapshot.marked(
                                            "rds", "cloudsql", "alloydb", "azure", "aiven")),
                    promoting(
                            "EDB Failover Manager",
                            "run efm cluster-status",
                            snapshot -> snapshot.hasSessionWithPrefix("efm-")),
                    promoting(
                            "pgpool-II",
                            "see failover_command in pgpool.conf",
                            snapshot ->
                                    snapshot.hasSessionWithPrefix("sr_check_worker")
                                            || snapshot.hasSessionWithPrefix("health_check")
                                            || snapshot.marked("pgpool_recovery")));

    private static Signature managing(String name, String how, Predicate<ServerSnapshot> trace) {
        return new Signature(new OtherManager(name, how, false), trace);
    }

    private static Signature promoting(String name, String how, Predicate<ServerSnapshot> trace) {
        return new Signature(new OtherManager(name, how, true), trace);
    }

    static Optional<OtherManager> detect(List<ServerSnapshot> snapshots) {
        return SIGNATURES.stream()
                .filter(signature -> snapshots.stream().anyMatch(signature.trace()))
                .map(Signature::manager)
                .findFirst();
    }

    @Override
    public boolean predictable() {
        return false;
    }

    @Override
    public Optional<WriteBlocker> findWriteBlocker(Server successor, DiscoveredCluster discovered) {
        return FailoverManager.super
                .findWriteBlocker(successor, discovered)
                .filter(_ -> leavesSettings)
                .map(blocker ->
                        new WriteBlocker(
                                false,
                                "unless %s changes the setting, %s"
                                        .formatted(name, blocker.cause()),
                                blocker.remedy()));
    }

    @Override
    public String synchronousRemedy(DiscoveredCluster discovered) {
        return leavesSettings
                ? FailoverManager.super.synchronousRemedy(discovered)
                : "enable synchronous replication in the settings of %s, or accept the risk of data loss"
                        .formatted(name);
    }

    @Override
    public String voterRemedy() {
        return leavesSettings
                ? FailoverManager.super.voterRemedy()
                : "correct the synchronous standbys in the settings of " + name;
    }

    @Override
    public Claim wouldFailOver(
            DiscoveredCluster discovered, List<Server> allowed, ClusterSpec spec, Notes notes) {
        notes.unknown(
                ReadinessFinding.CLUSTER,
                "whether %s would fail over now: %s".formatted(name, how));
        return Claim.unknown(
                "The cluster seems to be managed by %s; whether it would fail over automatically is unknown."
                        .formatted(name));
    }
}
