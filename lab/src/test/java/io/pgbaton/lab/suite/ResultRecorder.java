package io.pgbaton.lab.suite;

import io.pgbaton.lab.host.LabFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Stores the result of each unit as soon as it ends, and prints one line about it. */
final class ResultRecorder implements Schedule.Recorder {

    private final ResultStore store;
    private final Supplier<Fingerprint> currentFiles;
    private final String servers;
    private final Durations durations;
    private final InstantSource clock;
    private final Consumer<String> out;
    private final List<Unit> recorded = new CopyOnWriteArrayList<>();

    ResultRecorder(
            ResultStore store,
            Supplier<Fingerprint> currentFiles,
            String servers,
            Durations durations,
            InstantSource clock,
            Consumer<String> out) {
        this.store = store;
        this.currentFiles = currentFiles;
        this.servers = servers;
        this.durations = durations;
        this.clock = clock;
        this.out = out;
    }

    /**
     * {@inheritDoc}
     *
     * @throws LabFailure if the sources have changed, so that it is unknown what was tested
     */
    @Override
    public void runAndRecord(Unit unit, UnitRunner runner) {
        long started = clock.millis();
        Path log = store.log(unit.name(), started);
        runner.ensureStarted(log);
        long ready = clock.millis();
        Outcome outcome = runner.run(unit, durations.timeout(unit), log);
        long seconds = Duration.ofMillis(clock.millis() - ready).toSeconds();
        Fingerprint tested = store.fingerprint().relevantTo(unit);
        if (!currentFiles.get().relevantTo(unit).equals(tested)) {
            throw new LabFailure(
                    "files of the checkout changed while " + unit.name() + " was running",
                    "Run the tests again. To keep editing meanwhile, run them in a second clone.");
        }
        store.add(new Result(unit.name(), tested, servers, started, seconds, outcome));
        recorded.add(unit);
        out.accept("%-32s %5d s  %s".formatted(unit.name(), seconds, counts(outcome)));
    }

    /** Returns whether this run has recorded a result of the unit. */
    boolean hasRun(Unit unit) {
        return recorded.contains(unit);
    }

    private static String counts(Outcome outcome) {
        return "passed: "
                + outcome.passed()
                + (outcome.failed().isEmpty() ? "" : ", FAILED: " + outcome.failed().size())
                + (outcome.skipped().isEmpty() ? "" : ", skipped: " + outcome.skipped().size());
    }
}
