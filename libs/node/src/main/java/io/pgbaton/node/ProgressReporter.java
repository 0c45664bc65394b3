package io.pgbaton.node;

import io.pgbaton.backup.BackupException;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.time.Wait;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Reports progress periodically while a node works on its data, because a node that stops reporting
 * for long is considered stuck and is restarted. Interrupts the work if it is canceled.
 *
 * @param listener prints a progress message on this host
 * @param put stores a progress message in etcd
 * @param over whether the request for the work was canceled or has changed
 */
record ProgressReporter(Consumer<String> listener, Consumer<String> put, BooleanSupplier over) {

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /**
     * Runs the work and reports its progress. A failure may be temporary or may need an operator,
     * so it is not thrown but reported as the node's status for several seconds.
     *
     * @param work the work, which receives a callback for its progress messages
     */
    void runWithProgress(String activity, Consumer<Consumer<String>> work) {
        Telling reporting = new Telling(activity, Thread.currentThread());
        Thread thread = Thread.ofVirtual().name("work-news").start(reporting);
        try {
            work.accept(reporting::now);
        } catch (BackupException | PreparationException e) {
            reporting.now(UpgradeProgress.STUCK + e.getMessage());
            Wait.sleep(INTERVAL.multipliedBy(2));
        } finally {
            thread.interrupt();
            join(thread);
            // Clear the interrupt that may have canceled the work.
            Thread.interrupted();
        }
    }

    private static void join(Thread thread) {
        boolean joined = false;
        while (!joined) {
            try {
                thread.join();
                joined = true;
            } catch (InterruptedException e) {
                // The reporting thread has just canceled the work, and is about to end.
            }
        }
    }

    /** Stores the current progress message periodically while another thread does the work. */
    private final class Telling implements Runnable {

        private final Thread worker;
        private volatile String activity;

        Telling(String activity, Thread worker) {
            this.activity = activity;
            this.worker = worker;
            listener.accept(activity);
        }

        void now(String what) {
            activity = what;
            listener.accept(what);
        }

        @Override
        public void run() {
            while (!Thread.currentThread().isInterrupted()) {
                put.accept(activity);
                if (over.getAsBoolean()) {
                    worker.interrupt();
                    return;
                }
                Wait.sleep(INTERVAL);
            }
        }
    }
}
