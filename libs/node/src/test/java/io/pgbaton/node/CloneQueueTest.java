package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.RejoinProgress;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CloneQueueTest {

    private final MemoryStore store = new MemoryStore();

    @Test
    void shouldWaitForTheNodesThatBeganEarlier() {
        // Given
        for (String node : List.of("pg3", "pg1", "pg2", "pg4")) {
            store.put(Key.rejoining("orders", node), new RejoinProgress("cloning", null));
        }
        List<String> waitedFor = new ArrayList<>();

        // When
        boolean waited =
                new CloneQueue(store, "orders", "pg2")
                        .awaitTurn(first -> {
                            waitedFor.add(first);
                            store.delete(Key.rejoining("orders", first));
                        });

        // Then
        assertThat(waited).isTrue();
        assertThat(waitedFor).containsExactly("pg3", "pg1");
        assertThat(new CloneQueue(store, "orders", "pg2").awaitTurn(waitedFor::add)).isFalse();
    }
}
