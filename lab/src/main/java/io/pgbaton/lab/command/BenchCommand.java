package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabBuilder;
import io.pgbaton.lab.Labs;
import io.pgbaton.lab.drill.BusyLoad;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.load.Pgbench;
import io.pgbaton.lab.server.DnsServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code bench} command, which repeats a failover or switchover and measures it. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description =
                "Measure the downtime of failovers and switchovers, and pgbaton's resource usage.",
        subcommands = RestCommand.class)
public final class BenchCommand {
    static final int CONNECTIONS = 4;
    static final int PER_SECOND = 200;

    private static final Duration CALM = Duration.ofSeconds(15);

    /** A JVM caches an address for 30 s, and PgBouncer for 15 s. */
    private static final Duration DNS_CACHES = Duration.ofSeconds(30);

    @Command(
            mixinStandardHelpOptions = true,
            description = "Kill the primary's processes while clients write.")
    int failover(@Mixin LabOptions options, @Mixin BenchOptions bench) {
        return measure(options, bench, BenchFailure.KILLED);
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Drop all packets from and to the primary's host while clients write.")
    int silent(
            @Mixin LabOptions options,
            @Mixin BenchOptions bench,
            @Option(names = "--kill", description = "Also kill the host, as a power loss does.")
                    boolean kill) {
        return measure(options, bench, kill ? BenchFailure.POWER_LOSS : BenchFailure.SILENT);
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Suspend the primary's processes while clients write.")
    int frozen(@Mixin LabOptions options, @Mixin BenchOptions bench) {
        return measure(options, bench, BenchFailure.FROZEN);
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Request a planned switchover while clients write.")
    int switchover(@Mixin LabOptions options, @Mixin BenchOptions bench) {
        return measure(options, bench, BenchFailure.SWITCHOVER);
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Cut off the primary's region while clients write (needs --regions).")
    int region(@Mixin LabOptions options, @Mixin BenchOptions bench) {
        options.requireRegions();
        return measure(options, bench, BenchFailure.REGION_LOST);
    }

    private static int measure(LabOptions options, BenchOptions bench, BenchFailure failure) {
        bench.check();
        options.requireServices();
        Labs.requireNone();
        try (Lab lab = options.startTrained(0, bench.dnsDown() ? LabBuilder::names : _ -> {})) {
            lab.publish();
            options.adopt(lab, "0s");
            bench.applySettings(lab);
            BenchSetup setup = bench.setup(lab, failure);
            setup.lines().forEach(Screen::show);
            Screen.show(BenchTable.header());
            List<DrillOutcome> outcomes = new ArrayList<>();
            List<Pgbench.Result> loads = new ArrayList<>();
            for (int i = 1; i <= bench.runs(); i++) {
                awaitCalm(lab);
                try (BusyLoad load = BusyLoad.start(lab)) {
                    outcomes.add(failAndRepair(lab, failure, bench.dnsDown()));
                    if (setup.busy()) {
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
            bench.json().write(() -> BenchJson.write(lab.plan(), setup, outcomes, loads));
            boolean good = outcomes.stream().allMatch(DrillOutcome::complete);
            if (!good) {
                Screen.say(
                        "at least one run failed; logs: "
                                + RunFolder.seenFromOutside(lab.run().logs()));
            }
            return good ? 0 : 1;
        }
    }

    /** Runs one failover, as {@code bench failover} measures it. */
    static DrillOutcome failOverFromHealth(Lab lab) {
        awaitCalm(lab);
        return failAndRepair(lab, BenchFailure.KILLED, false);
    }

    private static DrillOutcome failAndRepair(Lab lab, BenchFailure failure, boolean dnsDown) {
        AtomicLong injected = new AtomicLong();
        DrillOutcome outcome =
                drill(
                        lab,
                        (_, primary) -> {
                            injected.set(System.nanoTime());
                            failure.inject(lab, primary);
                        },
                        dnsDown);
        failure.repair(lab, outcome.oldPrimary());
        return outcome.sealedPrimary()
                .filter(primary -> outcome.moved() && Health.awaitStreams(lab, lab.node(primary)))
                .map(
                        _ ->
                                outcome.withAllStreaming(
                                        Duration.ofNanos(System.nanoTime() - injected.get())))
                .orElse(outcome);
    }

    private static void awaitCalm(Lab lab) {
        Health.await(lab);
        lab.settle(CALM);
    }

    private static DrillOutcome drill(Lab lab, FailoverDrill.Trigger trigger, boolean dnsDown) {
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
            return drill.run(FailoverDrill.Listener.NOBODY);
        } finally {
            if (dnsDown) {
                lab.dns().set(DnsServer.Mode.ANSWERING);
            }
        }
    }
}
