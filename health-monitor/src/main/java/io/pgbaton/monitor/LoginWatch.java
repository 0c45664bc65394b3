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
 * Logs in anew at one cluster's primary every two seconds, as clients have to: the connections that
 * are open say nothing of that.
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
        this.cadence = Cadence.of(cluster, WatchSettings.LOGINS, WatchSettings.LOGINS);
        this.task = new PeriodicTask("logins " + cluster, context.clock(), this);
    }

    void start() {
        task.start();
    }

    /** From now on there; null: nowhere. */
    void aim(@Nullable HeartbeatTarget next) {
        target = next;
    }

    /** The run that the newest login to that node is part of; null: none is tried. */
    @Nullable LoginRun on(String node) {
        LoginRun now = target == null ? null : run;
        return now != null && now.node().equals(node) ? now : null;
    }

    @Override
    public long run() {
        HeartbeatTarget to = target;
        if (to == null) {
            run = null;
        } else {
            logIn(to);
        }
        return cadence.nextTick(context.clock().nanos());
    }

    private void logIn(HeartbeatTarget to) {
        NodeAddress address = to.address();
        ProbeOutcome outcome = ProbeOutcome.ANSWERED;
        String detail = null;
        try {
            context.dialer()
                    .connect(
                            address,
                            context.settings().freshLogin(to.login()),
                            WatchSettings.LOGIN_TIMEOUT)
                    .close();
        } catch (NodeException e) {
            if (!(ProbeResult.of(e) instanceof ProbeResult.Failed failed)) {
                run = null;
                return;
            }
            // Silence would make the voters reconnect, to an address that leads to another server.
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
                    "new logins changed cluster=%s node=%s outcome=%s detail=%s",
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
