package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.drill.BusyLoad;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.load.Pgbench;
import io.pgbaton.lab.server.DnsServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Injects one kind of failure repeatedly, and repairs the lab after each.
 *
 * @param dnsDown whether DNS stops responding before each failure
 */
record BenchSeries(Lab lab, BenchedManager manager, BenchFailure failure, boolean dnsDown) {

    static final int CONNECTIONS = 4;
    static final int PER_SECOND = 200;

    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(15);

    /** A JVM caches an address for 30 s, and PgBouncer for 15 s. */
    private static final Duration DNS_CACHES = Duration.ofSeconds(30);

    /**
     * The measurements of a series.
     *
     * @param loads pgbench's result for each run; empty if pgbench did not run
     */
    record Result(List<DrillOutcome> outcomes, List<Pgbench.Result> loads) {
        boolean complete() {
            return outcomes.stream().allMatch(DrillOutcome::complete);
        }
    }

    /** Runs the series, and prints its table. Stops early if a node does not return. */
    Result run(int runs) {
        Screen.show(BenchTable.header());
        List<DrillOutcome> outcomes = new ArrayList<>();
        List<Pgbench.Result> loads = new ArrayList<>();
        for (int i = 1; i <= runs; i++) {
            awaitCalm();
            try (BusyLoad load = BusyLoad.start(lab)) {
                outcomes.add(failAndRepair());
                if (lab.plan().has(LabPlan.Extra.BUSY)) {
                    loads.add(load.result());
                }
            }
            Screen.show(BenchTable.line(i, outcomes.getLast()));
            if (outcomes.getLast().allStreaming().isEmpty()) {
                break;
            }
        }
        BenchTable.summary(outcomes).forEach(Screen::show);
        BenchTable.pgbench(loads).forEach(Screen::show);
        return new Result(outcomes, loads);
    }

    /** Runs one failover, as {@code bench failover} measures it. */
    static DrillOutcome failOverFromHealth(Lab lab) {
        BenchSeries series =
                new BenchSeries(lab, BenchedManager.PGBATON, BenchFailure.KILLED, false);
        series.awaitCalm();
        return series.failAndRepair();
    }

    private DrillOutcome failAndRepair() {
        AtomicLong injected = new AtomicLong();
        DrillOutcome outcome =
                drill((_, primary) -> {
                    injected.set(System.nanoTime());
                    failure.inject(lab, primary);
                });
        failure.repair(lab, manager, outcome.oldPrimary());
        return outcome.sealedPrimary()
                .filter(primary -> outcome.moved() && Health.awaitStreams(lab, lab.node(primary)))
                .map(_ ->
                        outcome.withAllStreaming(
                                Duration.ofNanos(System.nanoTime() - injected.get())))
                .orElse(outcome);
    }

    private void awaitCalm() {
        manager.awaitHealth(lab);
        lab.settle(SETTLE_TIMEOUT);
    }

    private DrillOutcome drill(FailoverDrill.Trigger trigger) {
        try (FailoverDrill drill = FailoverDrill.measuring(lab, CONNECTIONS, PER_SECOND, trigger)) {
            if (dnsDown) {
                lab.dns().set(DnsServer.Mode.SILENT);
                long expired = System.nanoTime() + DNS_CACHES.toNanos();
                Await.until(
                        "cached DNS answers to expire",
                        DNS_CACHES.multipliedBy(2),
                        Duration.ofSeconds(1),
                        () -> System.nanoTime() - expired >= 0);
            }
            return drill.run(FailoverDrill.Listener.NONE);
        } finally {
            if (dnsDown) {
                lab.dns().set(DnsServer.Mode.ANSWERING);
            }
        }
    }
}
