package io.pgbaton.cluster.domain.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.site.SiteRecord.BranchPoint;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SiteRecordTest {

    private static final BranchPoint FIRST =
            new BranchPoint(new Epoch(2), new Fork(1, new Lsn(1000), null), true);
    private static final BranchPoint SECOND =
            new BranchPoint(new Epoch(4), new Fork(3, new Lsn(2000), null), false);

    @Test
    void shouldKeepTheEarlierBranchPointOfANodeThatHasNotRejoined() {
        // Given
        SiteRecord record =
                SiteRecord.NONE
                        .withBranchPoint(List.of("a1", "a2"), FIRST)
                        .withRejoined(List.of("a2"));

        // When
        SiteRecord again = record.withBranchPoint(List.of("a1", "a2"), SECOND);

        // Then
        assertThat(record.branchPoint("a2")).isEmpty();
        assertThat(again.branchPoint("a1")).contains(FIRST);
        assertThat(again.branchPoint("a2")).contains(SECOND);
    }

    @Test
    void shouldNotAcceptARestartedServerAsAWitness() {
        // When
        SiteRecord record = SiteRecord.NONE.witnessedBy(Map.of("a1", "100"));

        // Then
        assertThat(record.isWitness("a1", "100")).isTrue();
        assertThat(record.isWitness("a1", "200")).isFalse();
        assertThat(record.isWitness("a2", "100")).isFalse();
    }

    @Test
    void shouldKeepItsOtherFieldsWhenOneChanges() {
        // Given
        Map<String, String> witnesses = Map.of("a1", "100");
        Map<String, Rejoin.How> diverged = Map.of("a2", Rejoin.How.REWOUND);

        // When
        SiteRecord record =
                SiteRecord.NONE
                        .witnessedBy(witnesses)
                        .withBranchPoint(List.of("a2"), FIRST)
                        .replaced(new Epoch(2))
                        .withAstray(diverged);

        // Then
        assertThat(record)
                .isEqualTo(new SiteRecord(new Epoch(2), witnesses, Map.of("a2", FIRST), diverged));
    }
}
