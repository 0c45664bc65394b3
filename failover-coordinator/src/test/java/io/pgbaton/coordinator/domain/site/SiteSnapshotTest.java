package io.pgbaton.coordinator.domain.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.site.SiteNote;
import io.pgbaton.coordinator.domain.SiteViewBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SiteSnapshotTest {

    private final SiteViewBuilder siteB = new SiteViewBuilder("b", "");

    @Test
    void shouldNotRewindANodeAgainWhenTheLinkFailsAfterItsRewind() {
        siteB.disconnected("pg4", 1, "pg1").disconnected("pg5", 2, "pg2");

        assertThat(siteB.now().stillDiverged(note(Rejoin.How.REWOUND))).containsOnlyKeys("pg4");
    }

    @Test
    void shouldRecloneANodeThatLacksWalUnlessItStreams() {
        siteB.standby("pg4", 2, "pg2", 0).disconnected("pg5", 2, "pg2");

        assertThat(siteB.now().stillDiverged(note(Rejoin.How.RECLONED))).containsOnlyKeys("pg5");
    }

    private static SiteNote.Serving note(Rejoin.How remedy) {
        return new SiteNote.Serving(
                SiteViewBuilder.topology(2, "pg2", "pg3"),
                Map.of("pg4", remedy, "pg5", remedy),
                null);
    }
}
