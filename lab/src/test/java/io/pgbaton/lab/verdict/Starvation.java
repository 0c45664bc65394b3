package io.pgbaton.lab.verdict;

import static org.awaitility.Awaitility.await;

import io.pgbaton.lab.Lab;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Lets hosts run for only a part of each period, as a saturated machine or a CPU limit does. */
final class Starvation implements AutoCloseable {

    private final Duration period;
    private final AtomicInteger periods = new AtomicInteger();
    private final Thread thread;
    private volatile boolean closed;

    Starvation(Lab lab, List<String> hosts, Duration running, Duration period) {
        this.period = period;
        this.thread =
                Thread.ofPlatform()
                        .name("starvation")
                        .start(
                                () -> {
                                    while (!closed) {
                                        hosts.forEach(lab::freeze);
                                        LockSupport.parkNanos(period.minus(running).toNanos());
                                        hosts.forEach(lab::thaw);
                                        LockSupport.parkNanos(running.toNanos());
                                        periods.incrementAndGet();
                                    }
                                });
    }

    /** Waits until the hosts have been starved for this many periods in all. */
    void awaitPeriods(int count) {
        await().atMost(period.multipliedBy(2L * count)).until(() -> periods.get() >= count);
    }

    @Override
    public void close() {
        closed = true;
        await().atMost(period.plusSeconds(10)).until(() -> !thread.isAlive());
    }
}
