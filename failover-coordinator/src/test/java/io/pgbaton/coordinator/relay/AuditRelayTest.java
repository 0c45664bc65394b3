package io.pgbaton.coordinator.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.OperationRecorded;
import io.pgbaton.operations.audit.AuditKeys;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationResult;
import io.pgbaton.operations.requests.EtcdOperations;
import io.pgbaton.operations.requests.OperationRequest;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class AuditRelayTest {

    private static final InstantSource CLOCK =
            InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z"));

    private final MemoryStore store = new MemoryStore();
    private final EtcdOperations operations = new EtcdOperations(store, "orders", CLOCK);
    private final List<Envelope> events = new ArrayList<>();
    private final AuditRelay relay =
            new AuditRelay(store, "orders"::equals, events::add, () -> true, CLOCK);

    @Test
    void shouldPublishAnOperationOnceItHasEnded() {
        // Given
        OperationRecord restart =
                operations.submit(
                        new OperationRequest.Restart("new limits", false, null, null, null), "ann");
        process(relay);
        assertThat(events).isEmpty();

        // When
        store.put(
                Key.restart("orders"),
                restart.request(RestartRequest.class)
                        .ended(RestartRequest.State.STOPPED, "pg2 did not start"));
        process(relay);
        process(relay);

        // Then
        assertThat(events)
                .extracting(Envelope::data)
                .containsExactly(
                        new OperationRecorded(
                                "orders",
                                restart.id(),
                                "restart",
                                "ann",
                                "self-declared",
                                "new limits",
                                "",
                                "FAILED",
                                "pg2 did not start",
                                CLOCK.instant()));
        store.delete(Key.restart("orders"));
        assertThat(operations.get(restart.id()).result()).isEqualTo(OperationResult.FAILED);
    }

    @Test
    void shouldSkipAQueuedValueThatDoesNotMatchItsKey() {
        // Given
        store.put(new Key<>(AuditKeys.QUEUE + "other/1", Object.class), Map.of());
        operations.submit(new OperationRequest.PlaceHold("disk swap", null), "ann");

        // When
        process(
                new AuditRelay(
                        store, cluster -> !cluster.isEmpty(), events::add, () -> true, CLOCK));

        // Then
        assertThat(events).hasSize(1);
    }

    @Test
    void shouldLetAnotherCoordinatorRepeatAnEventThatKafkaHasNotAcknowledged() {
        // Given
        operations.submit(new OperationRequest.PlaceHold("disk swap", null), "ann");
        process(relay);
        AuditRelay successor = new AuditRelay(store, _ -> true, events::add, () -> true, CLOCK);

        // When
        process(successor);
        successor.acknowledge(events.getLast());
        process(successor);

        // Then
        assertThat(events).hasSize(2).containsOnly(events.getFirst());
        assertThat(store.list(AuditKeys.QUEUE).entries()).isEmpty();
    }

    @Test
    void shouldRepeatAnEventThatThePublisherHasDropped() {
        // Given
        AtomicReference<Instant> now = new AtomicReference<>(CLOCK.instant());
        AuditRelay later = new AuditRelay(store, _ -> true, events::add, () -> true, now::get);
        operations.submit(new OperationRequest.PlaceHold("disk swap", null), "ann");
        process(later);

        // When
        now.set(CLOCK.instant().plusSeconds(61));
        process(later);
        process(later);

        // Then
        assertThat(events).hasSize(2);
    }

    @Test
    void shouldPublishNeitherDryRunsNorTheLogsOfOtherDeciders() {
        // Given
        OperationRecord dryRun =
                operations.submit(
                        new OperationRequest.Restart(null, true, null, null, null), "ann");
        store.put(Key.restart("orders"), dryRun.request(RestartRequest.class).withPlan(List.of()));
        new EtcdOperations(store, "billing", CLOCK)
                .submit(new OperationRequest.PlaceHold("disk swap", null), "ann");

        // When
        process(relay);

        // Then
        assertThat(events).isEmpty();
        assertThat(store.list(AuditKeys.QUEUE).entries())
                .singleElement()
                .satisfies(key -> assertThat(key.path()).contains("billing"));
    }

    private void process(AuditRelay which) {
        which.process(store.list(AuditKeys.QUEUE).entries());
    }
}
