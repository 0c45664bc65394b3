package io.pgbaton.coordinator.relay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.util.RawValue;
import io.pgbaton.cluster.relay.EventQueue;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import io.pgbaton.events.EventType;
import io.pgbaton.events.PoolApplied;
import io.pgbaton.events.Topic;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class EventRelayTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Event APPLIED = new PoolApplied("orders", "pool-0", 4, "pg2", 1, NOW);
    private static final Event RESOLVED =
            new AlertResolved("orders", "orders", "backup-failed", NOW);

    private final MemoryStore store = new MemoryStore();
    private final List<Envelope> events = new ArrayList<>();
    private final EventRelay relay = relay();
    private boolean kafkaDown;

    @Test
    void shouldPublishInOrderAndDeleteWhatKafkaHasAcknowledged() {
        // Given
        queue(EventQueue.POOLS, APPLIED);
        queue(EventQueue.BACKUPS, RESOLVED);
        process(relay);

        // When
        relay.acknowledge(events.getFirst());
        process(relay);

        // Then
        assertThat(events).extracting(Envelope::data).containsExactly(APPLIED, RESOLVED);
        assertThat(queued())
                .singleElement()
                .satisfies(entry -> assertThat(entry.json()).contains("alert.resolved"));
    }

    @Test
    void shouldLetAnotherCoordinatorRepeatTheSameEvent() {
        // Given
        queue(EventQueue.POOLS, APPLIED);
        process(relay);

        // When
        process(relay());

        // Then
        assertThat(events).hasSize(2).containsOnly(events.getFirst());
    }

    @Test
    void shouldLeaveEventsInEtcdWhileKafkaIsDownOrAnotherCoordinatorDecides() {
        // Given
        queue(EventQueue.POOLS, APPLIED);
        queue(EventQueue.POOLS, new PoolApplied("billing", "pool-0", 4, "pg2", 1, NOW));
        kafkaDown = true;
        process(relay);
        assertThat(events).isEmpty();

        // When
        kafkaDown = false;
        process(relay);

        // Then
        assertThat(events).extracting(Envelope::data).containsExactly(APPLIED);
        assertThat(queued()).hasSize(2);
    }

    @Test
    void shouldNotTrustTheIdTheSourceOrAFutureTime() {
        // Given
        EventQueue.POOLS.add(
                store,
                new Envelope(
                        "chosen", "/pgbaton/failover-coordinator/a", NOW.plusSeconds(60), APPLIED));

        // When
        process(relay);

        // Then
        assertThat(events.getFirst().id()).isNotEqualTo("chosen");
        assertThat(events.getFirst().source()).isEqualTo("/pgbaton/pool-configurator/orders");
        assertThat(events.getFirst().time()).isEqualTo(NOW);
    }

    @Test
    void shouldDropTheEventsOfOtherServices() {
        // Given
        queue(EventQueue.BACKUPS, APPLIED);
        queue(EventQueue.POOLS, RESOLVED);
        queue(EventQueue.BACKUPS, new AlertResolved("orders", "orders", "no-writes", NOW));
        queue(EventQueue.BACKUPS, new AlertResolved("orders", "pg1", "backup-failed", NOW));

        // When
        process(relay);

        // Then
        assertThat(events).isEmpty();
        assertThat(queued()).isEmpty();
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("forbidden")
    void shouldDropAForbiddenValueAndPublishTheNext(String value) {
        // Given
        store.put(
                new Key<>(EventQueue.POOLS.prefix("orders") + "1", RawValue.class),
                new RawValue(value));
        queue(EventQueue.POOLS, APPLIED);

        // When
        process(relay);

        // Then
        assertThat(events).extracting(Envelope::data).containsExactly(APPLIED);
        assertThat(queued()).hasSize(1);
    }

    static Stream<String> forbidden() {
        String valid =
                """
                {"type": "io.pgbaton.pool.applied", "time": "2026-01-01T00:00:00Z", "data": {"cluster": "orders",
                 "vantage": "a", "pool": "p", "epoch": 4, "target": "pg2", "tookMillis": 1, "at": "2026-01-01T00:00:00Z"}}
                """;
        return Stream.concat(
                Stream.of(
                        "{",
                        "null",
                        "{}",
                        valid.replace("orders", "billing"),
                        valid.replace("\"cluster\"", "\"other\""),
                        valid.replace("pg2", "x".repeat(70_000)),
                        valid.replace("2026-01-01T", "")),
                Arrays.stream(EventType.values())
                        .filter(type -> type.topic() != Topic.POOLS)
                        .map(type -> valid.replace("io.pgbaton.pool.applied", type.type())));
    }

    private EventRelay relay() {
        return new EventRelay(
                store,
                "orders"::equals,
                events::add,
                () -> true,
                () -> kafkaDown,
                InstantSource.fixed(NOW));
    }

    private void queue(EventQueue queue, Event event) {
        queue.add(store, Envelope.of("", NOW, event));
    }

    private List<Store.RawEntry> queued() {
        return store.list(EventQueue.ROOT).entries();
    }

    private void process(EventRelay which) {
        which.process(queued());
    }
}
