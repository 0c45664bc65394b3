package io.pgbaton.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec.Role;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.monitor.domain.HeartbeatRun;
import io.pgbaton.monitor.domain.LoginRun;
import io.pgbaton.monitor.domain.WatchPlan.NodeTarget;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests when a vantage reports a node as silent, using a controlled clock. All times are in
 * milliseconds.
 */
class SilenceDetectionTest {

    private static final List<String> VANTAGES = List.of("a", "b", "c");
    private static final long FOREVER = 1_000_000;
    private static final long TIMEOUT = 400;

    @Property(tries = 200)
    void shouldHaveAMajorityWithin270MillisecondsAfterTheSilence(
            @ForAll @IntRange(min = 1000, max = 1249) int failure,
            @ForAll @IntRange(min = 1000, max = 6000) int silence) {
        // When
        List<Long> reported =
                VANTAGES.stream()
                        .map(name -> new Vantage(name, silence, failure, FOREVER))
                        .map(vantage -> vantage.reportedAt().orElseThrow())
                        .sorted()
                        .toList();

        // Then
        assertThat(reported.get(1) - failure - silence).isBetween(100L, 270L);
    }

    @Property(tries = 200)
    void shouldNeverReportAnOutageThatIsShorterThanTheSilence(
            @ForAll @IntRange(min = 1000, max = 1249) int failure,
            @ForAll @IntRange(min = 1000, max = 6000) int silence,
            @ForAll @IntRange(min = 0, max = 500) int shorterBy,
            @ForAll @IntRange(min = 1, max = 399) int latency) {
        // Given
        Vantage vantage = new Vantage("a", silence, failure, failure + silence - shorterBy);
        vantage.latency = latency;

        // When, Then
        assertThat(vantage.reportedAt()).isEmpty();
    }

    @Test
    void shouldGiveANodeThatWasSlowTheWholeTimeoutForEveryProbe() {
        // Given
        Vantage vantage = new Vantage("a", 3000, 2000, FOREVER);
        vantage.latency = 60;

        // When
        long reported = vantage.reportedAt().orElseThrow();

        // Then
        assertThat(vantage.timeouts).containsOnly(TIMEOUT);
        assertThat(reported).isGreaterThanOrEqualTo(2000 + 3000 + TIMEOUT);
    }

    @Test
    void shouldNotCountTheTimeInWhichTheMonitorItselfWasStalled() {
        // Given
        Vantage vantage = new Vantage("a", 3000, 1000, FOREVER);
        vantage.stall = 10_000;

        // When
        long reported = vantage.reportedAt().orElseThrow();

        // Then
        assertThat(reported).isGreaterThanOrEqualTo(1000 + 10_000 + 3000);
    }

    @Test
    void shouldProbeTheStandbysTogetherWithTheDecidingProbe() {
        // Given
        Vantage vantage = new Vantage("a", 3000, 1000, FOREVER);

        // When
        long reported = vantage.reportedAt().orElseThrow();

        // Then
        assertThat(vantage.standbysProbedAt).isEqualTo(reported - TIMEOUT / 4);
    }

    /** A real {@link NodeWatch} of a primary whose packets are dropped for some time. */
    private static final class Vantage implements Clock, NodeWatch.Neighbours {
        private final String name;
        private final long silence;
        private final long from;
        private final long until;
        private final long origin;
        private final List<Long> timeouts = new ArrayList<>();
        private long nanos;
        private long latency = 1;
        private long stall;
        private long standbysProbedAt;

        Vantage(String name, long silence, long from, long until) {
            this.name = name;
            this.silence = silence;
            this.from = from;
            this.until = until;
            // The monotonic clocks of different hosts have unrelated origins.
            this.origin = 77L * VANTAGES.indexOf(name);
        }

        /**
         * Runs the watch, and returns the time at which it first reported missed probes for the
         * whole {@code silence} period.
         */
        OptionalLong reportedAt() {
            List<NodeObserved> seen = new ArrayList<>();
            WatchContext context =
                    new WatchContext(
                            new WatchSettings(
                                    name, "1", Duration.ofMillis(250), Duration.ofMillis(TIMEOUT)),
                            (address, login, timeout) -> connect(timeout),
                            this,
                            new Observations(),
                            event -> seen.add((NodeObserved) event),
                            new MonitorMetrics(new SimpleMeterRegistry()));
            NodeTarget target =
                    new NodeTarget(
                            new NodeAddress("pg1", "127.0.0.1", 5432),
                            new Role("monitor", Path.of("monitor")),
                            Duration.ofMillis(50),
                            Duration.ofMillis(silence),
                            VANTAGES);
            NodeWatch watch = new NodeWatch("orders", target, context, this);
            while (millis() < 20_000) {
                long due = watch.run();
                Long missing = seen.getLast().missingMillis();
                if (missing != null && missing >= silence) {
                    return OptionalLong.of(millis());
                }
                nanos = Math.max(nanos, due);
            }
            return OptionalLong.empty();
        }

        private Session connect(Duration timeout) throws NodeException {
            exchange(timeout);
            return new FakeSession() {
                @Override
                public Rows query(String sql, Duration queryTimeout) throws NodeException {
                    exchange(queryTimeout);
                    return ScriptedNodes.answer(false);
                }
            };
        }

        private void exchange(Duration timeout) throws NodeException {
            timeouts.add(timeout.toMillis());
            if ((millis() >= from && millis() < until) || latency > timeout.toMillis()) {
                nanos += timeout.plusMillis(stall).toNanos();
                stall = 0;
                throw new NodeException(Kind.SILENT, null, "no answer");
            }
            nanos += Duration.ofMillis(latency).toNanos();
        }

        private long millis() {
            return now().toEpochMilli();
        }

        @Override
        public Instant now() {
            return Instant.ofEpochMilli(origin).plusNanos(nanos);
        }

        @Override
        public long nanos() {
            return nanos;
        }

        @Override
        public boolean isPrimary(String node) {
            return true;
        }

        @Override
        public void wakeAllBut(String node) {
            standbysProbedAt = millis();
        }

        @Override
        public @Nullable HeartbeatRun heartbeat(String node) {
            return null;
        }

        @Override
        public @Nullable LoginRun logins(String node) {
            return null;
        }
    }
}
