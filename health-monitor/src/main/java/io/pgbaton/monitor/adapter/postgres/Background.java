package io.pgbaton.monitor.adapter.postgres;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs blocking work on another thread, and waits for its result. Tests do so in virtual time. */
public interface Background {

    /** Runs each task on a virtual thread. */
    Background THREADS =
            new Background() {
                @Override
                public void start(Runnable task) {
                    Thread.startVirtualThread(task);
                }

                @Override
                public <T> @Nullable T poll(BlockingQueue<T> results, Duration timeout)
                        throws InterruptedException {
                    return results.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
                }
            };

    void start(Runnable task);

    /** Removes and returns the next result, or returns null if none arrives in time. */
    <T> @Nullable T poll(BlockingQueue<T> results, Duration timeout) throws InterruptedException;
}
