package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.domain.site.Baton;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.journal.SiteStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.SiteTaking;
import io.pgbaton.coordinator.recovery.SqlFence;
import io.pgbaton.coordinator.recovery.switchover.Handover;
import io.pgbaton.coordinator.recovery.switchover.HandoverDeadline;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverAborted;
import java.util.List;
import java.util.Objects;

/**
 * Runs the production code of the tasks that exist only with two sites. {@link Task#rule} holds the
 * decider's earlier observations: an epoch, a promise, or a baton's epoch followed by the standbys
 * that respond.
 */
final class SiteTasks {
    private SiteTasks() {}

    /** Runs a task to completion, and returns its result. */
    static Object run(
            Task task, RecoveryContext context, JournalStore journalStore, PoolPauses pauses)
            throws NodeException, SwitchoverAborted {
        Sites sites = Objects.requireNonNull(context.spec().sites());
        Handover handover = new Handover(context, journalStore, pauses);
        SiteTaking taking = new SiteTaking(context, journalStore, sites);
        SiteStore site = journalStore.site();
        List<String> seen = task.rule();
        switch (task.what()) {
            case GIVE ->
                    handover.begin(
                            journalStore.topology().orElseThrow(),
                            sites.other(),
                            "the model",
                            Task.drain(context),
                            new HandoverDeadline(null));
            case KEEP -> handover.stayActive(journalStore.openJournal().orElseThrow());
            case AWAIT -> taking.openWaitingJournal(epoch(seen), "asked");
            case STOP_AWAITING -> site.deleteBatonWait();
            case TAKE ->
                    taking.claim(new Baton(epoch(seen), sites.here()), task.node())
                            .ifPresent(claimed ->
                                    taking.beginTakeover(claimed, seen.subList(1, seen.size())));
            case REPLACED -> site.record(record -> record.replaced(epoch(seen)));
            case FOLLOW ->
                    site.adoptOtherSitesTopology(
                            Objects.requireNonNull(task.theirs()),
                            site.record().orElse(SiteRecord.NONE));
            case FENCE_OWN ->
                    new SqlFence(context.access(Promise.parse(seen.getFirst())))
                            .fence(task.node(), () -> true);
            default -> throw new IllegalArgumentException("one site does that: " + task);
        }
        return "done";
    }

    private static Epoch epoch(List<String> seen) {
        return new Epoch(Long.parseLong(seen.getFirst()));
    }
}
