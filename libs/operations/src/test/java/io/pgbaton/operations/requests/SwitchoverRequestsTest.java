package io.pgbaton.operations.requests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.SwitchoverRequest;
import io.pgbaton.cluster.domain.SwitchoverRequest.State;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.cluster.store.Versioned;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests requesting a switchover, as a service would. */
class SwitchoverRequestsTest {

    private static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");
    private static final Key<SwitchoverRequest> KEY = Key.switchover("orders");
    private static final String YAML = ClusterFiles.text(2, "pg%d", "pg%d", "");

    private final MemoryStore store = new MemoryStore();
    private final SwitchoverRequests switchovers =
            new SwitchoverRequests(store, "orders", InstantSource.fixed(NOON));

    @BeforeEach
    void aCluster() {
        store.commit(
                null,
                List.of(Change.create(Key.spec("orders"), new StoredSpec(YAML, "ann", NOON))));
    }

    @Test
    void shouldSubmitNoRequestForAnUndeclaredNode() {
        // When, Then
        assertThatThrownBy(() -> switchovers.submit("ann", "pg3", null, false, null))
                .isInstanceOf(RequestFailedException.class)
                .hasMessageStartingWith("pg3 is not in the cluster file of orders");
        assertThat(store.get(KEY)).isEmpty();
    }

    @Test
    void shouldFollowTheRequestUntilItIsAnswered() {
        // Given
        SwitchoverRequest asked = switchovers.submit("ann", "pg2", null, true, null);

        // When
        SwitchoverRequest answered =
                switchovers.await(asked, (request, journal) -> {}, millis -> answer());

        // Then
        assertThat(answered.id()).isEqualTo(asked.id());
        assertThat(answered.state()).isEqualTo(State.REFUSED);
    }

    /** Refuses the pending request, as a decider would. */
    private void answer() {
        Versioned<SwitchoverRequest> found = store.get(KEY).orElseThrow();
        SwitchoverRequest answered =
                found.value().endedWithoutChange(State.REFUSED, "it is held", null);
        store.commit(null, List.of(Change.replace(KEY, found, answered)));
    }
}
