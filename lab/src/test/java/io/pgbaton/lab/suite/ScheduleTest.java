package io.pgbaton.lab.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ScheduleTest {

    private static final Durations DURATIONS =
            new Durations(Map.of("first", 600L, "long", 1200L, "short", 60L, "hosts", 60L));

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final List<String> events = new CopyOnWriteArrayList<>();
    private Consumer<Unit> whileRunning = _ -> {};

    @Test
    void shouldStartNoUnitThatWouldEndAfterTheTimeLimit() {
        // When
        run(Duration.ofMinutes(13), lab("first"), lab("long"), lab("short"), hosts());

        // Then: the hosts would fit, but not together with the start of their environment
        assertThat(events).containsExactly("first", "short", "stop LAB");
    }

    @Test
    void shouldRunTheFirstUnitToItsEndWhateverTheTimeLimit() {
        // When
        run(Duration.ofMinutes(1), lab("long"), lab("short"));

        // Then
        assertThat(events).containsExactly("long", "stop LAB");
    }

    @Test
    void shouldRunTheChecksBesideTheLabAndEndBothBeforeTheHosts() {
        // Given: the checks cannot end before the lab's unit has started
        CompletableFuture<Boolean> labStarted = new CompletableFuture<>();
        whileRunning =
                unit -> {
                    if (unit.environment() == Environment.CHECKS) {
                        labStarted.join();
                    } else {
                        labStarted.complete(true);
                    }
                };

        // When
        run(Duration.ofDays(1), Units.in(Environment.CHECKS, "checks"), lab("short"), hosts());

        // Then
        assertThat(events).hasSize(6).endsWith("hosts", "stop HOSTS");
    }

    private void run(Duration limit, Unit... units) {
        new Schedule(
                        Runner::new,
                        (unit, runner) -> runner.run(unit, Duration.ZERO, Path.of("log")),
                        DURATIONS,
                        now::get,
                        Instant.EPOCH.plus(limit))
                .run(List.of(units));
    }

    private static Unit lab(String name) {
        return Units.in(Environment.LAB, name);
    }

    private static Unit hosts() {
        return Units.in(Environment.HOSTS, "hosts");
    }

    /** Advances the clock by the expected duration of each unit. */
    private final class Runner implements UnitRunner {
        private final Environment environment;
        private boolean started;

        Runner(Environment environment) {
            this.environment = environment;
        }

        @Override
        public Outcome run(Unit unit, Duration timeout, Path log) {
            started = true;
            whileRunning.accept(unit);
            now.updateAndGet(time -> time.plus(DURATIONS.expected(unit)));
            events.add(unit.name());
            return Outcome.PASSED;
        }

        @Override
        public void close() {
            if (started) {
                events.add("stop " + environment);
            }
        }
    }
}
