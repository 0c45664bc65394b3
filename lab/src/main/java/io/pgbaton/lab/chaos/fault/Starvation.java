package io.pgbaton.lab.chaos.fault;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Lets hosts run for only a part of each period, as a saturated machine or a CPU limit does. */
public final class Starvation implements AutoCloseable {

    private final Duration period;
    private final AtomicInteger periods = new AtomicInteger();
    private final Thread thread;
    private volatile boolean closed;

    /** Prepares the starvation of these hosts, without starting it. */
    public Starvation(Lab lab, List<String> hosts, Duration running, Duration period) {
        this.period = period;
        this.thread =
                Thread.ofPlatform()
                        .name("starvation")
                        .daemon()
                        .unstarted(() -> {
                            while (!closed) {
                                hosts.forEach(lab::freeze);
                                LockSupport.parkNanos(period.minus(running).toNanos());
                                hosts.forEach(lab::thaw);
                                LockSupport.parkNanos(running.toNanos());
                                periods.incrementAndGet();
                            }
                        });
    }

    public Starvation start() {
        thread.start();
        return this;
    }

    /** Waits until the hosts have been starved for this many periods in all. */
    public void awaitPeriods(int count) {
        Await.until(
                count + " periods of starvation",
                period.multipliedBy(2L * count),
                () -> periods.get() >= count);
    }

    /** Lets the hosts run normally again, at the end of the current period. */
    @Override
    public void close() {
        closed = true;
        Await.until("the starvation to end", period.plusSeconds(10), () -> !thread.isAlive());
    }
}
