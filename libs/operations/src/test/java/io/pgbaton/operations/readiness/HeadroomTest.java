package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterFiles;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the findings for a node that runs out of connections, WAL senders or transaction IDs. */
class HeadroomTest {

    private static final long MANY = 1_000_000_000;

    @Test
    void shouldReportNothingWhileOneMoreConnectionIsAvailable() {
        assertThat(found(new Headroom(1, 1, MANY, "orders")).defects()).isEmpty();
    }

    /** Exhausted connections are critical, but do not block a switchover. */
    @Test
    void shouldBeCriticalImmediatelyIfClientsCannotConnect() {
        // When
        Readiness found = found(new Headroom(0, 3, MANY, "orders"));

        // Then
        assertThat(found.isCritical()).isTrue();
        assertThat(found.messages()).singleElement().asString().contains("pg1", "max_connections");
        assertThat(found.unmodifiableNodes()).isEmpty();
        assertThat(found.promotionBlockers("pg1")).isEmpty();
    }

    @Test
    void shouldWarnIfNoStandbyCouldReconnect() {
        // When
        Readiness found = found(new Headroom(10, 0, MANY, "orders"));

        // Then
        assertThat(found.isCritical()).isFalse();
        assertThat(found.messages()).singleElement().asString().contains("max_wal_senders");
    }

    @Test
    void shouldReportTransactionIdExhaustionLongBeforeWritesStop() {
        // When
        Readiness early = found(new Headroom(10, 3, 499_000_000, "orders"));
        Readiness late = found(new Headroom(10, 3, 39_000_000, "orders"));

        // Then
        assertThat(early.messages()).singleElement().asString().contains("orders", "499 million");
        assertThat(early.isCritical()).isFalse();
        assertThat(late.isCritical()).isTrue();
    }

    private static Readiness found(Headroom left) {
        return Readiness.of(
                ClusterFiles.orders("pg%d", "10.0.0.%d", ""),
                Map.of("pg1", Fit.node(1).left(left).build()),
                List.of(),
                Instant.EPOCH);
    }
}
