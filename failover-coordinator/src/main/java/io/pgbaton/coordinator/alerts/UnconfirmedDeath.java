package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.DryCheck;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Reports, node by node, why no standby is promoted although the primary is proven dead: voters
 * failed together with it, and cannot confirm that they are disconnected
 * (docs/design/decisions/0034). Also reports an unreachable primary whose voters are up but whose
 * replication status the monitor role may not read. This class only reports; no failover starts
 * without a failure verdict.
 *
 * <p>A condition that lasts less than a second is not reported, because in every failover the
 * vantages notice the failure a moment before the voters do.
 */
public final class UnconfirmedDeath {

    private static final Duration MIN_DURATION = Duration.ofSeconds(1);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final Refusals refusals;
    private final Timers timers;

    /**
     * @param nanoTime a monotonic clock
     */
    public UnconfirmedDeath(
            RecoveryContext context,
            JournalStore journalStore,
            Refusals refusals,
            LongSupplier nanoTime) {
        this.context = context;
        this.journalStore = journalStore;
        this.refusals = refusals;
        this.timers = new Timers(nanoTime);
    }

    /**
     * Examines a judgement that does not declare the primary failed, and reports a refusal once the
     * condition has persisted.
     */
    public void reportIfPersistent(Topology topology, Judgement judgement, Evidence evidence) {
        boolean unconfirmed =
                judgement.deadButUnconfirmed() || !judgement.unreadableVoters().isEmpty();
        Duration lasts = timers.track(this, unconfirmed ? true : null);
        if (!unconfirmed || lasts.compareTo(MIN_DURATION) < 0) {
            return;
        }
        String primary = topology.primary();
        if (!judgement.unreadableVoters().isEmpty()) {
            refusals.report(
                    topology.epoch(),
                    Veto.MONITOR_BLIND,
                    "most vantages cannot reach " + primary + ", but " + Veto.MONITOR_BLIND.text(),
                    unread(judgement));
            return;
        }
        List<QuorumRule> rules = Quorum.rules(topology, journalStore.epochs());
        DryCheck.checkAutomatic(context.spec(), rules, evidence, primary, primary)
                .ifPresent(refused ->
                        refusals.report(
                                topology.epoch(),
                                refused.veto(),
                                primary + " is proven dead, but " + refused.veto().text(),
                                refused.nodes()));
    }

    private static Map<String, String> unread(Judgement judgement) {
        Map<String, String> nodes = new TreeMap<>();
        judgement
                .unreadableVoters()
                .forEach(node ->
                        nodes.put(
                                node,
                                "the monitor role cannot read its walreceiver status: a grant is missing"));
        return nodes;
    }
}
