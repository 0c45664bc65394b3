package io.pgbaton.lab.suite;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.suite.Outcome.Problem;
import io.pgbaton.lab.suite.Unit.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Runs a suite in the checkout that is the working directory. {@code lab/scripts/test.sh} checks
 * the user's arguments before the build, and passes them in the form below.
 */
@Command(name = "test")
public final class SuiteCommand implements Callable<Integer> {

    private enum Suite {
        CORE,
        STANDARD,
        ALL,
        SUBJECT,
        KUBERNETES,
        NATIVE,
        ONLY
    }

    /**
     * The classes whose short tests run with the native executables. They need no more programs
     * than the core tests.
     */
    private static final List<String> NATIVE_TESTS =
            List.of(
                    "FailoverIT",
                    "LastVoterIT",
                    "OrderedFailoverIT",
                    "QuorumLossIT",
                    "RejoinIT",
                    "RollingRestartIT",
                    "SwitchoverIT",
                    "WrongAddressIT");

    private final Path checkout = Path.of("").toAbsolutePath();

    @Parameters(index = "0")
    private Suite suite = Suite.CORE;

    /** The names of units, or for {@link Suite#SUBJECT} those of subjects. */
    @Parameters(index = "1..*")
    private List<String> operands = new ArrayList<>();

    @Option(names = "--results", required = true)
    private Path results = Path.of("");

    @Option(names = "--servers")
    private String servers = "";

    @Option(names = "--shard")
    private int shard = 1;

    @Option(names = "--shards")
    private int shards = 1;

    @Option(names = "--deadline")
    private long deadlineSeconds = Instant.MAX.getEpochSecond();

    @Option(names = "--unprivileged")
    private boolean unprivileged;

    @Option(names = "--resume")
    private boolean resume;

    @Option(names = "--list")
    private boolean list;

    @Option(names = "--report")
    private boolean report;

    @Option(names = "--save-durations")
    private boolean saveDurations;

    public static void main(String[] arguments) {
        System.exit(
                new CommandLine(new SuiteCommand())
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .setExpandAtFiles(false)
                        .setExecutionExceptionHandler((error, _, _) -> printError(error))
                        .execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Catalog catalog = Catalog.discover(checkout);
        Durations durations = Durations.of(checkout);
        if (list && suite == Suite.SUBJECT && operands.isEmpty()) {
            listSubjects(catalog, durations);
            return 0;
        }
        List<Unit> units = new Shards(select(catalog), durations).split(shards).get(shard - 1);
        if (list) {
            units.forEach(unit -> print(unit, durations.expected(unit)));
            print(
                    "these tests take about "
                            + durations.length(units).toMinutes()
                            + " minutes in sequence");
            return 0;
        }
        ResultStore store = ResultStore.open(results, checkout);
        List<History> histories =
                report
                        ? units.stream().map(u -> history(u, store.results(u))).toList()
                        : run(units, store, durations);
        if (saveDurations) {
            durations.save(
                    checkout,
                    catalog,
                    histories.stream()
                            .filter(History::hasPassed)
                            .map(history -> history.results().getLast())
                            .collect(toMap(Result::unit, Result::seconds)));
        }
        if (unprivileged) {
            print(
                    catalog.upTo(Tier.CORE).stream()
                            .map(Unit::name)
                            .filter(name -> !ScriptUnits.UNPRIVILEGED.contains(name))
                            .collect(joining(" ", "left out for lack of privileges: ", "")));
        }
        Report summary = new Report(histories, store);
        summary.print(System.out::println);
        return summary.exitStatus();
    }

    private List<Unit> select(Catalog catalog) {
        return switch (suite) {
            case CORE ->
                    unprivileged
                            ? catalog.named(List.copyOf(ScriptUnits.UNPRIVILEGED))
                            : catalog.upTo(Tier.CORE);
            case STANDARD -> catalog.upTo(Tier.STANDARD);
            case ALL -> catalog.upTo(Tier.LONG);
            case KUBERNETES ->
                    catalog.matching(unit ->
                            unit.environment().onKubernetes()
                                    && unit.environment() != Environment.CHART_UPGRADE);
            case NATIVE ->
                    catalog.named(NATIVE_TESTS).stream()
                            .filter(unit -> unit.tier() != Tier.LONG)
                            .toList();
            case ONLY -> catalog.named(operands);
            case SUBJECT -> catalog.ofSubjects(operands);
        };
    }

    private void listSubjects(Catalog catalog, Durations durations) {
        Subjects.of(checkout)
                .descriptions()
                .forEach((subject, description) -> {
                    long seconds =
                            durations.length(catalog.ofSubjects(List.of(subject))).toSeconds();
                    System.out.printf(
                            "%-22s %3d min  %s%n", subject, Math.ceilDiv(seconds, 60), description);
                });
    }

    /** Runs the units that are due. Earlier results count only with {@code --resume}. */
    private List<History> run(List<Unit> units, ResultStore store, Durations durations)
            throws IOException, InterruptedException {
        List<Unit> due =
                units.stream().filter(u -> !resume || !localHistory(u, store).hasPassed()).toList();
        if (due.size() < units.size()) {
            print((units.size() - due.size()) + " tests have already passed on these sources");
        }
        if (!unprivileged && suite != Suite.NATIVE) {
            install(due);
        }
        print("running %d tests; logs: %s".formatted(due.size(), store.current()));
        Processes processes = new Processes();
        processes.endAllOnExit();
        InstantSource clock = InstantSource.system();
        ResultRecorder recorder =
                new ResultRecorder(
                        store,
                        () -> Fingerprint.of(checkout),
                        servers,
                        durations,
                        clock,
                        System.out::println);
        new Schedule(
                        environment -> new ProcessRunner(checkout, environment, processes),
                        recorder,
                        durations,
                        clock,
                        Instant.ofEpochSecond(deadlineSeconds))
                .run(due);
        return units.stream()
                .map(unit ->
                        resume || recorder.hasRun(unit)
                                ? localHistory(unit, store)
                                : history(unit, List.of()))
                .toList();
    }

    /** Installs what the units need, because nothing may be installed while a lab is running. */
    private void install(List<Unit> units) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("lab/scripts/test-install.sh", checkout.toString()));
        units.stream()
                .filter(unit -> unit.tier() != Tier.CORE)
                .flatMap(unit ->
                        Stream.concat(
                                Stream.of(unit.environment().scriptName()),
                                unit.subject().stream()))
                .distinct()
                .forEach(command::add);
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new LabFailure(
                    "the programs that the tests need could not be installed",
                    "See the error above.");
        }
    }

    /** Returns the results of a unit with the servers that are installed here. */
    private History localHistory(Unit unit, ResultStore store) {
        return history(
                unit,
                store.results(unit).stream().filter(r -> r.servers().equals(servers)).toList());
    }

    /** Only the core suite accepts any skipped test, because it also runs without the toolbox. */
    private History history(Unit unit, List<Result> found) {
        Predicate<Problem> mayBeSkipped =
                suite == Suite.CORE ? _ -> true : AllowedSkips.of(checkout);
        return new History(unit, found, mayBeSkipped);
    }

    private static void print(Unit unit, Duration expected) {
        System.out.printf("%-32s %5d s%n", unit.name(), expected.toSeconds());
    }

    private static void print(String text) {
        System.err.println("pgbaton: " + text);
    }

    private static int printError(Exception error) throws Exception {
        Throwable cause = error instanceof CompletionException ? error.getCause() : error;
        if (!(cause instanceof LabFailure failure)) {
            throw error;
        }
        print(failure.what());
        System.err.println("         " + failure.advice());
        return Report.FAILED;
    }
}
