package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.BackgroundTasks;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.site.SiteChecks;
import io.pgbaton.coordinator.domain.site.SiteRole;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jboss.logging.Logger;

/** The dependencies shared by the parts of a {@link SiteEngine}. */
record SiteContext(
        DeciderContext decider,
        RecoveryContext recovery,
        JournalStore journalStore,
        NodePoller poller,
        BackgroundTasks tasks) {
    ClusterSpec spec() {
        return recovery.spec();
    }

    Sites sites() {
        return Objects.requireNonNull(spec().sites(), "a cluster with sites");
    }

    Instant now() {
        return recovery.clock().instant();
    }

    /**
     * Returns the inputs that determine this site's role: the given state of the nodes, and the
     * etcd keys as last read.
     */
    SiteRole roleInputs(SiteSnapshot snapshot) {
        return new SiteRole(
                snapshot,
                journalStore.topology().orElse(null),
                journalStore.openJournal().orElse(null),
                journalStore.highestPossiblePromise().epoch(),
                journalStore.site().record().orElse(null));
    }

    SiteChecks checks(SiteSnapshot snapshot, Topology topology) {
        return new SiteChecks(
                snapshot,
                topology,
                journalStore.requests().holdInForce(now()).orElse(null),
                decider.pools().reachabilityByPool());
    }

    PoolPauses pauses() {
        return new PoolPauses(decider.store(), decider.cluster());
    }

    /** Work on nodes that may fail, and is then retried in a later round. */
    @FunctionalInterface
    interface NodeWork {
        void run() throws NodeException;
    }

    /**
     * Runs the work outside the decider's thread, unless work with the same name is running or
     * ended less than {@code again} ago.
     */
    void runInBackground(String what, Duration again, NodeWork work) {
        tasks.runInBackground(
                what,
                again,
                () -> {
                    try {
                        work.run();
                    } catch (NodeException e) {
                        Logger.getLogger(SiteContext.class)
                                .infof(
                                        "site maintenance task failed task=%s cause=%s",
                                        what, e.getMessage());
                    }
                });
    }
}
