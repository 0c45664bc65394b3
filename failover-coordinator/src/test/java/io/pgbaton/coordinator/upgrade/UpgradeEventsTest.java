package io.pgbaton.coordinator.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.events.UpgradeAdvanced;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UpgradeEventsTest {

    private static final Instant NOW = Instant.parse("2026-12-23T15:00:00Z");

    private final MajorUpgrade asked =
            MajorUpgrade.request("id", "ann", NOW, 17, 18, "", "pg2-18", "pg1");

    @Test
    void shouldPublishEachStateOnce() {
        // Given
        MajorUpgrade begun = asked.withState(State.BUILDING, "pg2-18 copies pg2");

        // When
        Optional<UpgradeAdvanced> first = news(asked, begun);
        Optional<UpgradeAdvanced> step =
                news(begun, begun.withState(State.BUILDING, "pg2-18 replays"));
        Optional<UpgradeAdvanced> done = news(begun, begun.withState(State.FOLLOWING, null));

        // Then
        assertThat(first.orElseThrow().text())
                .endsWith("the servers for 18 are being created; pg2-18 copies pg2");
        assertThat(step).isEmpty();
        assertThat(done.orElseThrow().state()).isEqualTo("FOLLOWING");
        assertThat(done.orElseThrow().serves()).isEqualTo(17);
    }

    private static Optional<UpgradeAdvanced> news(MajorUpgrade before, MajorUpgrade now) {
        return UpgradeEvents.of("orders", before, now, NOW);
    }
}
