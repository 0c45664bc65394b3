package io.pgbaton.lab.suite;

import static io.pgbaton.lab.suite.Unit.Tier.LONG;
import static io.pgbaton.lab.suite.Unit.Tier.STANDARD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pgbaton.lab.suite.Outcome.Problem;
import io.pgbaton.lab.suite.Unit.JUnitClass;
import io.pgbaton.lab.suite.Unit.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs sample classes in a real worker. Surefire and the catalog ignore these nested classes. */
@Tag("slow")
class WorkerTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private @TempDir Path logs;

    static class MixedTest {
        @Test
        void passes() {
            assertThat(System.getProperty("sample")).isEqualTo("set");
        }

        @Test
        void lacksSomething() {
            assumeTrue(false, "not installed");
        }

        @Test
        @Disabled("switched off")
        void isDisabled() {}

        @Test
        @Tag("long-sample")
        void isLong() {
            throw new AssertionError("a wrong value");
        }
    }

    static class BrokenSetupTest {
        @BeforeAll
        static void start() {
            throw new IllegalStateException("no lab");
        }

        @Test
        void neverRuns() {}
    }

    static class ExitingTest {
        @Test
        void exits() {
            Runtime.getRuntime().halt(0);
        }
    }

    static class HangingTest {
        @Test
        void hangs() throws InterruptedException {
            Thread.currentThread().join();
        }
    }

    @Test
    void shouldReportEachWayInWhichATestDoesNotPass() {
        try (WorkerProcess worker = start()) {
            // When
            Outcome brief = run(worker, MixedTest.class, STANDARD, TIMEOUT);
            Outcome lengthy = run(worker, MixedTest.class, LONG, TIMEOUT);
            Outcome broken = run(worker, BrokenSetupTest.class, STANDARD, TIMEOUT);
            Outcome exited = run(worker, ExitingTest.class, STANDARD, TIMEOUT);

            // Then
            assertThat(brief.passed()).isOne();
            assertThat(brief.failed()).isEmpty();
            assertThat(brief.skipped())
                    .extracting(Problem::test)
                    .containsExactlyInAnyOrder(
                            "WorkerTest$MixedTest#lacksSomething",
                            "WorkerTest$MixedTest#isDisabled");
            assertThat(lengthy.passed()).isZero();
            assertThat(lengthy.failed()).singleElement().asString().contains("a wrong value");
            assertThat(broken.failed()).singleElement().asString().contains("no lab");
            assertThat(exited.failed()).singleElement().asString().contains("exited");
        }
    }

    @Test
    void shouldEndAWorkerThatHangs() {
        try (WorkerProcess worker = start()) {
            // When
            Outcome outcome = run(worker, HangingTest.class, STANDARD, Duration.ofMillis(1));

            // Then
            assertThat(outcome.failed()).singleElement().asString().contains("timed out");
            assertThat(worker.canRun(action(MixedTest.class, STANDARD))).isFalse();
        }
    }

    @Test
    void shouldNeedAnotherWorkerForLongTestsOrOtherProperties() {
        try (WorkerProcess worker = start()) {
            // When
            run(worker, MixedTest.class, STANDARD, TIMEOUT);

            // Then
            assertThat(worker.canRun(action(MixedTest.class, LONG))).isFalse();
            assertThat(worker.canRun(new JUnitClass("OtherIT", STANDARD, Map.of()))).isFalse();
            assertThat(worker.canRun(action(BrokenSetupTest.class, STANDARD))).isTrue();
        }
    }

    private static JUnitClass action(Class<?> test, Tier tier) {
        return new JUnitClass(test.getName(), tier, Map.of("sample", "set"));
    }

    private Outcome run(WorkerProcess worker, Class<?> test, Tier tier, Duration timeout) {
        return worker.run("unit", action(test, tier), timeout, logs.resolve("log"));
    }

    private static WorkerProcess start() {
        ProcessBuilder java =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Worker.class.getName());
        return new WorkerProcess(new Processes().start(java.redirectErrorStream(true)));
    }
}
