package io.pgbaton.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Store.StoreHealth;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which observations a decider's poll gets. */
class ObservationsTest {

    private final Observations observations = new Observations();
    private long known;

    @BeforeEach
    void pollOnce() {
        observations.put(new StoreHealth(true, List.of(), List.of()));
        observations.demand().setDecider("orders", "one");
        observations.demand().setDecider("billing", "two");
        List.of(seen("orders", "pg1"), seen("orders", "pg2"), seen("billing", "pg1"))
                .forEach(observations::put);
        assertThat(poll("one")).containsExactly("orders/pg1", "orders/pg2");
    }

    @Test
    void shouldSendOnlyWhatIsNewInTheDecidersIdleClusters() {
        observations.put(seen("orders", "pg2"));
        observations.put(seen("billing", "pg1"));
        observations.confirm(seen("orders", "pg1"));

        assertThat(poll("one")).containsExactly("orders/pg2");
        assertThat(poll("one")).isEmpty();
    }

    /** A coordinator may be a cluster's decider before this monitor has heard of it. */
    @Test
    void shouldSendEverythingOfABusyCluster() {
        assertThat(poll("one", "billing")).containsExactly("billing/pg1");
        assertThat(poll("one", "*")).hasSize(3);
    }

    @Test
    void shouldSendEverythingWhileTheDecidersAreUnknown() {
        assertThat(poll("three")).hasSize(3);
        observations.put(new StoreHealth(false, List.of(), List.of()));
        assertThat(poll("one")).hasSize(3);
    }

    @Test
    void shouldIgnoreTheSequenceNumberOfAnotherProcess() {
        known += 1_000_000;

        assertThat(poll("one")).containsExactly("orders/pg1", "orders/pg2");
    }

    private List<String> poll(String coordinator, String... busy) {
        Observations.Newest response =
                observations.storedSince(
                        "a", Instant.EPOCH, false, coordinator, Set.of(busy), known);
        known = Objects.requireNonNull(response.sequence());
        return response.nodes().stream().map(seen -> seen.cluster() + "/" + seen.node()).toList();
    }

    private static NodeObserved seen(String cluster, String node) {
        return new NodeObserved(
                cluster,
                "a",
                node,
                Instant.EPOCH,
                ProbeOutcome.REFUSED,
                Instant.EPOCH,
                0,
                1,
                null,
                1,
                null,
                null,
                null,
                null,
                null,
                null);
    }
}
