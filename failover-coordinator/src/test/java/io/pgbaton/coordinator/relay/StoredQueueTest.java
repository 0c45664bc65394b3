package io.pgbaton.coordinator.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.relay.EventQueue;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSamples;
import io.pgbaton.cluster.store.StoredSamples.Sample;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.EventType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that this version reads the events that released versions have queued in etcd. */
class StoredQueueTest {

    static List<Sample> queued() {
        return StoredSamples.in("etcd").stream()
                .filter(sample -> sample.name().startsWith(EventQueue.ROOT))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("queued")
    void shouldKeepEveryFieldOfAnEvent(Sample sample) {
        // Given
        QueuedEvent queued =
                new QueuedEvent(new Store.RawEntry(sample.name(), sample.json(), 1, 1));

        // When
        Envelope event = queued.read(Instant.MAX);

        // Then
        String read =
                Json.write(
                        Map.of(
                                "type",
                                EventType.of(event.data()).type(),
                                "time",
                                event.time(),
                                "data",
                                event.data()));
        assertThat(sample.differences(read)).isEmpty();
    }
}
