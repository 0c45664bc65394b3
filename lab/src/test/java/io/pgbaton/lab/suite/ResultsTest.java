package io.pgbaton.lab.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.lab.suite.History.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records results for the files of a small checkout, and reads them as a later run would. */
class ResultsTest {

    private static final Unit UNIT = Units.in(Environment.LAB, "SomeIT");
    private static final AllowedSkips SKIPS = AllowedSkips.parse("SomeIT#optional  a reason");

    private @TempDir Path checkout;
    private @TempDir Path results;
    private long millis;

    @BeforeEach
    void writeCheckout() {
        write(".gitignore", "target/\n*.iml\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pom.xml", "lab/scripts/test.sh", "cli/src/test/java/NewTest.java"})
    void shouldForgetAPassWhenASourceChanges(String path) {
        // Given
        record(UNIT, Outcome.PASSED);

        // When
        write(path, "new");

        // Then
        assertThat(history(UNIT).status()).isEqualTo(Status.NOT_RUN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/a.png", "cli/target/a", "a.iml", Durations.FILE})
    void shouldKeepAPassWhenAnotherFileChanges(String path) {
        // Given
        record(UNIT, Outcome.PASSED);

        // When
        write(path, "new");

        // Then
        assertThat(history(UNIT).status()).isEqualTo(Status.PASSED);
    }

    @Test
    void shouldForgetAPassOfATestOfTheManualWhenTheManualChanges() {
        // Given
        Unit unit =
                new Unit("a", UNIT.tier(), UNIT.subject(), UNIT.environment(), UNIT.action(), true);
        record(unit, Outcome.PASSED);

        // When
        write("docs/page.md", "new");

        // Then
        assertThat(history(unit).status()).isEqualTo(Status.NOT_RUN);
    }

    @Test
    void shouldRecordNothingIfASourceChangesDuringTheTest() {
        // Given
        ResultStore before = store();

        // When
        assertThatThrownBy(() ->
                        record(
                                UNIT,
                                () -> {
                                    write("pom.xml", "new");
                                    return Outcome.PASSED;
                                }))
                .hasMessageContaining("changed while SomeIT was running");

        // Then
        assertThat(before.results(UNIT)).isEmpty();
        assertThat(store().results(UNIT)).isEmpty();
    }

    @Test
    void shouldNotCountTheStartOfTheEnvironmentInTheDuration() {
        // When
        record(
                UNIT,
                () -> {
                    millis += 5_000;
                    return Outcome.PASSED;
                });

        // Then
        assertThat(store().results(UNIT)).extracting(Result::seconds).containsExactly(5L);
    }

    @Test
    void shouldReportAPassAfterAFailureAsFlaky() {
        // When
        record(UNIT, Outcome.failure("SomeIT#test", "a race"));
        record(UNIT, Outcome.PASSED);

        // Then
        assertThat(report(UNIT).exitStatus()).isZero();
        assertThat(printed(UNIT)).contains("FLAKY: SomeIT", "SomeIT_1.log", "1 passed, 0 failed");
    }

    @Test
    void shouldFailAfterAFailureThatFollowsAPass() {
        // When
        record(UNIT, Outcome.PASSED);
        record(UNIT, Outcome.failure("SomeIT#test", "a race"));

        // Then
        assertThat(report(UNIT).exitStatus()).isEqualTo(Report.FAILED);
        assertThat(printed(UNIT)).contains("FAILED: SomeIT", "a race", "0 passed, 1 failed");
    }

    @Test
    void shouldPrintWhatFollowsTheStackTraceOfAFailure() {
        // Given
        String trace =
                "java.lang.AssertionError: too late\n"
                        + "\tat io.pgbaton.lab.SomeIT.test(SomeIT.java:7)\n"
                        + "\tat java.base/java.lang.Thread.run(Thread.java:1474)\n".repeat(100)
                        + "\tSuppressed: the lab's status\n  at least one standby is down";

        // When
        record(UNIT, Outcome.failure("SomeIT#test", trace));

        // Then
        assertThat(printed(UNIT))
                .contains("too late", "SomeIT.java:7", "at least one standby is down")
                .doesNotContain("Thread.java");
    }

    @Test
    void shouldAcceptOnlyTheSkipsOfTheAllowlist() {
        // When
        record(UNIT, Outcome.skip("SomeIT#optional", "a").plus(Outcome.skip("SomeIT#other", "b")));

        // Then
        assertThat(report(UNIT).exitStatus()).isEqualTo(Report.FAILED);
        assertThat(printed(UNIT)).contains("skipped: SomeIT#optional", "1 failed, 1 skipped");
    }

    @Test
    void shouldRefuseAnAllowedSkipWithoutAReason() {
        assertThatThrownBy(() -> AllowedSkips.parse("SomeIT\n"))
                .hasMessageContaining("SomeIT has no reason");
    }

    @Test
    void shouldFailIfAUnitRanNoTest() {
        // When
        record(UNIT, Outcome.EMPTY);

        // Then
        assertThat(report(UNIT).exitStatus()).isEqualTo(Report.FAILED);
    }

    @Test
    void shouldBeIncompleteUntilEveryUnitHasRun() {
        // Given
        Unit other = Units.in(Environment.LAB, "SomeIT+long");

        // When
        record(UNIT, Outcome.PASSED);

        // Then
        assertThat(report(UNIT, other).exitStatus()).isEqualTo(Report.INCOMPLETE);
        assertThat(printed(UNIT, other)).contains("NOT RUN: SomeIT+long");
    }

    private void record(Unit unit, Outcome outcome) {
        record(unit, () -> outcome);
    }

    private void record(Unit unit, Supplier<Outcome> test) {
        UnitRunner runner =
                new UnitRunner() {
                    @Override
                    public void ensureStarted(Path log) {
                        millis += 60_000;
                    }

                    @Override
                    public Outcome run(Unit unit, Duration timeout, Path log) {
                        return test.get();
                    }

                    @Override
                    public void close() {}
                };
        new ResultRecorder(
                        store(),
                        () -> Fingerprint.of(checkout),
                        "servers",
                        new Durations(Map.of()),
                        () -> Instant.ofEpochMilli(++millis),
                        _ -> {})
                .runAndRecord(unit, runner);
    }

    private ResultStore store() {
        return ResultStore.open(results, checkout);
    }

    private History history(Unit unit) {
        return new History(unit, store().results(unit), SKIPS);
    }

    private Report report(Unit... units) {
        return new Report(List.of(units).stream().map(this::history).toList(), store());
    }

    private String printed(Unit... units) {
        List<String> lines = new ArrayList<>();
        report(units).print(lines::add);
        return String.join("\n", lines);
    }

    private void write(String path, String text) {
        try {
            Files.createDirectories(checkout.resolve(path).getParent());
            Files.writeString(checkout.resolve(path), text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
