package io.pgbaton.cluster.relay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.events.AlertResolved;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EventQueueWriterTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final MemoryStore store = new MemoryStore();
    private final EventQueueWriter writer =
            new EventQueueWriter(store, EventQueue.BACKUPS, InstantSource.fixed(NOW));

    @Test
    void shouldStoreAnEventInTheQueueOfItsClusterAndService() {
        // When
        publish(7);
        writer.flush();

        // Then
        assertThat(store.list(EventQueue.ROOT).entries())
                .singleElement()
                .satisfies(entry -> {
                    assertThat(entry.path())
                            .startsWith("/pgbaton/event-queue/v1/orders/backup-scheduler/");
                    assertThat(entry.json())
                            .isEqualTo(
                                    """
                                    {"type":"io.pgbaton.alert.resolved","time":"2026-01-01T00:00:00Z",\
                                    "data":{"cluster":"orders","subjectName":"7","alert":"backup-failed","at":"2026-01-01T00:00:00Z"}}\
                                    """);
                });
    }

    @Test
    void shouldKeepOnlyTheNewestEventsInEtcd() {
        // When
        for (int number = 0; number < EventQueue.CAPACITY + 5; number++) {
            publish(number);
            writer.flush();
        }

        // Then
        assertThat(queued())
                .isEqualTo(IntStream.range(5, EventQueue.CAPACITY + 5).boxed().toList());
    }

    @Test
    void shouldKeepOnlyTheNewestEventsWhileEtcdIsUnavailable() {
        // Given
        store.away(true);
        IntStream.range(0, EventQueue.CAPACITY + 5).forEach(this::publish);
        assertThat(writer.flush()).isFalse();

        // When
        store.away(false);
        writer.flush();

        // Then
        assertThat(store.applied()).isEqualTo(EventQueue.CAPACITY);
        assertThat(queued()).startsWith(5, 6);
    }

    @ParameterizedTest
    @EnumSource(MemoryStore.Fault.class)
    void shouldStoreEachEventOnceAndInOrderDespiteALostRequestOrResponse(MemoryStore.Fault fault) {
        // Given
        store.fail(fault);
        publish(1);
        publish(2);

        // When
        writer.flush();
        writer.flush();

        // Then
        assertThat(queued()).containsExactly(1, 2);
    }

    private void publish(int number) {
        writer.publish(new AlertResolved("orders", String.valueOf(number), "backup-failed", NOW));
    }

    private List<Integer> queued() {
        return store.list(EventQueue.ROOT).entries().stream()
                .sorted(Comparator.comparingLong(Store.RawEntry::createRevision))
                .map(entry ->
                        store.read(entry, JsonNode.class).value().at("/data/subjectName").asInt())
                .toList();
    }
}
