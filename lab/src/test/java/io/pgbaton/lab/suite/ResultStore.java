package io.pgbaton.lab.suite;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps the results and logs of units in one subdirectory for each state of the sources. Each run
 * of a unit has its own files, so the directories of several shards can be copied into one.
 */
record ResultStore(Path directory, Fingerprint fingerprint) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Opens the results for the current files of a checkout. */
    static ResultStore open(Path directory, Path checkout) {
        ResultStore store = new ResultStore(directory, Fingerprint.of(checkout));
        try {
            Files.createDirectories(store.current());
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot write the test results to " + directory,
                    "Choose another directory with --results.",
                    e);
        }
        return store;
    }

    /** Returns the results of a unit for the current sources, oldest first. */
    List<Result> results(Unit unit) {
        String manual = fingerprint.relevantTo(unit).manual();
        return list(current()).stream()
                .filter(file -> isResultOf(file, unit))
                .map(ResultStore::read)
                .filter(result -> result.tested().manual().equals(manual))
                .sorted(Comparator.comparingLong(Result::startedMillis))
                .toList();
    }

    void add(Result result) {
        Path file = file(result.unit(), result.startedMillis(), ".json");
        try {
            RunFolder.writeAtomically(file, JSON.writeValueAsString(result));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the file for the output of a new run of a unit. */
    Path log(String unit, long startedMillis) {
        return file(unit, startedMillis, ".log");
    }

    Path log(Result result) {
        return log(result.unit(), result.startedMillis());
    }

    /** Returns the subdirectory for the current sources. */
    Path current() {
        return directory.resolve(fingerprint.sources());
    }

    private Path file(String unit, long startedMillis, String suffix) {
        return current().resolve(prefix(unit) + startedMillis + suffix);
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

    private static Result read(Path file) {
        try {
            return JSON.readValue(file.toFile(), Result.class);
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot read the test result " + file, "Delete it, and run the test again.", e);
        }
    }
}
