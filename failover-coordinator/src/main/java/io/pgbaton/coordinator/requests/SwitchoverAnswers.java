package io.pgbaton.coordinator.requests;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.util.Map;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Stores the result of a switchover request in etcd, where the requester reads it. */
public final class SwitchoverAnswers {

    private static final Logger LOG = Logger.getLogger(SwitchoverAnswers.class);

    private final RecoveryContext context;
    private final JournalStore journalStore;

    public SwitchoverAnswers(RecoveryContext context, JournalStore journalStore) {
        this.context = context;
        this.journalStore = journalStore;
    }

    /**
     * Stores the result of a switchover that has ended. Call this method only when no journal is
     * open.
     */
    public void storeResult(SwitchoverRequest request, Topology topology) {
        Epoch begun = request.epoch();
        String givenUpFor =
                journalStore.epochs().stream()
                        .filter(record -> record.epoch().equals(begun))
                        .findFirst()
                        .map(EpochRecord::journal)
                        .flatMap(Journal::abortReason)
                        .orElse(null);
        SwitchoverRequest ended = request.ended(topology, givenUpFor);
        LOG.infof("switchover ended state=%s reason=%s", ended.state(), ended.reason());
        journalStore.requests().storeResult(ended);
    }

    /**
     * Completes the request with the pre-flight report if the request is a dry run or a check has
     * failed.
     *
     * @return whether the request is complete, so that no switchover may begin
     */
    public boolean completeIfDryRunOrFailed(
            SwitchoverRequest request, Epoch epoch, SwitchoverReport report) {
        if (request.dryRun()) {
            journalStore
                    .requests()
                    .storeResult(
                            request.endedWithoutChange(
                                    SwitchoverRequest.State.CHECKED, null, report));
            return true;
        }
        if (!report.failedChecks().isEmpty()) {
            refuse(request, epoch, "a pre-flight check failed", report);
            return true;
        }
        return false;
    }

    /** Refuses a switchover that has not begun, and reports the reason. */
    public void refuse(
            SwitchoverRequest request, Epoch epoch, String why, @Nullable SwitchoverReport report) {
        LOG.warnf("switchover refused cause=%s report=%s", why, report);
        journalStore
                .requests()
                .storeResult(
                        request.endedWithoutChange(SwitchoverRequest.State.REFUSED, why, report));
        context.publishRefusal(
                epoch,
                Veto.SWITCHOVER_REFUSED,
                why,
                report == null ? Map.of() : SwitchoverReport.details(report.failedChecks()),
                context.clock().instant());
    }
}
