package io.pgbaton.lab.command;

import io.pgbaton.lab.drill.DrillOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The measurements of a benchmark run, with the names used in the table and the JSON file. */
enum BenchFigures {
    DETECT("detectMs", outcome -> outcome.figures().detect()),
    REVOKE("revokeMs", outcome -> outcome.figures().revoke()),
    PROMOTE("promoteMs", outcome -> outcome.figures().promote()),
    SEAL("sealMs", outcome -> outcome.figures().seal()),
    POOLS("poolsMs", outcome -> outcome.figures().pools()),
    WRITE_GAP("writeGapMs", outcome -> Optional.of(millis(outcome.load().writeGap()))),
    ALL_STREAMING("allStreamingMs", outcome -> outcome.allStreaming().map(BenchFigures::millis)),
    FAILED("failedStatements", outcome -> Optional.of((double) outcome.load().failedStatements())),
    LOST("lostWrites", outcome -> outcome.lost().map(Long::doubleValue));

    private final String key;
    private final Function<DrillOutcome, Optional<Double>> figure;

    BenchFigures(String key, Function<DrillOutcome, Optional<Double>> figure) {
        this.key = key;
        this.figure = figure;
    }

    /** Returns the name used in the table and the JSON file. */
    String key() {
        return key;
    }

    Optional<Double> of(DrillOutcome outcome) {
        return figure.apply(outcome);
    }

    /**
     * Returns the minimum, median and maximum over all runs, or empty if no run has this
     * measurement.
     */
    Optional<Spread> over(List<DrillOutcome> outcomes) {
        List<Double> values =
                outcomes.stream().map(this::of).flatMap(Optional::stream).sorted().toList();
        if (values.isEmpty()) {
            return Optional.empty();
        }
        int half = values.size() / 2;
        double median =
                values.size() % 2 == 1
                        ? values.get(half)
                        : (values.get(half - 1) + values.get(half)) / 2;
        return Optional.of(new Spread(values.getFirst(), median, values.getLast()));
    }

    /** The minimum, median and maximum of a measurement. */
    record Spread(double min, double median, double max) {}

    private static double millis(Duration duration) {
        return duration.toNanos() / 1_000_000.0;
    }
}
