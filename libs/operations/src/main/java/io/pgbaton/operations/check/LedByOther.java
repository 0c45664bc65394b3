package io.pgbaton.operations.check;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.operations.readiness.Defect;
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
record LedByOther(String name, String how, boolean leavesSettings) implements Lead {

    private record Signature(LedByOther manager, Predicate<Sight> trace) {}

    /**
     * The detection rules; the first match wins. Programs that are also used without failover, or
     * together with another manager, come last.
     */
    private static final List<Signature> SIGNATURES =
            List.of(
                    managing(
                            "pgbaton",
                            "run pgbaton status",
                            sight ->
                                    sight.visitedBy(ControlSession.APPLICATION_NAME)
                                            || sight.replicatesAs("pgbaton_[0-9]+_.+")),
                    managing(
                            "pg_auto_failover",
                            "run pg_autoctl show state",
                            sight ->
                                    sight.replicatesAs("pgautofailover_.+")
                                            || sight.visitedBy("pgautofailover")
                                            || sight.marked("pgautofailover")),
                    managing(
                            "CloudNativePG",
                            "run kubectl cnpg status",
                            sight -> sight.marked("cnpg") || sight.replicatesAs("_cnpg_.+")),
                    managing(
                            "Stolon",
                            "run stolonctl status",
                            sight -> sight.replicatesAs("stolon_.+")),
                    managing(
                            "a cloud provider",
                            "see its console",
                            sight -> sight.marked("rds", "cloudsql", "alloydb", "azure", "aiven")),
                    promoting(
                            "EDB Failover Manager",
                            "run efm cluster-status",
                            sight -> sight.visitedBy("efm-")),
                    promoting(
                            "pgpool-II",
                            "see failover_command in pgpool.conf",
                            sight ->
                                    sight.visitedBy("sr_check_worker")
                                            || sight.visitedBy("health_check")
                                            || sight.marked("pgpool_recovery")));

    private static Signature managing(String name, String how, Predicate<Sight> trace) {
        return new Signature(new LedByOther(name, how, false), trace);
    }

    private static Signature promoting(String name, String how, Predicate<Sight> trace) {
        return new Signature(new LedByOther(name, how, true), trace);
    }

    static Optional<LedByOther> among(List<Sight> sights) {
        return SIGNATURES.stream()
                .filter(signature -> sights.stream().anyMatch(signature.trace()))
                .map(Signature::manager)
                .findFirst();
    }

    @Override
    public boolean predictable() {
        return false;
    }

    @Override
    public Optional<WriteBlocker> blocksWrites(Server heir, Lineup lineup) {
        return Lead.super
                .blocksWrites(heir, lineup)
                .filter(_ -> leavesSettings)
                .map(
                        blocker ->
                                new WriteBlocker(
                                        false,
                                        "unless %s changes the setting, %s"
                                                .formatted(name, blocker.cause()),
                                        blocker.remedy()));
    }

    @Override
    public String synchronousRemedy(Lineup lineup) {
        return leavesSettings
                ? Lead.super.synchronousRemedy(lineup)
                : "enable synchronous replication in the settings of %s, or accept the risk of data loss"
                        .formatted(name);
    }

    @Override
    public String voterRemedy() {
        return leavesSettings
                ? Lead.super.voterRemedy()
                : "correct the synchronous standbys in the settings of " + name;
    }

    @Override
    public Claim acts(Lineup lineup, List<Server> allowed, ClusterSpec spec, Notes notes) {
        notes.unknown(Defect.CLUSTER, "whether %s would fail over now: %s".formatted(name, how));
        return Claim.unknown(
                "The cluster seems to be managed by %s; whether it would fail over automatically is unknown."
                        .formatted(name));
    }
}
