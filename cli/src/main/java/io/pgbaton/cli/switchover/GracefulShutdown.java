package io.pgbaton.cli.switchover;

import java.time.Duration;
import java.util.function.IntSupplier;

/** Lets a command clean up and print its result after Ctrl-C or SIGTERM. */
final class GracefulShutdown {

    /**
     * How long the shutdown waits: longer than it can take to stop the writers and drop their
     * table.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private GracefulShutdown() {}

    /**
     * Runs the work on this thread. A shutdown signal interrupts the work and waits for this
     * thread, which then ends the process as usual.
     *
     * @param interrupt makes the work return soon; called on another thread
     * @return the work's exit status
     */
    static int runWithCleanup(IntSupplier work, Runnable interrupt) {
        Thread worker = Thread.currentThread();
        Thread hook =
                new Thread(() -> {
                    interrupt.run();
                    try {
                        worker.join(TIMEOUT);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return work.getAsInt();
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                // The hook is already running, and waits for this thread.
            }
        }
    }
}
