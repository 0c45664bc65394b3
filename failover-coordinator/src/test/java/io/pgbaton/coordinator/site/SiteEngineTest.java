package io.pgbaton.coordinator.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Login;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.decider.DeciderFixture;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SiteEngineTest {

    private final DeciderFixture fixture = new DeciderFixture("");
    private final ClusterSpec spec = ClusterFiles.atSite("a", "");
    private int activeRounds;

    /** The first round can come before any node's reply, and the new site has no server yet. */
    @Test
    void shouldStayActiveWhenASecondSiteIsAddedBeforeAnyNodeHasResponded() {
        // Given
        FleetBudget fleet = new FleetBudget(FleetBudget.Limits.DEFAULT, () -> 1, Optional::empty);
        try (SiteEngine engine =
                new SiteEngine(
                        fixture.decider(fleet),
                        fixture.context.forOtherNodes(spec),
                        fixture.journalStore,
                        CountingEngine::new)) {
            // When
            engine.runRound(fixture.topology("pg1"), null);
            engine.runRound(fixture.topology("pg1"), null);
        }

        // Then
        assertThat(activeRounds).isEqualTo(2);
        assertThat(fixture.journalStore.site().record()).isEmpty();
    }

    private final class CountingEngine implements ActiveSiteEngine {
        @Override
        public void runRound(Topology topology, @Nullable Journal open) {
            activeRounds++;
        }

        @Override
        public ClusterSpec spec() {
            return spec;
        }

        @Override
        public List<Login> warmLogins() {
            return List.of();
        }

        @Override
        public boolean wasHealthy() {
            return true;
        }

        @Override
        public void refuse(Topology topology, String why) {}

        @Override
        public void publishTopology(Topology topology) {}

        @Override
        public void adopt() {}

        @Override
        public void close() {}
    }
}
