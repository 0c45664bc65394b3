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

    /** Returns the results of a unit on the current sources, oldest first. */
    List<Result> results(Unit unit) {
        try (Stream<Path> files = Files.list(current())) {
            return files.filter(file -> isResultOf(file, unit))
                    .map(ResultStore::read)
                    .filter(result -> result.tested().equals(fingerprint.relevantTo(unit)))
                    .sorted(Comparator.comparingLong(Result::startedMillis))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the results in " + directory, e);
        }
    }

    void add(Result result) {
        try {
            RunFolder.writeAtomically(
                    file(result.unit(), result.startedMillis(), ".json"),
                    JSON.writeValueAsString(result));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the file for the output of a unit's run. */
    Path log(String unit, long startedMillis) {
        return file(unit, startedMillis, ".log");
    }

    private Path file(String unit, long startedMillis, String suffix) {
        return current().resolve(prefix(unit) + startedMillis + suffix);
    }

    /** Returns the subdirectory for the current sources, and creates it if it is missing. */
    Path current() {
        try {
            return Files.createDirectories(directory.resolve(fingerprint.sources()));
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot write the test results to " + directory,
                    "Choose another directory with --results.",
                    e);
        }
    }

    private static boolean isResultOf(Path file, Unit unit) {
        String name = file.getFileName().toString();
        return name.startsWith(prefix(unit.name())) && name.endsWith(".json");
    }

    /** Returns the beginning of a unit's file names, which need no quotes in a shell. */
    private static String prefix(String unit) {
        return unit.replace('$', '-') + "_";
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
