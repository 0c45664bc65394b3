package io.pgbaton.node;

import java.util.concurrent.Semaphore;

/**
 * While this is open, SIGTERM and Ctrl-C do not end the process, so that work which must not be
 * interrupted can finish.
 */
final class StopDelay implements AutoCloseable {

    private final Semaphore closed = new Semaphore(0);
    private final Thread hook;

    /**
     * @param onSignal makes the work end as soon as it safely can; called on another thread
     */
    StopDelay(Runnable onSignal) {
        hook =
                new Thread(() -> {
                    onSignal.run();
                    closed.acquireUninterruptibly();
                });
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            throw stopped();
        }
    }

    /** Returns the error for work that a signal has ended, or kept from beginning. */
    static PreparationException stopped() {
        return new PreparationException(
                "stopped by a signal; run the command again before starting PostgreSQL");
    }

    @Override
    public void close() {
        closed.release();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The hook is running, and now lets the process end.
        }
    }
}
