package io.pgbaton.lab.command;

import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.load.Pgbench;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats a benchmark's results as a table: one line for each run, then the minimum, median and
 * maximum.
 */
final class BenchTable {

    private BenchTable() {}

    static String header() {
        return "%-7s".formatted("run")
                + Stream.of(BenchFigures.values())
                        .map(figure -> "%17s".formatted(figure.key()))
                        .collect(Collectors.joining())
                + "  result";
    }

    static String line(int run, DrillOutcome outcome) {
        return row(Integer.toString(run), figure -> figure.of(outcome))
                + (outcome.complete() ? "  ok" : "  FAILED");
    }

    static List<String> summary(List<DrillOutcome> outcomes) {
        List<String> lines = new ArrayList<>();
        lines.add(row("min", f -> f.over(outcomes).map(BenchFigures.Spread::min)));
        lines.add(row("median", f -> f.over(outcomes).map(BenchFigures.Spread::median)));
        lines.add(row("max", f -> f.over(outcomes).map(BenchFigures.Spread::max)));
        return lines;
    }

    /** Returns one line for each run of pgbench. */
    static List<String> pgbench(List<Pgbench.Result> loads) {
        List<String> lines = new ArrayList<>();
        for (Pgbench.Result load : loads) {
            lines.add(
                    "pgbench in run %d: %d transactions per second, %d clients aborted"
                            .formatted(lines.size() + 1, load.tps(), load.abortedClients()));
        }
        return lines;
    }

    private static String row(String name, Function<BenchFigures, Optional<Double>> value) {
        return "%-7s".formatted(name)
                + Stream.of(BenchFigures.values())
                        .map(figure -> "%17s".formatted(text(value.apply(figure))))
                        .collect(Collectors.joining());
    }

    private static String text(Optional<Double> value) {
        return value.map("%.0f"::formatted).orElse("-");
    }
}
