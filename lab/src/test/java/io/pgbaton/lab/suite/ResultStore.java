package io.pgbaton.lab.suite;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the results and logs of units in one subdirectory for each state of the sources. Each run
 * of a unit has its own files, so the directories of several shards can be copied into one.
 *
 * @param otherStates the other subdirectories whose results count, each with the units for which
 *     they do
 */
record ResultStore(
        Path directory, Fingerprint fingerprint, Map<Path, Predicate<Unit>> otherStates) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The file in each subdirectory that has the {@link FileHashes} of its sources. */
    private static final String SOURCES = "sources.json";

    /** Opens the results for the current files of a checkout. */
    static ResultStore open(Path directory, Path checkout) {
        FileHashes sources = FileHashes.ofSources(checkout);
        Fingerprint fingerprint =
                new Fingerprint(sources.combined(), FileHashes.ofManual(checkout).combined());
        ResultStore store = new ResultStore(directory, fingerprint, Map.of());
        try {
            write(Files.createDirectories(store.current()).resolve(SOURCES), sources);
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot write the test results to " + directory,
                    "Choose another directory with --results.",
                    e);
        }
        return store;
    }

    /**
     * Returns a store in which a unit's results on other sources count too, unless the difference
     * to the current sources affects that unit.
     *
     * @param affectedBy returns the units that a change of these paths affects
     */
    ResultStore includingUnaffected(Function<List<String>, List<Unit>> affectedBy) {
        FileHashes sources = read(current().resolve(SOURCES), FileHashes.class);
        Map<Path, Predicate<Unit>> states = new HashMap<>();
        for (Path state : list(directory)) {
            if (!state.equals(current()) && Files.exists(state.resolve(SOURCES))) {
                FileHashes earlier = read(state.resolve(SOURCES), FileHashes.class);
                List<Unit> affected = affectedBy.apply(sources.changedSince(earlier));
                states.put(state, unit -> !affected.contains(unit));
            }
        }
        return new ResultStore(directory, fingerprint, states);
    }

    /** Returns the results of a unit that count for the current sources, oldest first. */
    List<Result> results(Unit unit) {
        String manual = fingerprint.relevantTo(unit).manual();
        Stream<Path> others =
                otherStates.entrySet().stream()
                        .filter(state -> state.getValue().test(unit))
                        .map(Map.Entry::getKey);
        return Stream.concat(Stream.of(current()), others)
                .flatMap(state -> list(state).stream())
                .filter(file -> isResultOf(file, unit))
                .map(file -> read(file, Result.class))
                .filter(result -> result.tested().manual().equals(manual))
                .sorted(Comparator.comparingLong(Result::startedMillis))
                .toList();
    }

    void add(Result result) {
        write(file(result.tested(), result.unit(), result.startedMillis(), ".json"), result);
    }

    /** Returns the file for the output of a new run of a unit. */
    Path log(String unit, long startedMillis) {
        return file(fingerprint, unit, startedMillis, ".log");
    }

    Path log(Result result) {
        return file(result.tested(), result.unit(), result.startedMillis(), ".log");
    }

    /** Returns the subdirectory for the current sources. */
    Path current() {
        return directory.resolve(fingerprint.sources());
    }

    private Path file(Fingerprint tested, String unit, long startedMillis, String suffix) {
        return directory.resolve(tested.sources()).resolve(prefix(unit) + startedMillis + suffix);
    }

    private static boolean isResultOf(Path file, Unit unit) {
        String name = file.getFileName().toString();
        return name.startsWith(prefix(unit.name())) && name.endsWith(".json");
    }

    /** Returns the beginning of a unit's file names, which need no quotes in a shell. */
    private static String prefix(String unit) {
        return unit.replace('$', '-') + "_";
    }

    private static List<Path> list(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the results in " + directory, e);
        }
    }

    private static <T> T read(Path file, Class<T> type) {
        try {
            return JSON.readValue(file.toFile(), type);
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot read the test result " + file, "Delete it, and run the test again.", e);
        }
    }

    private static void write(Path file, Object value) {
        try {
            RunFolder.writeAtomically(file, JSON.writeValueAsString(value));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
