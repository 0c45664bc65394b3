package io.pgbaton.coordinator.requests;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.ForcePreflight;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.Recovery;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests for a forced failover: checks each request, refuses or executes it, and stores
 * the result. The result is derived from the state in etcd, so that the next decider reports the
 * same one.
 */
final class ForcedFailovers {

    private static final Logger LOG = Logger.getLogger(ForcedFailovers.class);

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final JournalStore journalStore;

    ForcedFailovers(DeciderContext decider, RecoveryContext context, JournalStore journalStore) {
        this.decider = decider;
        this.context = context;
        this.journalStore = journalStore;
    }

    /** Refuses any waiting request for a forced failover with the given reason. */
    void refuse(Topology topology, String why) {
        journalStore
                .requests()
                .failover()
                .filter(ForcedFailoverRequest::waiting)
                .ifPresent(request -> refuse(request, topology, why, null));
    }

    /**
     * Returns whether a forced failover request affects the open journal: the request is waiting,
     * or it owns that epoch and no candidate has been chosen yet.
     */
    boolean affectsOpenJournal(Journal open) {
        return journalStore
                .requests()
                .failover()
                .filter(o -> o.waiting() || undecided(o, open))
                .isPresent();
    }

    private static boolean undecided(ForcedFailoverRequest request, Journal open) {
        return request.runsIn(open.epoch()) && open.phase() == RecoveryPhase.REVOKING;
    }

    /**
     * Stores the result of a finished forced failover, or checks and executes a waiting request.
     *
     * @param open the open journal, or null
     * @return the outcome, if a failover was executed
     */
    Optional<Outcome> handleRequest(
            Topology topology, Judgement judgement, Evidence evidence, @Nullable Journal open) {
        ForcedFailoverRequest request = journalStore.requests().failover().orElse(null);
        if (request == null || request.hasEnded()) {
            return Optional.empty();
        }
        if (request.waiting()) {
            return processRequest(request, topology, judgement, evidence, open);
        }
        if (open != null && undecided(request, open)) {
            withdrawIfPrimaryAlive(request, preflight(topology, judgement, evidence, open));
        }
        if (open == null) {
            ForcedFailoverRequest ended = request.ended(topology);
            LOG.infof("forced failover ended state=%s", ended.state());
            journalStore.requests().storeResult(ended);
        }
        return Optional.empty();
    }

    /**
     * Withdraws a forced failover that could not complete immediately, if a primary that was
     * assumed to be down may be running again.
     */
    private void withdrawIfPrimaryAlive(ForcedFailoverRequest request, ForcePreflight preflight) {
        List<String> alive =
                preflight.downChecks(request).stream()
                        .filter(check -> !check.passed())
                        .map(SwitchoverReport.Check::detail)
                        .toList();
        if (!alive.isEmpty()) {
            LOG.warnf("forced failover withdrawn cause=%s", alive);
            journalStore.requests().storeResult(request.withdrawn(String.join("; ", alive)));
        }
    }

    private ForcePreflight preflight(
            Topology topology, Judgement judgement, Evidence evidence, @Nullable Journal open) {
        return new ForcePreflight(
                context.spec(),
                topology,
                Quorum.rules(topology, journalStore.epochs()),
                evidence,
                judgement,
                journalStore.requests().holdInForce(now()).orElse(null),
                open,
                decider.evidence().lastAnswers());
    }

    private Optional<Outcome> processRequest(
            ForcedFailoverRequest request,
            Topology topology,
            Judgement judgement,
            Evidence evidence,
            @Nullable Journal open) {
        if (request.expired(now())) {
            refuse(request, topology, "the request expired before a decider picked it up", null);
            return Optional.empty();
        }
        FailoverReport found = preflight(topology, judgement, evidence, open).report(request);
        if (request.dryRun()) {
            journalStore
                    .requests()
                    .storeResult(
                            request.endedWithoutChange(
                                    ForcedFailoverRequest.State.CHECKED, null, found));
            return Optional.empty();
        }
        if (!found.failedChecks().isEmpty()) {
            refuse(request, topology, "a pre-flight check that cannot be overridden failed", found);
            return Optional.empty();
        }
        LOG.warnf(
                "starting forced failover from=%s to=%s request=%s",
                found.from(), found.to(), request.describe());
        return Optional.of(
                new Recovery(context, journalStore).forcedFailover(request, found, open));
    }

    private void refuse(
            ForcedFailoverRequest request,
            Topology topology,
            String why,
            @Nullable FailoverReport found) {
        LOG.warnf("forced failover refused cause=%s report=%s", why, found);
        journalStore
                .requests()
                .storeResult(
                        request.endedWithoutChange(
                                ForcedFailoverRequest.State.REFUSED, why, found));
        context.publishRefusal(
                topology.epoch(),
                Veto.FAILOVER_REFUSED,
                request.describe() + "; " + why,
                found == null ? Map.of() : SwitchoverReport.details(found.failedChecks()),
                now());
    }

    private Instant now() {
        return context.clock().instant();
    }
}
