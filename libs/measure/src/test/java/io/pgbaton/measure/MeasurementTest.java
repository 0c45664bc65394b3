package io.pgbaton.measure;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.connect.node.ConnectionStringLogin;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.operations.requests.OperationRequest;
import io.pgbaton.operations.status.MonitorReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests client endpoints that the lab cannot provide: one that routes to a copy, one that stays on
 * the old primary, and one that stops accepting connections.
 */
class MeasurementTest {

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");
    private static final Key<SwitchoverRequest> KEY = Key.switchover("orders");
    private static final SwitchoverReport REPORT = new SwitchoverReport("pg1", "pg2", List.of());
    private static final Pattern ROW = Pattern.compile("values \\((\\d+), (\\d+)\\)");
    private static final Duration MOMENT = Duration.ofMillis(1);
    private static final Duration SHORT = Duration.ofMillis(300);
    private static final Duration LONG = Duration.ofSeconds(30);

    private final MemoryStore store =
            new MemoryStore().put(Key.topology("orders"), sealed("pg1", 1));
    private final Set<String> rows = ConcurrentHashMap.newKeySet();
    private volatile TimelinePosition behindDoor = place("71", 1, "0/500");
    private volatile @Nullable TimelinePosition watched = behindDoor;
    private volatile boolean shut;
    private volatile boolean tableThere;
    private Runnable decider = () -> {};
    private Runnable onWriting = () -> {};

    @Test
    void shouldPassAndDropItsTable() {
        // Given
        decider = () -> move(() -> behindDoor = place("71", 2, "0/900"));

        // When
        MeasuredSwitchover measured = run(measurement(LONG));

        // Then
        assertThat(measured.problems()).isEmpty();
        assertThat(measured.passed()).isTrue();
        assertThat(measured.through()).isEqualTo("app@pool/app");
        assertThat(tableThere).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "72, 1, 0/500, its system identifier is 72",
        "71, 2, 0/500, it writes on timeline 2",
        "71, 1, 0/400, so it is a copy",
        "71, 1, 0/600, no health-monitor sees pg1 reach that position"
    })
    void shouldRequestNoSwitchoverIfTheEndpointRoutesToAnotherServer(
            String system, int timeline, String lsn, String why) {
        // Given
        behindDoor = place(system, timeline, lsn);

        // When
        MeasuredSwitchover measured = run(measurement(SHORT));

        // Then
        assertOrderedNothing(measured, why);
    }

    @Test
    void shouldRequestNoSwitchoverIfNoMonitorObservesThePrimary() {
        // Given
        watched = null;

        // When
        MeasuredSwitchover measured = run(measurement(SHORT));

        // Then
        assertOrderedNothing(measured, "the endpoint's routing cannot be verified");
    }

    @Test
    void shouldRequestNoSwitchoverAfterAnInterrupt() {
        // Given
        Measurement measurement = measurement(LONG);
        onWriting = measurement::interrupt;

        // When
        MeasuredSwitchover measured = run(measurement);

        // Then
        assertOrderedNothing(measured, "interrupted");
    }

    @Test
    void shouldDropItsTableAndReportNoStatisticsAfterARefusal() {
        // Given
        SwitchoverReport held =
                new SwitchoverReport(
                        "pg1", null, List.of(new SwitchoverReport.Check("hold", false, "by ann")));
        decider =
                () ->
                        store.put(
                                KEY,
                                asked().endedWithoutChange(
                                                SwitchoverRequest.State.REFUSED,
                                                "it objects",
                                                held));

        // When
        MeasuredSwitchover measured = run(measurement(LONG));

        // Then
        assertThat(measured.problems())
                .containsExactly("the switchover was refused: it objects (hold: by ann)");
        assertThat(measured.clients()).isNull();
        assertThat(tableThere).isFalse();
    }

    @Test
    void shouldNotPassIfWritesContinueWithoutErrorOnTheOldPrimary() {
        // Given
        decider = () -> move(() -> {});

        // When
        MeasuredSwitchover measured = run(measurement(SHORT));

        // Then
        assertThat(measured.passed()).isFalse();
        assertThat(Objects.requireNonNull(measured.clients()).lost()).isNull();
        assertThat(measured.problems()).anyMatch(line -> line.contains("does not route to pg2"));
    }

    @Test
    void shouldNameItsTableIfTheEndpointKeepsRefusingConnections() {
        // Given
        decider = () -> move(() -> shut = true);

        // When
        MeasuredSwitchover measured = run(measurement(SHORT));

        // Then
        assertThat(measured.tableLeft()).startsWith("public.pgbaton_measure_");
        assertThat(measured.problems())
                .startsWith("could not verify whether any writes were lost")
                .endsWith(
                        "could not drop the test table; run on the primary: drop table if exists "
                                + measured.tableLeft());
    }

    private void assertOrderedNothing(MeasuredSwitchover measured, String why) {
        assertThat(measured.passed()).isFalse();
        assertThat(String.join("|", measured.problems()))
                .contains(why)
                .endsWith("; no switchover was requested");
        assertThat(store.get(KEY)).isEmpty();
        assertThat(tableThere).isFalse();
    }

    private void move(Runnable endpoint) {
        endpoint.run();
        watched = place("71", 2, "0/900");
        store.put(Key.topology("orders"), sealed("pg2", 2))
                .put(KEY, asked().running(new Epoch(2), REPORT).ended(sealed("pg2", 2), null));
    }

    private SwitchoverRequest asked() {
        return Objects.requireNonNull(store.value(KEY));
    }

    /** Returns the time, and lets the simulated decider answer any pending request. */
    private Instant now() {
        if (store.get(KEY).filter(found -> found.value().waiting()).isPresent()) {
            decider.run();
        }
        return NOON;
    }

    private Measurement measurement(Duration maxWait) {
        return new Measurement(
                new Measurement.Cluster("orders", store, addresses -> monitors(), this::now),
                new ClientEndpoint(
                        new ConnectionStringLogin(
                                ConnectionString.parse("host=pool user=app password=x", Map.of()),
                                null)),
                (address, login, timeout) -> new Behind(),
                new Limits(null, 0),
                new Pace(MOMENT, MOMENT, LONG, MOMENT, MOMENT, maxWait, maxWait));
    }

    private MeasuredSwitchover run(Measurement measurement) {
        return measurement.run(
                "ann",
                OperationRequest.Switchover.of(null, false, null, null, null),
                new Measurement.Listener() {
                    @Override
                    public void onWritersStarted(String table, String primary) {
                        onWriting.run();
                    }

                    @Override
                    public void progress(SwitchoverRequest request, Optional<Journal> journal) {}
                });
    }

    private Map<String, MonitorReport> monitors() {
        TimelinePosition place = watched;
        if (place == null) {
            return Map.of("a:8081", MonitorReport.unanswered("refuses connections"));
        }
        NodeState state =
                new NodeState(
                        false,
                        place.timeline(),
                        place.lsn().toString(),
                        null,
                        null,
                        false,
                        false,
                        "",
                        null,
                        place.system(),
                        170011,
                        List.of(),
                        null,
                        List.of(),
                        Map.of(),
                        null,
                        null,
                        null,
                        null,
                        null);
        NodeObserved seen =
                new NodeObserved(
                        "orders",
                        "a",
                        "pg" + place.timeline(),
                        NOON,
                        ProbeOutcome.ANSWERED,
                        NOON,
                        0,
                        1,
                        null,
                        1,
                        null,
                        state,
                        null,
                        null,
                        null,
                        null);
        return Map.of("a:8081", new MonitorReport(List.of(seen), List.of(), null));
    }

    private static TimelinePosition place(String system, int timeline, String lsn) {
        return new TimelinePosition(system, timeline, Lsn.parse(lsn));
    }

    private static Topology sealed(String primary, int timeline) {
        Epoch epoch = new Epoch(timeline);
        QuorumRule rule = new QuorumRule(epoch, primary, new TreeSet<>(Set.of("pg3")), 1);
        return new Topology(epoch, primary, rule, null, timeline, NOON, "a test");
    }

    /**
     * A session behind the endpoint. It answers every statement with all the columns that any of
     * them selects.
     */
    private final class Behind extends FakeSession {

        @Override
        public Rows query(String sql, Duration timeout) throws NodeException {
            if (shut) {
                throw new NodeException(NodeException.Kind.BROKEN, null, "pool: closed");
            }
            if (sql.contains("pg_publication")) {
                return new Rows(List.of("pubname"), List.of());
            }
            tableThere = sql.startsWith("create") || (tableThere && !sql.startsWith("drop"));
            Matcher row = ROW.matcher(sql);
            if (row.find()) {
                rows.add(row.group(1) + ":" + row.group(2));
            }
            TimelinePosition at = behindDoor;
            List<@Nullable String> values =
                    new ArrayList<>(
                            List.of(
                                    at.system(),
                                    "public",
                                    "170011",
                                    "%08X0000000000000001".formatted(at.timeline()),
                                    at.lsn().toString(),
                                    "on",
                                    sql.contains("written") ? String.join(",", rows) : ""));
            return new Rows(
                    List.of("system", "schema", "version", "wal", "lsn", "synchronous", "written"),
                    List.of(values));
        }
    }
}
