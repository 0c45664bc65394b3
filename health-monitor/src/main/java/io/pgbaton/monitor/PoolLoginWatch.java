package io.pgbaton.monitor;

import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.monitor.domain.Cadence;
import io.pgbaton.monitor.domain.OutcomeRun;
import io.pgbaton.monitor.domain.PoolLogins;
import io.pgbaton.monitor.domain.WatchPlan.PoolTarget;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Logs in through one PgBouncer once a minute, and more often after a first failure, all the way to
 * a new server connection. The admin console shows only existing connections, not whether a new one
 * can be opened.
 */
final class PoolLoginWatch implements PeriodicTask.Step, AutoCloseable {

    private static final Logger LOG = Logger.getLogger(PoolLoginWatch.class);

    /**
     * Part of the error that PgBouncer returns with {@code pool_mode = statement}, which allows no
     * open transaction. It arrives after a server has started the transaction, so the login has
     * worked.
     */
    private static final String STATEMENT_MODE = "statement pooling mode";

    private final String pool;
    private final PoolTarget target;
    private final WatchContext context;
    private final Login login;
    private final Cadence cadence;
    private final Cadence afterFailure;
    private final PeriodicTask task;
    private volatile boolean open;
    private volatile PoolLogins logins = PoolLogins.NONE;

    PoolLoginWatch(String cluster, PoolTarget target, WatchContext context) {
        this.pool = cluster + "/" + target.admin().node();
        this.target = target;
        this.context = context;
        this.login = context.settings().clientLogin(target.client(), target.databases().getFirst());
        this.cadence = Cadence.spread(pool, WatchSettings.POOL_LOGINS);
        this.afterFailure = Cadence.spread(pool, WatchSettings.LOGINS);
        this.task = new PeriodicTask("logins " + pool, context.clock(), this);
    }

    void start() {
        task.start();
    }

    /**
     * Returns a pool's observation with the login results added. Also suspends the test logins
     * while the pool is paused, is unreachable or has none of the cluster's databases.
     */
    PoolObserved addTo(PoolObserved seen) {
        open = seen.reachable() && seen.paused().isEmpty() && !seen.targets().isEmpty();
        return logins.addTo(seen, login.role().user());
    }

    @Override
    public long run() {
        if (!open) {
            logins = logins.interrupted();
        } else if (logins.isDue(WatchSettings.POOL_LOGIN_INTERVAL, context.clock().nanos())) {
            logIn();
        }
        OutcomeRun run = logins.run();
        boolean failing = run != null && run.outcome() != ProbeOutcome.ANSWERED;
        return (failing ? afterFailure : cadence).nextTick(context.clock().nanos());
    }

    private void logIn() {
        PoolLogins before = logins;
        long stalled = context.clock().stalledNanos();
        NodeException failure = attempt();
        if (failure != null
                && failure.kind() == NodeException.Kind.SILENT
                && context.clock().mayHaveCausedTimeout(stalled, WatchSettings.LOGIN_TIMEOUT)) {
            logins = before.interrupted();
        } else if (open) {
            logins =
                    before.after(
                            login.role().user(),
                            failure,
                            context.clock().now(),
                            context.clock().nanos());
            logChange(before, logins);
        }
    }

    /**
     * Tests one login, and returns its failure or null. The session starts a transaction to get its
     * own server connection, and then disconnects. PgBouncer closes a server connection that is
     * left in a transaction, so the next test needs a new one again.
     */
    private @Nullable NodeException attempt() {
        try {
            Session session =
                    context.dialer().connect(target.admin(), login, WatchSettings.LOGIN_TIMEOUT);
            try {
                session.query("begin", WatchSettings.LOGIN_TIMEOUT);
            } finally {
                session.abort();
            }
            return null;
        } catch (NodeException e) {
            return String.valueOf(e.getMessage()).contains(STATEMENT_MODE) ? null : e;
        }
    }

    private void logChange(PoolLogins before, PoolLogins after) {
        OutcomeRun run = after.run();
        if (run != null && run.count() == 1 && (before.worked() || after.detail() != null)) {
            LOG.infof(
                    "test login outcome changed pool=%s outcome=%s detail=%s",
                    pool, run.outcome(), after.detail() == null ? "-" : after.detail());
        }
    }

    @Override
    public void end() {}

    @Override
    public void close() {
        task.close();
    }
}
