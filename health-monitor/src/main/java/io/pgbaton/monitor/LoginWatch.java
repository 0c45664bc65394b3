package io.pgbaton.monitor;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.monitor.domain.Cadence;
import io.pgbaton.monitor.domain.LoginRun;
import io.pgbaton.monitor.domain.ProbeResult;
import io.pgbaton.monitor.domain.WatchPlan.HeartbeatTarget;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Opens a new connection to one cluster's primary as a client would: every 20 s, and every 2 s
 * while that fails. Existing connections do not show whether new logins work.
 */
final class LoginWatch implements PeriodicTask.Step, AutoCloseable {

    private static final Logger LOG = Logger.getLogger(LoginWatch.class);

    private final String cluster;
    private final WatchContext context;
    private final Cadence cadence;
    private final PeriodicTask task;
    private volatile @Nullable HeartbeatTarget target;
    private volatile @Nullable LoginRun run;

    LoginWatch(String cluster, WatchContext context) {
        this.cluster = cluster;
        this.context = context;
        this.cadence = Cadence.spread(cluster, WatchSettings.LOGINS);
        this.task = new PeriodicTask("logins " + cluster, context.clock(), this);
    }

    void start() {
        task.start();
    }

    /** Sets the node at which logins are tested, or stops the tests if {@code next} is null. */
    void setTarget(@Nullable HeartbeatTarget next) {
        target = next;
    }

    /**
     * Returns the current run of login outcomes for a node, or null if logins are not tested at
     * that node.
     */
    @Nullable LoginRun currentRun(String node) {
        LoginRun now = target == null ? null : run;
        return now != null && now.node().equals(node) ? now : null;
    }

    @Override
    public long run() {
        HeartbeatTarget to = target;
        if (to == null) {
            run = null;
        } else if (isDue(to)) {
            logIn(to);
            if (run == null) {
                return context.nextAfterTimeout(cadence);
            }
        }
        return cadence.nextTick(context.clock().nanos());
    }

    private boolean isDue(HeartbeatTarget to) {
        LoginRun known = currentRun(to.address().node());
        return known == null
                || !known.run()
                        .answeredWithin(WatchSettings.LOGIN_INTERVAL, context.clock().nanos());
    }

    private void logIn(HeartbeatTarget to) {
        NodeAddress address = to.address();
        ProbeOutcome outcome = ProbeOutcome.ANSWERED;
        String detail = null;
        long stalled = context.clock().stalledNanos();
        try {
            context.dialer()
                    .connect(
                            address,
                            context.settings().freshLogin(to.login()),
                            WatchSettings.LOGIN_TIMEOUT)
                    .close();
        } catch (NodeException e) {
            if (!(ProbeResult.of(e) instanceof ProbeResult.Failed failed)
                    || (e.kind() == NodeException.Kind.SILENT
                            && context.clock()
                                    .mayHaveCausedTimeout(stalled, WatchSettings.LOGIN_TIMEOUT))) {
                run = null;
                return;
            }
            // Report an unidentified server as REJECTED. SILENT would make the voters reconnect, to
            // an address that now points to another server.
            outcome =
                    e.kind() == NodeException.Kind.UNIDENTIFIED
                            ? ProbeOutcome.REJECTED
                            : failed.outcome();
            detail = failed.detail();
        }
        LoginRun before = run;
        LoginRun after =
                LoginRun.after(
                        before,
                        address.node(),
                        outcome,
                        detail,
                        context.clock().now(),
                        context.clock().nanos());
        run = after;
        if (after.run().count() == 1 && (before != null || detail != null)) {
            LOG.infof(
                    "test login outcome changed cluster=%s node=%s outcome=%s detail=%s",
                    cluster, address.node(), outcome, detail == null ? "-" : detail);
        }
    }

    @Override
    public void end() {}

    @Override
    public void close() {
        task.close();
    }
}
