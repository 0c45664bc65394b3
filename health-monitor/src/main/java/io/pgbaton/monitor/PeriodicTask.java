package io.pgbaton.monitor;

import io.pgbaton.cluster.time.MainLoops;
import io.pgbaton.monitor.adapter.Clock;
import java.util.concurrent.locks.LockSupport;
import org.jboss.logging.Logger;

/**
 * A virtual thread that repeats one step, at the time that the step returns or immediately when
 * woken. Any number of wake-ups during a step cause exactly one more run right after it.
 */
final class PeriodicTask implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(PeriodicTask.class);
    private static final long RETRY_NANOS = 1_000_000_000L;

    private final Clock clock;
    private final Step step;
    private final Thread thread;
    private volatile boolean open = true;
    private volatile boolean woken;

    /** The work that a {@link PeriodicTask} repeats. */
    interface Step {
        /**
         * Runs the step once, and returns the {@link Clock#nanos()} time at which it is next due.
         */
        long run();

        /** Called once after the last run, in the same thread. */
        void end();
    }

    PeriodicTask(String name, Clock clock, Step step) {
        this.clock = clock;
        this.step = step;
        this.thread =
                Thread.ofVirtual().name(name).unstarted(() -> MainLoops.shared().watch(this::loop));
    }

    void start() {
        thread.start();
    }

    /** Runs the step immediately, or once more if it is currently running. Never blocks. */
    void wake() {
        woken = true;
        LockSupport.unpark(thread);
    }

    /** Stops the task by interrupting its thread. Does not wait for the thread to exit. */
    @Override
    public void close() {
        open = false;
        thread.interrupt();
    }

    private void loop(Runnable advance) {
        while (open) {
            advance.run();
            woken = false;
            long due = runOnce();
            long left = due - clock.nanos();
            while (open && !woken && left > 0) {
                LockSupport.parkNanos(left);
                left = due - clock.nanos();
            }
        }
        step.end();
    }

    private long runOnce() {
        try {
            return step.run();
        } catch (RuntimeException e) {
            LOG.errorf(e, "periodic task failed thread=%s", thread.getName());
            return clock.nanos() + RETRY_NANOS;
        }
    }
}
