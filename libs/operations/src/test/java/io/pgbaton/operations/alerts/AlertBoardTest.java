package io.pgbaton.operations.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.Event;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AlertBoardTest {

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

    private final MemoryStore store = new MemoryStore();
    private final List<Event> published = new CopyOnWriteArrayList<>();
    private final AlertBoard board = board();

    @Test
    void shouldStoreAndPublishAFiringAlert() {
        // When
        board.open(alert("warning", "one is missing", NOON));

        // Then
        await().untilAsserted(() -> assertThat(published).hasSize(1));
        assertThat(stored())
                .contains(
                        new FiringAlert(
                                "orders",
                                "degraded",
                                "warning",
                                "one is missing",
                                "refusals.md#degraded",
                                NOON));
    }

    @Test
    void shouldNotRepublishAnAlertThatAPredecessorPublished() {
        // Given
        board.open(alert("warning", "one is missing", NOON));
        await().untilAsserted(() -> assertThat(published).hasSize(1));
        AlertBoard successor = board();

        // When
        successor.open(alert("warning", "one is missing, still", NOON.plusSeconds(60)));

        // Then
        await().untilAsserted(() ->
                assertThat(stored().map(FiringAlert::text)).contains("one is missing, still"));
        assertThat(stored().map(FiringAlert::since)).contains(NOON);
        assertThat(published).hasSize(1);
    }

    @Test
    void shouldRepublishAnAlertThatBecomesWorse() {
        // Given
        board.open(alert("warning", "one is missing", NOON));

        // When
        board.open(alert("critical", "all are missing", NOON));

        // Then
        await().untilAsserted(
                        () -> assertThat(stored().map(FiringAlert::severity)).contains("critical"));
        await().untilAsserted(() ->
                assertThat(published.getLast())
                        .isInstanceOfSatisfying(
                                AlertOpened.class,
                                last -> assertThat(last.severity()).isEqualTo("critical")));
    }

    @Test
    void shouldResolveAPredecessorsAlertOnceItsConditionClears() {
        // Given
        board.open(alert("warning", "one is missing", NOON));
        await().untilAsserted(() -> assertThat(published).hasSize(1));
        AlertBoard successor = board();

        // When
        successor.clear("orders", "degraded", NOON.plusSeconds(5));
        successor.clear("orders", "degraded", NOON.plusSeconds(6));

        // Then
        await().untilAsserted(() -> assertThat(published).hasSize(2));
        assertThat(published.getLast())
                .isEqualTo(new AlertResolved("orders", "orders", "degraded", NOON.plusSeconds(5)));
        assertThat(stored()).isEmpty();
    }

    @Test
    void shouldLoseNothingWhileEtcdIsDown() {
        // Given
        store.away(true);
        board.open(alert("warning", "one is missing", NOON));

        // When
        store.away(false);

        // Then
        await().untilAsserted(() -> assertThat(stored()).isPresent());
        await().untilAsserted(() -> assertThat(published).hasSize(1));
    }

    @ParameterizedTest
    @EnumSource(MemoryStore.Fault.class)
    void shouldPublishEachChangeOnceIfEtcdDoesNotRespond(MemoryStore.Fault fault) {
        // Given
        AlertOpened warning = alert("warning", "one is missing", NOON);
        AlertOpened critical = alert("critical", "all are missing", NOON);
        AlertResolved resolved = new AlertResolved("orders", "orders", "degraded", NOON);

        // When
        for (AlertOpened alert : List.of(warning, critical)) {
            store.fail(fault);
            board.open(alert);
            await().until(() -> published.contains(alert));
        }
        store.fail(fault);
        board.clear("orders", "degraded", NOON);

        // Then
        await().untilAsserted(
                        () -> assertThat(published).containsExactly(warning, critical, resolved));
        assertThat(stored()).isEmpty();
    }

    @Test
    void shouldWriteNothingOnBehalfOfAFormerDecider() {
        // Given
        store.put(Key.decider("orders"), new Member("newer", "127.0.0.1:8082", NOON));
        AlertBoard old =
                new AlertBoard(
                        store, "orders", new LeaderGuard(Key.decider("orders"), 1), published::add);

        // When
        old.open(alert("warning", "one is missing", NOON));
        old.close();
        board.open(new AlertOpened("orders", "pg2", "restart-needed", "warning", "x", "y", NOON));

        // Then
        await().untilAsserted(() -> assertThat(published).hasSize(1));
        assertThat(stored()).isEmpty();
    }

    private AlertBoard board() {
        return new AlertBoard(store, "orders", null, published::add);
    }

    private Optional<FiringAlert> stored() {
        return store.get(Key.alert("orders", "degraded", "orders")).map(Versioned::value);
    }

    private static AlertOpened alert(String severity, String text, Instant at) {
        return new AlertOpened(
                "orders", "orders", "degraded", severity, text, "refusals.md#degraded", at);
    }
}
