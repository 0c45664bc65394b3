package io.pgbaton.monitor;

import io.pgbaton.monitor.domain.Demand;
import io.pgbaton.monitor.domain.Stalls;
import org.jboss.logging.Logger;

/**
 * Tests whether the monitor itself gets to run. Each tick passes through a virtual thread and an
 * event loop, as a probe's answer does.
 */
final class StallWatch implements PeriodicTask.Step {

    private static final Logger LOG = Logger.getLogger(StallWatch.class);

    private final SystemClock clock;
    private final ExternalServices external;
    private final Demand demand;
    private boolean overloaded;

    private StallWatch(SystemClock clock, ExternalServices external, Demand demand) {
        this.demand = demand;
        this.clock = clock;
        this.external = external;
    }

    static PeriodicTask start(SystemClock clock, ExternalServices external, Demand demand) {
        PeriodicTask task =
                new PeriodicTask("stalls", clock, new StallWatch(clock, external, demand));
        task.start();
        return task;
    }

    @Override
    public long run() {
        external.awaitEventLoop();
        clock.tick();
        long due = clock.nanos() + Stalls.TICK.toNanos();
        if (clock.overloaded() != overloaded) {
            overloaded = !overloaded;
            if (overloaded) {
                LOG.warn(
                        "this health-monitor is overloaded and does not report timeouts; give it more CPU");
            } else {
                LOG.info("this health-monitor is no longer overloaded");
            }
        }
        if (overloaded) {
            demand.recordOverload(clock.nanos());
        }
        return due;
    }

    @Override
    public void end() {}
}
