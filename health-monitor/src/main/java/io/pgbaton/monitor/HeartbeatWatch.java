package io.pgbaton.monitor;

import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.monitor.adapter.postgres.HeartbeatWriter;
import io.pgbaton.monitor.domain.Cadence;
import io.pgbaton.monitor.domain.HeartbeatResult;
import io.pgbaton.monitor.domain.HeartbeatRun;
import io.pgbaton.monitor.domain.WatchPlan.HeartbeatTarget;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Writes this vantage's heartbeat to one cluster's primary once a second, on its own virtual
 * thread. The target is always the node that the topology names as the primary.
 */
final class HeartbeatWatch implements PeriodicTask.Step, AutoCloseable {

    private static final Logger LOG = Logger.getLogger(HeartbeatWatch.class);

    private final String cluster;
    private final WatchContext context;
    private final HeartbeatWriter writer;
    private final Cadence cadence;
    private final PeriodicTask task;
    private volatile @Nullable HeartbeatTarget target;
    private boolean aimed;
    private long spaceTestDue;
    private volatile @Nullable HeartbeatRun run;

    HeartbeatWatch(String cluster, WatchContext context) {
        this.cluster = cluster;
        this.context = context;
        this.writer =
                new HeartbeatWriter(
                        context.dialer(),
                        context.settings().vantage(),
                        WatchSettings.COMMIT_TIMEOUT);
        this.cadence = Cadence.shared(WatchSettings.HEARTBEAT_INTERVAL);
        this.task = new PeriodicTask("heartbeat " + cluster, context.clock(), this);
    }

    void start() {
        task.start();
    }

    /**
     * Sets the node that receives the heartbeats, or stops them if {@code next} is null. A new
     * primary gets its first heartbeat at the next tick, within a second, and the session to the
     * old primary is closed then. This delay gives clients priority during a failover or
     * switchover.
     */
    void setTarget(@Nullable HeartbeatTarget next) {
        target = next;
        if (next != null && !aimed) {
            aimed = true;
            task.wake();
        }
    }

    /**
     * Returns the current run of heartbeat outcomes for a node, or null if no heartbeats are
     * written to that node.
     */
    @Nullable HeartbeatRun currentRun(String node) {
        HeartbeatRun now = target == null ? null : run;
        return now != null && now.node().equals(node) ? now : null;
    }

    @Override
    public long run() {
        HeartbeatTarget to = target;
        if (to == null) {
            run = null;
        } else {
            write(to);
            if (run == null) {
                return context.nextAfterTimeout(cadence);
            }
        }
        return cadence.nextTick(context.clock().nanos());
    }

    private void write(HeartbeatTarget to) {
        String node = to.address().node();
        long sent = context.clock().nanos();
        long stalled = context.clock().stalledNanos();
        HeartbeatRun before = run;
        boolean testSpace = sent >= spaceTestDue || (before != null && !before.node().equals(node));
        HeartbeatResult result =
                writer.write(
                        to.address(),
                        context.settings().heartbeatLogin(to.login()),
                        to.epoch(),
                        context.clock().now(),
                        testSpace);
        if (result.outcome() == HeartbeatOutcome.DISK_FULL) {
            spaceTestDue = sent;
        } else if (testSpace
                && result.outcome() == HeartbeatOutcome.COMMITTED
                && (before == null || before.outcome() != HeartbeatOutcome.DISK_FULL)) {
            // A full disk needs two tests without an error, because one may only have timed out.
            spaceTestDue = sent + WatchSettings.SPACE_TESTS.toNanos();
        }
        if (result.outcome() == HeartbeatOutcome.UNANSWERED
                && context.clock().mayHaveCausedTimeout(stalled, WatchSettings.COMMIT_TIMEOUT)) {
            run = null;
            return;
        }
        long ended = context.clock().nanos();
        run = HeartbeatRun.after(before, node, to.epoch().number(), result, sent, ended);
        context.metrics().recordHeartbeat(cluster, node, result.label(), ended - sent);
        String known = before == null ? HeartbeatResult.COMMITTED.label() : before.last().label();
        if (!result.label().equals(known)) {
            LOG.infof(
                    "heartbeat result changed cluster=%s node=%s epoch=%s result=%s detail=%s",
                    cluster,
                    node,
                    to.epoch(),
                    result.label(),
                    result.detail() == null ? "-" : result.detail());
        }
    }

    @Override
    public void end() {
        writer.close();
    }

    @Override
    public void close() {
        task.close();
    }
}
