package io.pgbaton.monitor;

import io.pgbaton.cluster.spec.ClusterSpec.PoolType;
import io.pgbaton.monitor.adapter.Clock;
import io.pgbaton.monitor.adapter.PoolObserver;
import io.pgbaton.monitor.adapter.pgbouncer.PgBouncerObserver;
import io.pgbaton.monitor.adapter.pgpool.PgpoolObserver;
import io.pgbaton.monitor.domain.Cadence;
import io.pgbaton.monitor.domain.WatchPlan.PoolTarget;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Checks one pool once a second, or every other second in an idle cluster, on its own virtual
 * thread.
 */
final class PoolWatch implements PeriodicTask.Step, AutoCloseable {

    private final String cluster;
    private final PoolTarget target;
    private final WatchContext context;
    private final PoolObserver observer;
    private final @Nullable PoolLoginWatch logins;
    private final Cadence cadence;
    private final PeriodicTask task;

    PoolWatch(String cluster, PoolTarget target, WatchContext context) {
        this.cluster = cluster;
        this.target = target;
        this.context = context;
        this.observer = observer(target, context);
        this.logins =
                target.type() == PoolType.PGBOUNCER
                        ? new PoolLoginWatch(cluster, target, context)
                        : null;
        this.cadence = Cadence.shared(WatchSettings.HEARTBEAT_INTERVAL);
        this.task =
                new PeriodicTask(
                        "pool " + cluster + "/" + target.admin().node(), context.clock(), this);
    }

    private static PoolObserver observer(PoolTarget target, WatchContext context) {
        return switch (target.type()) {
            case PGBOUNCER ->
                    new PgBouncerObserver(
                            context.dialer(),
                            target.admin(),
                            context.settings().poolLogin(target.login()),
                            target.client().user(),
                            target.databases(),
                            target.nodes(),
                            context.settings().poolTimeout(),
                            context.clock()::now);
            case PGPOOL ->
                    new PgpoolObserver(
                            target.admin(),
                            target.login(),
                            target.databases(),
                            target.nodes(),
                            context.clock()::now);
        };
    }

    PoolTarget target() {
        return target;
    }

    void start() {
        task.start();
        if (logins != null) {
            logins.start();
        }
    }

    @Override
    public long run() {
        Clock clock = context.clock();
        Duration timeout = context.settings().poolTimeout();
        long started = clock.nanos();
        long stalled = clock.stalledNanos();
        String vantage = context.settings().vantage();
        var seen =
                context.isIdle(cluster)
                        ? observer.checkBriefly(cluster, vantage)
                        : observer.check(cluster, vantage);
        boolean timedOut = !seen.reachable() && clock.nanos() - started >= timeout.toNanos();
        if (!(timedOut && clock.mayHaveCausedTimeout(stalled, timeout))
                && !Thread.currentThread().isInterrupted()) {
            context.report(logins == null ? seen : logins.addTo(seen));
        }
        if (timedOut) {
            return context.nextAfterTimeout(cadence);
        }
        long next = cadence.nextTick(clock.nanos());
        return context.isIdle(cluster) ? cadence.nextTick(next) : next;
    }

    @Override
    public void end() {
        observer.close();
        context.observations().forgetPool(cluster, target.admin().node());
    }

    @Override
    public void close() {
        task.close();
        if (logins != null) {
            logins.close();
        }
    }
}
