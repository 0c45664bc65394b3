package io.pgbaton.lab.suite;

import static java.util.stream.Collectors.joining;

import io.pgbaton.lab.host.RunFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How long the units took when they were last measured.
 *
 * @param seconds the elapsed seconds, by the name of the unit
 */
record Durations(Map<String, Long> seconds) {

    static final String FILE = "lab/test-durations.txt";

    private static final String HEADER =
            """
            # The elapsed seconds of each test in its last measurement on two cores. They determine the shards, the timeouts, and what fits into a time limit.
            # To update them after a run: ./pgbaton test all --report --save-durations
            """;

    private static final Duration SHORTEST_TIMEOUT = Duration.ofMinutes(20);
    private static final Duration UNMEASURED_TIMEOUT = Duration.ofHours(2);

    static Durations of(Path checkout) {
        Map<String, Long> seconds = new TreeMap<>();
        for (String row : TextFiles.rows(TextFiles.read(checkout.resolve(FILE)))) {
            String[] columns = row.strip().split("\\s+", -1);
            seconds.put(columns[0], Long.parseLong(columns[1]));
        }
        return new Durations(seconds);
    }

    Duration expected(Unit unit) {
        Long measured = seconds.get(unit.name());
        return measured == null
                ? unit.environment().unmeasuredUnit()
                : Duration.ofSeconds(measured);
    }

    /** Returns the expected duration of these units, including the start of their environments. */
    Duration length(List<Unit> units) {
        Duration startups =
                units.stream()
                        .map(Unit::environment)
                        .distinct()
                        .map(Environment::startup)
                        .reduce(Duration.ZERO, Duration::plus);
        return units.stream().map(this::expected).reduce(startups, Duration::plus);
    }

    /** Returns the time after which a unit is taken to hang, also on a much slower machine. */
    Duration timeout(Unit unit) {
        return seconds.containsKey(unit.name())
                ? Stream.of(SHORTEST_TIMEOUT, expected(unit).multipliedBy(4))
                        .max(Comparator.naturalOrder())
                        .orElseThrow()
                : UNMEASURED_TIMEOUT;
    }

    /** Rewrites the file with new measurements, and without the units that no longer exist. */
    void save(Path checkout, Catalog catalog, Map<String, Long> measured) {
        Map<String, Long> merged = new TreeMap<>(seconds);
        merged.putAll(measured);
        merged.keySet().retainAll(catalog.units().stream().map(Unit::name).toList());
        RunFolder.writeAtomically(
                checkout.resolve(FILE),
                merged.entrySet().stream()
                        .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
                        .collect(joining("", HEADER, "")));
    }
}
