package io.pgbaton.coordinator.requests;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.NodeAccess;
import java.time.Duration;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Runs {@code CHECKPOINT} before a switchover, on the primary and then on the candidate, while
 * clients keep working. The old primary later copies and replays everything that has changed since
 * the older of these two checkpoints. Nothing else depends on them, so the switchover also proceeds
 * if they fail or take too long.
 */
final class SwitchoverCheckpoint {

    private static final Logger LOG = Logger.getLogger(SwitchoverCheckpoint.class);

    /** The longest wait for both checkpoints. */
    static final Duration LIMIT = Duration.ofMinutes(1);

    /** The limit before a stop, because a host that shuts down may soon lose its power. */
    private static final Duration LIMIT_BEFORE_STOP = Duration.ofSeconds(10);

    /** The wait after which the requester is shown that the request has been picked up. */
    static final Duration PROGRESS_DELAY = Duration.ofSeconds(2);

    private final String request;
    private final Duration limit;
    private final Epoch epoch;
    private final SwitchoverReport report;
    private final LongSupplier nanoTime;
    private final long started;
    private final Thread thread;

    /**
     * Starts the checkpoints on another thread.
     *
     * @param report a pre-flight report in which every check has passed
     * @param nanoTime a monotonic clock
     */
    SwitchoverCheckpoint(
            NodeAccess access,
            SwitchoverRequest request,
            SwitchoverReport report,
            LongSupplier nanoTime) {
        this.request = request.id();
        this.limit = request.precedesStop() ? LIMIT_BEFORE_STOP : LIMIT;
        this.epoch = access.promise().epoch();
        this.report = report;
        this.nanoTime = nanoTime;
        this.started = nanoTime.getAsLong();
        this.thread = Thread.ofVirtual().name("checkpoint").start(() -> run(access, report));
    }

    boolean isFor(String id) {
        return request.equals(id);
    }

    /** Returns the sealed epoch in which the request passed its checks. */
    Epoch epoch() {
        return epoch;
    }

    /** Returns whether the switchover should still wait. */
    boolean isRunning() {
        return thread.isAlive() && elapsed().compareTo(limit) < 0;
    }

    boolean isSlow() {
        return elapsed().compareTo(PROGRESS_DELAY) >= 0;
    }

    /** Returns the pre-flight report, with a note on what the request is waiting for. */
    SwitchoverReport report() {
        return report.with(
                new SwitchoverReport.Check(
                        "checkpoint",
                        true,
                        "waiting up to %d s for checkpoints on %s and %s, while clients keep working"
                                .formatted(limit.toSeconds(), report.from(), report.to())));
    }

    private Duration elapsed() {
        return Duration.ofNanos(nanoTime.getAsLong() - started);
    }

    private static void run(NodeAccess access, SwitchoverReport report) {
        Duration step = access.timing().step();
        try (Session primary = access.openUnlocked(report.from());
                Session candidate = access.openUnlocked(Objects.requireNonNull(report.to()))) {
            primary.query("checkpoint", LIMIT);
            String end = primary.query("select pg_current_wal_flush_lsn()", step).single();
            // A standby can only repeat a checkpoint whose record it has replayed.
            String replayed =
                    "select pg_last_wal_replay_lsn() >= "
                            + Sql.literal(Objects.requireNonNull(end));
            if (Deadline.after(LIMIT)
                    .poll()
                    .until(() -> candidate.query(replayed, step).isTrue())) {
                candidate.query("checkpoint", LIMIT);
            }
        } catch (NodeException e) {
            LOG.warnf(
                    "checkpoint before the switchover failed, so the old primary takes longer to rejoin cause=%s",
                    e.getMessage());
        }
    }
}
