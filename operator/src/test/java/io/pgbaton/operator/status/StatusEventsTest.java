package io.pgbaton.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.operator.resource.BatonClusterStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StatusEventsTest {

    private final StatusEvents events = new StatusEvents();

    @Test
    void shouldReportAFailoverDuringWhichEtcdWasUnavailable() {
        assertThat(events.between(status("orders-0"), status(null))).isEmpty();
        assertThat(events.between(status(null), status("orders-1")))
                .containsExactly(
                        new StatusEvents.Notice(
                                false,
                                "PrimaryChanged",
                                "orders-1 has replaced orders-0 as the primary."));
    }

    @Test
    void shouldReportNoChangeIfThePrimaryIsTheSameAfterAnEtcdOutage() {
        assertThat(events.between(status("orders-0"), status(null))).isEmpty();
        assertThat(events.between(status(null), status("orders-0"))).isEmpty();
    }

    @Test
    void shouldNotReportTheFirstPrimaryAsAChange() {
        assertThat(events.between(status(null), status("orders-0"))).isEmpty();
    }

    private static BatonClusterStatus status(@Nullable String primary) {
        return new BatonClusterStatus(
                1, "shop-orders", 17, "3/3", primary, "unknown", "none", "Degraded", List.of());
    }
}
