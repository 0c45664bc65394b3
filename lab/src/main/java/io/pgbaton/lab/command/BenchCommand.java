package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabBuilder;
import io.pgbaton.lab.Labs;
import io.pgbaton.lab.host.RunFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code bench} command, which repeats a failover or switchover and measures it. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        description =
                "Measure the downtime of failovers and switchovers, and pgbaton's resource usage.",
        subcommands = {RestCommand.class, ComparisonCommand.class, RestoreBenchCommand.class})
public final class BenchCommand {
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
            options.adopt(lab);
            bench.applySettings(lab);
            BenchSetup setup = bench.setup(lab, failure);
            setup.lines().forEach(Screen::show);
            BenchSeries.Result result =
                    new BenchSeries(lab, BenchedManager.PGBATON, failure, bench.dnsDown())
                            .run(bench.runs());
            bench.json()
                    .write(() ->
                            BenchJson.write(lab.plan(), setup, result.outcomes(), result.loads()));
            boolean succeeded = result.complete();
            if (!succeeded) {
                Screen.print(
                        "at least one run failed; logs: "
                                + RunFolder.seenFromOutside(lab.run().logs()));
            }
            return succeeded ? 0 : 1;
        }
    }
}
