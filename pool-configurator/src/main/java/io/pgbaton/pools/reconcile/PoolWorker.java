package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.time.MainLoops;
import io.pgbaton.connect.retry.Backoff;
import io.pgbaton.pools.domain.PauseReason;
import io.pgbaton.pools.domain.PoolDeclaration;
import io.pgbaton.pools.domain.PoolState;
import io.pgbaton.pools.domain.PoolState.Paused;
import io.pgbaton.pools.domain.PoolState.Turning;
import io.pgbaton.pools.domain.PoolTransitions;
import io.pgbaton.pools.domain.Target;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one pool in its declared state, on its own virtual thread.
 *
 * <ol>
 *   <li>The worker wakes up when the declaration changes, when the console connection is lost,
 *       every second, and when a pause reaches its time limit.
 *   <li>The declaration drives the {@link PoolState}, which says what the pool should do and why.
 *   <li>A {@link PoolReconciler} checks, plans and acts until nothing is left to do. It starts over
 *       if the declaration changes meanwhile.
 *   <li>Events, log messages and the record in etcd are written afterwards, on another thread.
 *   <li>A failure is reported once and retried; an unreachable console is retried after 100 ms
 *       while clients wait for the pool, and with backoff otherwise.
 * </ol>
 *
 * <p>The worker never lowers the pool's epoch (I7). After any failure the pool is either unchanged
 * or queues its clients, and is never routed to an older primary (I8).
 */
public final class PoolWorker implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(PoolWorker.class);
    private static final Duration FIRST_RETRY_DELAY = Duration.ofMillis(100);
    private static final Duration MAX_RETRY = Duration.ofSeconds(1);

    /**
     * The delay before rechecking a change that another configurator may have made. By then this
     * configurator will long have received the same update from etcd.
     */
    private static final Duration RECHECK_DELAY = Duration.ofMillis(300);

    /** The polling interval while a switchover waits for the pool's transactions to finish. */
    private static final Duration QUIET_TIMEOUT = Duration.ofMillis(5);

    /** The polling interval while a command to reroute the pool has not taken effect yet. */
    private static final Duration REROUTE_POLL_INTERVAL = Duration.ofMillis(20);

    /** The polling interval while a command waits for a moment without server logins. */
    private static final Duration UNTIL_NO_LOGINS = Duration.ofMillis(250);

    private final PoolIdentity identity;
    private final PoolPorts ports;
    private final Duration maxPause;
    private final Duration interval;
    private final PoolReporter reporter;
    private final LastCheck last;
    private final PoolReconciler reconciler;
    private final Semaphore wake = new Semaphore(0);
    private final Backoff retries;
    private final Thread thread;
    private volatile PoolDeclaration declared = PoolDeclaration.NONE;
    private volatile Epoch routedEpoch = Epoch.NONE;
    private volatile PoolDeclaration effective = PoolDeclaration.NONE;
    private volatile PoolState state = new PoolState.Waiting();
    private volatile boolean closed;
    private @Nullable Epoch seen;
    private boolean pauseReported;
    private Epoch quietReported = Epoch.NONE;

    /**
     * Creates a worker without starting it.
     *
     * @param maxPause how long clients may be paused while the primary is only suspected
     * @param interval the time between checks while nothing changes
     */
    public PoolWorker(
            PoolIdentity identity, PoolPorts ports, Duration maxPause, Duration interval) {
        this.identity = identity;
        this.ports = ports;
        this.maxPause = maxPause;
        this.interval = interval;
        this.retries =
                new Backoff(FIRST_RETRY_DELAY, Collections.min(List.of(interval, MAX_RETRY)));
        this.reporter = new PoolReporter(identity, ports);
        this.last = new LastCheck(ports.clock());
        this.reconciler =
                PoolReconciler.of(identity, ports, reporter, last, this::notifyWhenDrained);
        this.thread =
                Thread.ofVirtual()
                        .name("pool " + identity)
                        .unstarted(() -> MainLoops.shared().watch(this::run));
    }

    public void start() {
        thread.start();
        if (ports.behind() != null) {
            ports.behind().follow(this::follow);
        }
    }

    /**
     * Sets the state that etcd currently declares for the pool, and returns immediately. A journal
     * that advances to its next phase does not change the declaration, so the pool is not touched.
     */
    public void declare(PoolDeclaration now) {
        declared = now;
        consider();
    }

    private void follow(Epoch epoch) {
        routedEpoch = epoch;
        consider();
    }

    private synchronized void consider() {
        PoolDeclaration now = ports.behind() == null ? declared : declared.waitingFor(routedEpoch);
        if (!now.equals(effective)) {
            effective = now;
            wake();
        }
    }

    /** Makes the worker check the pool immediately. */
    public void wake() {
        wake.release();
    }

    public PoolIdentity identity() {
        return identity;
    }

    public PoolState state() {
        return state;
    }

    /** Returns the most recently observed status of the pool. */
    public PoolStatus status() {
        PoolState current = state;
        Target target = effective.target();
        return new PoolStatus(
                identity.cluster(),
                identity.pool(),
                identity.spec().admin(),
                current.label(),
                target == null ? 0 : target.epoch().number(),
                target == null ? null : target.endpoint(),
                current.served().number(),
                last.settled(),
                PoolStatus.of(last.databases()),
                current instanceof Paused p ? p.reason().text() : null,
                reporter.failure(),
                last.lastResponseTime());
    }

    /**
     * Stops the worker. Clients that are paused only because of a suspicion are resumed, since
     * there may be no other configurator to do it.
     */
    @Override
    public void close() {
        closed = true;
        wake();
        try {
            thread.join(Duration.ofSeconds(2));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (ports.behind() != null) {
            ports.behind().close();
        }
        reporter.close();
        reconciler.close();
    }

    private void run(Runnable advance) {
        Duration pause = Duration.ZERO;
        while (!closed) {
            advance.run();
            try {
                if (wake.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS)) {
                    wake.drainPermits();
                }
                pause = closed ? Duration.ZERO : round();
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                LOG.errorf(e, "unexpected error while reconciling the pool %s", identity);
                pause = retries.next();
            }
        }
        letGo();
    }

    private Duration round() {
        PoolDeclaration now = effective;
        Target target = now.target();
        if (target == null || !loadAppliedEpoch()) {
            return target == null ? interval : FIRST_RETRY_DELAY;
        }
        if (now.pauseReason() != null && !identity.spec().type().queues()) {
            // The primary is about to change and this pool cannot queue its clients, so wait for
            // the new target.
            return interval;
        }
        Instant began = ports.clock().instant();
        PoolState before = state;
        PoolState after = PoolTransitions.next(before, now, began, maxPause);
        state = after;
        boolean newPause = after.queues() && !before.queues();
        try {
            PoolReconciler.Outcome outcome =
                    reconciler.run(
                            now, after.queues(), newPause, highest(), () -> effective != now);
            return switch (outcome) {
                case SETTLED -> settled(after, target, began);
                case RESTART -> Duration.ZERO;
                case UNDERWAY -> REROUTE_POLL_INTERVAL;
                case RECHECK -> RECHECK_DELAY;
                case REFUSED -> interval;
            };
        } catch (ConsoleFailure | IOException e) {
            reporter.reportFailure(target.epoch(), String.valueOf(e.getMessage()));
            boolean urgent = after.queues() || pauseReported || after instanceof Turning;
            return urgent ? FIRST_RETRY_DELAY : retries.next();
        }
    }

    private Duration settled(PoolState current, Target target, Instant began) {
        reporter.clearFailure();
        retries.reset();
        seen = target.epoch();
        state = current.afterVerification();
        Instant now = ports.clock().instant();
        if (current instanceof Paused paused) {
            if (!pauseReported) {
                pauseReported = true;
                reporter.paused(paused.reason().text(), Duration.between(paused.since(), now));
            }
            if (!notifyWhenDrained()) {
                return QUIET_TIMEOUT;
            }
        } else {
            if (pauseReported && !(current instanceof Turning)) {
                reporter.resumed(why(current));
            }
            pauseReported = false;
            Duration took = Duration.between(current instanceof Turning t ? t.since() : began, now);
            if (current instanceof Turning) {
                ports.meter().recordApplied(took);
            }
            reporter.reportApplied(target, took);
        }
        reconciler.keepReady();
        return untilNextCheck(now);
    }

    /**
     * Notifies the decider of a switchover once no transaction is running. Returns false if a
     * switchover is still waiting for a transaction.
     */
    private boolean notifyWhenDrained() {
        if (!(state instanceof Paused paused)
                || !(paused.reason()
                        instanceof PauseReason.Recovering(Epoch epoch, boolean planned))
                || !planned
                || epoch.equals(quietReported)) {
            return true;
        }
        if (!reconciler.isDrained()) {
            return false;
        }
        quietReported = epoch;
        reporter.recordDrainedAsync(epoch);
        return true;
    }

    private static String why(PoolState current) {
        return current instanceof PoolState.Outlasted
                ? "the primary is still suspected, but the pause reached its time limit (pgbaton.pause.bound)"
                : "the primary is no longer suspected, and no failover or switchover is in progress";
    }

    private Duration untilNextCheck(Instant now) {
        if (state instanceof Paused paused && paused.until().isBefore(now.plus(interval))) {
            Duration left = Duration.between(now, paused.until());
            return left.isNegative() ? Duration.ZERO : left;
        }
        return reconciler.hasDeferredCommand() ? UNTIL_NO_LOGINS : interval;
    }

    /**
     * Reads the pool's applied epoch from etcd if necessary, and returns whether it is known. The
     * pool must not be changed before that (I7).
     */
    private boolean loadAppliedEpoch() {
        if (seen == null) {
            try {
                Epoch recorded = ports.applied().highest();
                reporter.initAppliedEpoch(recorded);
                seen = recorded;
            } catch (StoreUnavailable e) {
                LOG.debugf(
                        "cannot read the applied epoch from etcd %s reason=%s",
                        identity, e.getMessage());
            }
        }
        return seen != null;
    }

    private Epoch highest() {
        return seen == null ? Epoch.NONE : seen;
    }

    private void letGo() {
        if (state instanceof Paused paused && paused.reason() instanceof PauseReason.Suspected) {
            reconciler.resumeClients();
        }
    }
}
