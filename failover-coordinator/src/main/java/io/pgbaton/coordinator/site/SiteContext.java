package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.Chores;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.SiteChecks;
import io.pgbaton.coordinator.domain.SiteRole;
import io.pgbaton.coordinator.domain.SiteSight;
import io.pgbaton.coordinator.journal.JournalBook;
import io.pgbaton.coordinator.recovery.PoolPauses;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jboss.logging.Logger;

/** The dependencies shared by the parts of a {@link SiteEngine}. */
record SiteContext(
        DeciderContext decider,
        RecoveryContext recovery,
        JournalBook book,
        NodeLooks looks,
        Chores chores) {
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
    SiteRole standing(SiteSight sight) {
        return new SiteRole(
                sight,
                book.topology().orElse(null),
                book.open().orElse(null),
                book.newest().epoch(),
                book.site().record().orElse(null));
    }

    SiteChecks checks(SiteSight sight, Topology topology) {
        return new SiteChecks(
                sight,
                topology,
                book.requests().holdInForce(now()).orElse(null),
                decider.pools().now());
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
    void later(String what, Duration again, NodeWork work) {
        chores.later(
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
