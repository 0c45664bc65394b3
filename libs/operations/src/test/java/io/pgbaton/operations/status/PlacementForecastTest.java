package io.pgbaton.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.FailureForecast.Loss;
import io.pgbaton.cluster.store.MemoryStore;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlacementForecastTest {

    private static final FailureForecast DECIDED =
            new FailureForecast(Epoch.FIRST, List.of(new Loss("pg1", false, "pg2 is promoted")));
    private static final Loss HOST =
            Loss.withoutSuccessor("the host a", true, "the other hosts have 1 of 3 etcd members");

    private final MemoryStore store = new MemoryStore();
    private final PlacementForecast placement = new PlacementForecast(store, "orders");

    @Test
    void shouldAddNothingWithoutAnOperatorOrASharedHost() {
        assertThat(placement.addTo(DECIDED)).isEqualTo(DECIDED);
        placement.update(Epoch.FIRST, List.of());
        assertThat(placement.addTo(DECIDED)).isEqualTo(DECIDED);
    }

    @Test
    void shouldNameASharedHostAndWriteItOnlyOnce() {
        // When
        placement.update(Epoch.FIRST, List.of(HOST));
        placement.update(Epoch.FIRST, List.of(HOST));

        // Then
        assertThat(placement.addTo(DECIDED).describe())
                .containsExactly(
                        "If pg1 is lost, pg2 is promoted.",
                        "If the host a is lost, no standby can be promoted: the other hosts have 1 of 3 etcd members.");
        assertThat(store.applied()).isOne();
    }

    @Test
    void shouldNotApplyTheResultForAnEarlierPrimary() {
        // Given
        placement.update(Epoch.FIRST, List.of());

        // When
        FailureForecast later =
                placement.addTo(new FailureForecast(Epoch.FIRST.next(), DECIDED.losses()));

        // Then
        assertThat(later.describe().getLast()).contains("the primary's host", "unknown");
    }
}
