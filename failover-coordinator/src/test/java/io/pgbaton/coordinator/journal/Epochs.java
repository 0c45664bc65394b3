package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Change;
import java.time.Instant;
import java.util.List;

/** Starts epochs for tests, without running a recovery. */
public final class Epochs {
    private Epochs() {}

    /** Starts the next epoch for a failover, with additional changes in the same transaction. */
    public static Journal begin(
            JournalStore journalStore,
            String oldPrimary,
            String reason,
            Instant now,
            List<Change<?>> also) {
        return journalStore
                .succession()
                .begin(
                        journalStore
                                .succession()
                                .plan(Journal.Kind.FAILOVER, oldPrimary, reason, now),
                        also);
    }

    /** Starts the next epoch for a failover, and changes nothing else. */
    public static Journal begin(
            JournalStore journalStore, String oldPrimary, String reason, Instant now) {
        return begin(journalStore, oldPrimary, reason, now, List.of());
    }

    /** Starts the next epoch for a requested switchover. */
    public static Journal begin(
            JournalStore journalStore,
            SwitchoverRequest request,
            SwitchoverReport report,
            String reason,
            Instant now) {
        EpochSuccession succession = journalStore.succession();
        return succession.begin(
                succession.plan(Journal.Kind.SWITCHOVER, report.from(), reason, now),
                request,
                report);
    }
}
