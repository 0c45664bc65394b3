package io.pgbaton.coordinator.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Rejoin;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DivergedNodesTest {

    private static final Epoch EPOCH = new Epoch(1000);
    private static final Lsn REPLAYED = Lsn.parse("0/9000000");

    private long seconds;
    private final DivergedNodes nodes =
            new DivergedNodes(() -> Duration.ofSeconds(seconds).toNanos());

    @BeforeEach
    void diverge() {
        nodes.add("pg1", EPOCH, Rejoin.How.REWOUND, REPLAYED);
    }

    @Test
    void shouldCompareAnUnchangedNodeAgainOnlyAfterTheInterval() {
        // When
        seconds = 29;
        nodes.forgetOutdated(EPOCH, _ -> Optional.of(REPLAYED));

        // Then
        assertThat(nodes.isRepairDue("pg1")).isFalse();
        assertThat(nodes.isRepairDue("pg2")).isTrue();

        // When
        seconds = 30;

        // Then
        assertThat(nodes.isRepairDue("pg1")).isTrue();
    }

    @Test
    void shouldKeepTheRepairOfANodeThatIsBeingRestarted() {
        // When
        nodes.forgetOutdated(EPOCH, _ -> Optional.empty());

        // Then
        assertThat(nodes.repairs()).containsExactly(entry("pg1", Rejoin.How.REWOUND));
    }

    @Test
    void shouldRepairANodeAtOnceWhenItsDataHasChanged() {
        // When
        nodes.forgetOutdated(EPOCH, _ -> Optional.of(Lsn.parse("0/8000000")));

        // Then
        assertThat(nodes.isRepairDue("pg1")).isTrue();
        assertThat(nodes.repairs()).isEmpty();
    }

    @Test
    void shouldRepairANodeAtOnceInANewEpoch() {
        // When
        nodes.forgetOutdated(new Epoch(1001), _ -> Optional.of(REPLAYED));

        // Then
        assertThat(nodes.isRepairDue("pg1")).isTrue();
        assertThat(nodes.repairs()).isEmpty();
    }
}
