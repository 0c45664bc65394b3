package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.store.StoreUnavailable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the PgBouncer databases that an operator has paused with {@code PAUSE} or {@code KILL}.
 * They stay paused until an operator resumes them, even across a failover or switchover.
 *
 * <p>PgBouncer does not report who paused a database. A pause counts as manual if the database was
 * not paused before and no configurator can have had a reason for it: this one knows of no reason,
 * has waited long enough to learn of one, and had none recently. A pause left behind by a killed
 * configurator is found and ended when the next configurator starts.
 */
final class ManualPauses {

    private static final Logger LOG = Logger.getLogger(ManualPauses.class);

    /**
     * The time by which another configurator may start or end a pause earlier or later than this
     * one.
     */
    private static final Duration TOLERANCE = Duration.ofSeconds(5);

    private final ManualChanges maintenance;
    private final InstantSource clock;
    private @Nullable Set<String> names;
    private Instant queued = Instant.MIN;
    private @Nullable Instant found;

    ManualPauses(ManualChanges maintenance, InstantSource clock) {
        this.maintenance = maintenance;
        this.clock = clock;
    }

    /** The decision about databases that are paused for no known reason. */
    enum Verdict {
        /** Do nothing yet, because the reason may still arrive from etcd. */
        DOUBTFUL,
        /** Resume the databases, because a configurator left them paused. */
        LEFT_BEHIND,
        /** Leave the databases paused, because an operator paused them. */
        BY_HAND
    }

    /** Returns the databases that an operator has paused and that must stay paused. */
    Set<String> names() throws ConsoleFailure {
        if (names == null) {
            try {
                names = Set.copyOf(maintenance.names());
            } catch (StoreUnavailable e) {
                throw new ConsoleFailure(
                        "cannot read the manually paused databases from etcd: " + e.getMessage(),
                        e);
            }
        }
        return names;
    }

    /**
     * Reads the record again while a pause is unexplained, because another configurator may have
     * recorded that pause as manual in the meantime.
     */
    void refreshIfPending() {
        if (found == null) {
            return;
        }
        try {
            names = Set.copyOf(maintenance.names());
        } catch (StoreUnavailable e) {
            LOG.debugf(
                    "cannot read the manually paused databases from etcd reason=%s",
                    e.getMessage());
        }
    }

    /** Records that the configurator currently has a reason to pause all databases. */
    void recordConfiguratorPause() {
        queued = clock.instant();
        found = null;
    }

    /** Records that the pool matches its declared state. */
    void clearPending() {
        found = null;
    }

    /** Decides what to do about databases that have become paused for no known reason. */
    Verdict classify(Set<String> paused) throws ConsoleFailure {
        Instant now = clock.instant();
        if (found == null) {
            found = now;
            return Verdict.DOUBTFUL;
        }
        if (queued.isAfter(now.minus(TOLERANCE.multipliedBy(2)))) {
            return Verdict.LEFT_BEHIND;
        }
        if (now.isBefore(found.plus(TOLERANCE))) {
            return Verdict.DOUBTFUL;
        }
        Set<String> more = new HashSet<>(names());
        more.addAll(paused);
        return replace(more) ? Verdict.BY_HAND : Verdict.DOUBTFUL;
    }

    /**
     * Forgets the manual pause of every database that is not in {@code paused}, because an operator
     * has resumed it.
     */
    void retainPaused(Set<String> paused) throws ConsoleFailure {
        Set<String> left = new HashSet<>(names());
        if (left.retainAll(paused)) {
            replace(left);
        }
    }

    private boolean replace(Set<String> now) {
        try {
            maintenance.replace(now);
            names = Set.copyOf(now);
            return true;
        } catch (StoreUnavailable e) {
            LOG.debugf(
                    "cannot record the manually paused databases in etcd reason=%s",
                    e.getMessage());
            return false;
        }
    }
}
