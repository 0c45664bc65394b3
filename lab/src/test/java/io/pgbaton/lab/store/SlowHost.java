package io.pgbaton.lab.store;

import io.pgbaton.lab.Lab;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Slows a host down until closed, by repeatedly freezing it for 500 ms and letting it run for 10
 * ms.
 */
final class SlowHost implements AutoCloseable {

    private static final int HANGS_MILLIS = 500;
    private static final int WORKS_MILLIS = 10;

    private final Lab lab;
    private final String host;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger rounds = new AtomicInteger();

    SlowHost(Lab lab, String host) {
        this.lab = lab;
        this.host = host;
        timer.execute(this::hang);
    }

    /** Returns how many times the host has been frozen. */
    int rounds() {
        return rounds.get();
    }

    private void hang() {
        lab.freeze(host);
        rounds.incrementAndGet();
        timer.schedule(this::work, HANGS_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void work() {
        lab.thaw(host);
        timer.schedule(this::hang, WORKS_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        timer.close();
        lab.thaw(host);
    }
}
