package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.Labs;
import io.pgbaton.lab.drill.RestoreComparison;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code bench restore} command, which compares the recovery time with that of plain
 * pgBackRest.
 */
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        description = {
            "Restore the busy lab's database and 2 GB of WAL, with pgbaton and with plain",
            "pgBackRest."
        })
final class RestoreBenchCommand implements Callable<Integer> {

    private static final long WAL_BYTES = 2L << 30;
    private static final String PGBATON = "pgbaton restore --to";

    @Option(
            names = "--runs",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of measurements of each kind (default: ${DEFAULT-VALUE}).")
    private int runs;

    private final Map<String, List<Duration>> results = new TreeMap<>();

    @Override
    public Integer call() {
        BenchOptions.requireRuns(runs);
        Labs.requireNone();
        LabOptions options = LabOptions.busyLab();
        try (Lab lab = options.startWithoutTraining()) {
            lab.publish();
            options.adopt(lab);
            Screen.print("taking a backup, and running pgbench until it has written 2 GB of WAL");
            RestoreComparison comparison = RestoreComparison.prepare(lab, WAL_BYTES);
            int cpus = Runtime.getRuntime().availableProcessors();
            for (int run = 0; run < runs; run++) {
                record(PGBATON, comparison.withPgbaton());
                for (int processes : List.of(cpus, 2 * cpus)) {
                    record(
                            "pgBackRest, process-max=" + processes,
                            comparison.withPgBackRest(processes));
                }
            }
        }
        Screen.print("medians");
        results.keySet()
                .forEach(method -> Screen.show("%-32s%6.1f s".formatted(method, median(method))));
        double best =
                results.keySet().stream()
                        .filter(method -> !method.equals(PGBATON))
                        .mapToDouble(this::median)
                        .min()
                        .orElseThrow();
        Screen.show(
                "pgbaton takes %.2f times as long as pgBackRest at its best (target: 1.2)"
                        .formatted(median(PGBATON) / best));
        return 0;
    }

    private void record(String method, Duration took) {
        Screen.print("%s: %.1f s".formatted(method, took.toMillis() / 1000.0));
        results.computeIfAbsent(method, _ -> new ArrayList<>()).add(took);
    }

    private double median(String method) {
        List<Duration> sorted = results.getOrDefault(method, List.of()).stream().sorted().toList();
        return sorted.get((sorted.size() - 1) / 2).plus(sorted.get(sorted.size() / 2)).toMillis()
                / 2000.0;
    }
}
