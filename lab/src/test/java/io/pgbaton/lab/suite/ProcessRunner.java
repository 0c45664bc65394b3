package io.pgbaton.lab.suite;

import static java.util.stream.Collectors.joining;

import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.suite.Unit.JUnitClass;
import io.pgbaton.lab.suite.Unit.MavenTests;
import io.pgbaton.lab.suite.Unit.Script;
import java.io.File;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the units of one environment through {@code lab/scripts/test-units.sh}. */
final class ProcessRunner implements UnitRunner {

    private static final Duration START_OR_STOP = Duration.ofMinutes(60);
    private static final int LOG_LINES = 20;

    private final Path checkout;
    private final Environment environment;
    private final Processes processes;
    private @Nullable Path latestLog;
    private Optional<String> startFailure = Optional.empty();
    private @Nullable WorkerProcess worker;

    ProcessRunner(Path checkout, Environment environment, Processes processes) {
        this.checkout = checkout;
        this.environment = environment;
        this.processes = processes;
    }

    @Override
    public void ensureStarted(Path log) {
        requireNotInterrupted();
        if (latestLog == null) {
            startFailure = script(List.of("start"), START_OR_STOP, log);
        }
        latestLog = log;
    }

    @Override
    public Outcome run(Unit unit, Duration timeout, Path log) {
        Outcome outcome =
                startFailure
                        .map(why -> Outcome.failure(unit.name(), "its environment " + why))
                        .orElseGet(() -> perform(unit, timeout, log));
        requireNotInterrupted();
        return outcome;
    }

    @Override
    public void close() {
        closeWorker();
        if (latestLog != null && !processes.interrupted()) {
            script(List.of("stop"), START_OR_STOP, latestLog)
                    .ifPresent(why -> System.err.println("pgbaton: the cleanup " + why));
        }
    }

    private void closeWorker() {
        if (worker != null) {
            worker.close();
        }
    }

    private Outcome perform(Unit unit, Duration timeout, Path log) {
        return switch (unit.action()) {
            case Script(List<String> arguments) ->
                    function(unit, arguments, timeout, log).orElse(Outcome.PASSED);
            case MavenTests(String function) -> {
                SurefireReports reports = new SurefireReports(checkout);
                reports.delete();
                Optional<Outcome> failure = function(unit, List.of(function), timeout, log);
                Outcome tests = reports.read();
                yield tests.failed().isEmpty() ? failure.map(tests::plus).orElse(tests) : tests;
            }
            case JUnitClass test -> {
                if (worker == null || !worker.canRun(test)) {
                    closeWorker();
                    worker = new WorkerProcess(processes.start(builder(List.of("run", "worker"))));
                }
                yield worker.run(unit.name(), test, timeout, log);
            }
        };
    }

    private Optional<Outcome> function(
            Unit unit, List<String> arguments, Duration timeout, Path log) {
        List<String> command = new ArrayList<>(List.of("run"));
        command.addAll(arguments);
        return script(command, timeout, log).map(why -> Outcome.failure(unit.name(), why));
    }

    /** Runs the script, and returns how it failed, with the end of its output. */
    private Optional<String> script(List<String> arguments, Duration timeout, Path log) {
        Process process =
                processes.start(
                        builder(arguments)
                                .redirectInput(new File("/dev/null"))
                                .redirectOutput(Redirect.appendTo(log.toFile())));
        if (!Processes.awaitExit(process, timeout)) {
            return Optional.of("timed out after " + timeout.toMinutes() + " minutes" + tail(log));
        }
        return process.exitValue() == 0
                ? Optional.empty()
                : Optional.of("exited with status " + process.exitValue() + tail(log));
    }

    /** Each script has its own session, so that Ctrl-C reaches only this JVM. */
    private ProcessBuilder builder(List<String> arguments) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "setsid",
                                "--wait",
                                checkout.resolve("lab/scripts/test-units.sh").toString(),
                                checkout.toString(),
                                environment.scriptName()));
        command.addAll(arguments);
        return new ProcessBuilder(command).redirectErrorStream(true);
    }

    private void requireNotInterrupted() {
        if (processes.interrupted()) {
            throw new LabFailure(
                    "the tests were interrupted", "To continue, repeat the command with --resume.");
        }
    }

    private static String tail(Path log) {
        List<String> lines = TextFiles.read(log).lines().toList();
        return lines.stream()
                .skip(Math.max(0, lines.size() - LOG_LINES))
                .collect(joining("\n", ":\n", ""));
    }
}
