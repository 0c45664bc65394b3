package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabBuilder;
import io.pgbaton.lab.Labs;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.lab.drill.FullLoad;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.load.Pgbench;
import io.pgbaton.lab.server.DnsServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
            if (bench.pgbench()) {
                Screen.say("changing to PostgreSQL's default WAL settings, loading pgbench's data");
                FullLoad.prepare(lab);
            }
            options.adopt(lab, "0s");
            bench.applySettings(lab);
            BenchSetup setup = bench.setup(lab, failure);
            setup.lines().forEach(Screen::show);
            Screen.show(BenchTable.header());
            List<DrillOutcome> outcomes = new ArrayList<>();
            List<Pgbench.Result> loads = new ArrayList<>();
            for (int i = 1; i <= bench.runs(); i++) {
                awaitCalm(lab);
                DrillOutcome outcome;
                if (bench.pgbench()) {
                    try (Pgbench pgbench = FullLoad.start(lab)) {
                        outcome = drill(lab, failure, bench.dnsDown());
                        loads.add(pgbench.result());
                    }
                } else {
                    outcome = drill(lab, failure, bench.dnsDown());
                }
                outcomes.add(outcome);
                Screen.show(BenchTable.line(i, outcome));
                failure.repair(lab, outcome);
            }
            BenchTable.summary(outcomes).forEach(Screen::show);
            BenchTable.pgbench(loads).forEach(Screen::show);
            bench.json().write(() -> BenchJson.write(lab.plan(), setup, outcomes, loads));
            boolean good = outcomes.stream().allMatch(o -> o.good() && o.moved());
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
        DrillOutcome outcome = drill(lab, BenchFailure.KILLED, false);
        BenchFailure.KILLED.repair(lab, outcome);
        return outcome;
    }

    private static void awaitCalm(Lab lab) {
        Health.await(lab);
        lab.settle(CALM);
    }

    private static DrillOutcome drill(Lab lab, BenchFailure failure, boolean dnsDown) {
        try (FailoverDrill drill =
                FailoverDrill.measuring(lab, CONNECTIONS, PER_SECOND, failure::inject)) {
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
