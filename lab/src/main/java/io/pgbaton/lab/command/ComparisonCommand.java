package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.Labs;
import io.pgbaton.lab.cluster.LabMigration;
import io.pgbaton.lab.drill.BusyLoad;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code bench patroni} command, which measures Patroni and pgbaton on the same servers. */
@Command(
        name = "patroni",
        mixinStandardHelpOptions = true,
        description = {
            "Measure switchovers and killed primaries under Patroni, migrate the cluster",
            "to pgbaton, and measure them again."
        })
final class ComparisonCommand implements Callable<Integer> {

    private static final String ROW = "%-12s%-10s%24s%24s%20s%14s";

    @Mixin private final LabOptions options = new LabOptions();

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of measurements of each kind (default: ${DEFAULT-VALUE}).")
    private int runs;

    private final List<String> table = new ArrayList<>();

    @Override
    public Integer call() {
        BenchOptions.requireRuns(runs);
        options.requireWhole("bench patroni");
        if (options.tls() || options.nodes() != 3) {
            throw new LabFailure(
                    "bench patroni needs three nodes without TLS", "Omit --nodes and --tls.");
        }
        Labs.requireNone();
        try (Lab lab = options.startTrained(0, builder -> builder.with(LabPlan.Extra.PATRONI))) {
            lab.publish();
            options.adopt(lab);
            boolean succeeded = measure(lab, BenchedManager.PATRONI);
            if (succeeded) {
                migrate(lab);
                succeeded = measure(lab, BenchedManager.PGBATON);
            }
            Screen.print("results: minimum / median / maximum, and the totals of all runs");
            Screen.show(
                    ROW.formatted(
                            "failure",
                            "manager",
                            BenchFigures.WRITE_GAP.key(),
                            BenchFigures.ALL_STREAMING.key(),
                            BenchFigures.FAILED.key(),
                            BenchFigures.LOST.key()));
            table.stream().sorted().forEach(Screen::show);
            if (!succeeded) {
                Screen.print("a run failed; logs: " + RunFolder.seenFromOutside(lab.run().logs()));
            }
            return succeeded ? 0 : 1;
        }
    }

    private void migrate(Lab lab) {
        BenchedManager.PATRONI.awaitHealth(lab);
        Screen.print("pgbaton migrate from-patroni");
        new LabMigration(lab).fromPatroni();
        BenchedManager.PGBATON.awaitHealth(lab);
        if (options.busy()) {
            Screen.print("loading pgbench's tables again, so that both series begin alike");
            BusyLoad.prepare(lab);
        }
    }

    /** Runs both series under one manager, and returns whether all their runs were complete. */
    private boolean measure(Lab lab, BenchedManager manager) {
        for (BenchFailure failure : List.of(BenchFailure.SWITCHOVER, BenchFailure.KILLED)) {
            Screen.print("under %s: %s".formatted(manager.label(), failure.key()));
            BenchSeries.Result result = new BenchSeries(lab, manager, failure, false).run(runs);
            table.add(
                    ROW.formatted(
                            failure.key(),
                            manager.label(),
                            spread(BenchFigures.WRITE_GAP, result.outcomes()),
                            spread(BenchFigures.ALL_STREAMING, result.outcomes()),
                            total(BenchFigures.FAILED, result.outcomes()),
                            total(BenchFigures.LOST, result.outcomes())));
            if (!result.complete()) {
                return false;
            }
        }
        return true;
    }

    private static String spread(BenchFigures figure, List<DrillOutcome> outcomes) {
        return figure.over(outcomes)
                .filter(_ -> isKnown(figure, outcomes))
                .map(found ->
                        "%.0f / %.0f / %.0f".formatted(found.min(), found.median(), found.max()))
                .orElse("unknown");
    }

    private static String total(BenchFigures figure, List<DrillOutcome> outcomes) {
        return isKnown(figure, outcomes)
                ? "%.0f"
                        .formatted(
                                outcomes.stream()
                                        .mapToDouble(run -> figure.of(run).orElseThrow())
                                        .sum())
                : "unknown";
    }

    private static boolean isKnown(BenchFigures figure, List<DrillOutcome> outcomes) {
        return outcomes.stream().allMatch(run -> figure.of(run).isPresent());
    }
}
