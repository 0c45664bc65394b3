package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.VerdictKind;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.CurrentVerdict;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Stores the current verdict in etcd unless it is <em>healthy</em>, so that {@code pgbaton status}
 * shows it and the next decider finds it. A verdict that needs an operator's action raises an
 * alert, which is resolved when the verdict changes.
 *
 * <p>A verdict that lasts less than a second is not stored, so that a failover does not wait for
 * the write. A verdict of two writable nodes is stored immediately, because the condition may end
 * before an operator sees it.
 */
final class VerdictRecorder {

    private static final Duration MIN_DURATION = Duration.ofSeconds(1);
    private static final Map<VerdictKind, AlertKind> ALERTS =
            Map.of(
                    VerdictKind.DISK_FULL,
                    AlertKind.DISK_FULL,
                    VerdictKind.READ_ONLY,
                    AlertKind.READ_ONLY,
                    VerdictKind.NO_LOGINS,
                    AlertKind.NO_LOGINS);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final Timers timers;

    /**
     * @param nanoTime a monotonic clock
     */
    VerdictRecorder(RecoveryContext context, JournalStore journalStore, LongSupplier nanoTime) {
        this.context = context;
        this.journalStore = journalStore;
        this.timers = new Timers(nanoTime);
    }

    void update(Topology topology, Judgement judgement) {
        Verdict verdict = judgement.verdict();
        VerdictKind judged = verdict.kind();
        boolean lasts =
                timers.track(this, List.of(topology.epoch(), judged)).compareTo(MIN_DURATION) >= 0;
        boolean two = verdict instanceof Verdict.SplitBrain || verdict instanceof Verdict.Zombie;
        Optional<CurrentVerdict> known = journalStore.notices().verdict();
        boolean same =
                known.map(k -> k.is(judged) && k.epoch().equals(topology.epoch()))
                        .orElse(judged == VerdictKind.HEALTHY);
        if (same || !(lasts || two)) {
            return;
        }
        CurrentVerdict next =
                judged == VerdictKind.HEALTHY
                        ? null
                        : new CurrentVerdict(
                                topology.epoch(),
                                topology.primary(),
                                judged.label(),
                                context.clock().instant(),
                                judgement.reason());
        journalStore.notices().verdict(next);
        known.ifPresent(k ->
                VerdictKind.of(k.verdict())
                        .map(ALERTS::get)
                        .ifPresent(ended -> Alert.ofNode(context, k.primary(), ended).clear()));
        AlertKind alert = ALERTS.get(judged);
        if (alert != null) {
            Alert.ofNode(context, topology.primary(), alert)
                    .raise(
                            Severity.CRITICAL,
                            "%s: %s; %s"
                                    .formatted(
                                            topology.primary(),
                                            judgement.reason(),
                                            remedy(verdict)));
        }
    }

    private static String remedy(Verdict verdict) {
        return switch (verdict) {
            case Verdict.DiskFull d ->
                    "free disk space on that node: check for unused replication slots, a failing archive_command, temporary files and logs";
            case Verdict.NoLogins n ->
                    "check the server log and pg_stat_activity; pgbaton switchover can promote a standby if a coordinator is still connected to this node";
            default ->
                    "run on that node: alter system reset default_transaction_read_only, and then select pg_reload_conf()";
        };
    }
}
