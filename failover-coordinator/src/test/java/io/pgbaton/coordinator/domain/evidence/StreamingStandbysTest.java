package io.pgbaton.coordinator.domain.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.EvidenceBuilder;
import io.pgbaton.coordinator.domain.Fixtures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamingStandbysTest {

    private static final ClusterSpec SPEC = Fixtures.spec(3);
    private static final Topology TOPOLOGY = Fixtures.topology(3, 1);

    /** Any other slot or address may belong to another primary. */
    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, 5432, pgbaton_3_pg2, true",
        "10.0.0.3, 5432, pgbaton_3_pg2, false",
        "10.0.0.1, 5433, pgbaton_3_pg2, false",
        "10.0.0.1, 5432, pgbaton_2_pg2, false",
        "10.0.0.1, 5432, pgbaton_3_pg3, false"
    })
    void shouldFindStandbysThatStreamFromThePrimaryThroughTheirSlot(
            String host, int port, String slot, boolean follows) {
        // Given
        Evidence evidence =
                new EvidenceBuilder()
                        .state("pg2", EvidenceBuilder.streamsFrom(host, port, slot), "a")
                        .cutOff("pg3")
                        .evidence();

        // When, Then
        assertThat(StreamingStandbys.of(SPEC, TOPOLOGY, evidence).contains("pg2"))
                .isEqualTo(follows);
        assertThat(StreamingStandbys.of(SPEC, TOPOLOGY, evidence)).doesNotContain("pg3");
        assertThat(StreamingStandbys.ofAnySlot(SPEC, evidence)).containsExactly("pg2");
    }

    /**
     * Otherwise the standby would be revoked and repointed again and again, although it may have
     * been following all along.
     */
    @Test
    void shouldNotTreatAStandbyAsMisdirectedIfItsWalReceiverIsUnreadable() {
        assertThat(StreamingStandbys.needsRepointing(EvidenceBuilder.standby("hidden", null)))
                .isFalse();
        assertThat(StreamingStandbys.needsRepointing(EvidenceBuilder.standby(null, null))).isTrue();
        assertThat(StreamingStandbys.needsRepointing(EvidenceBuilder.primary())).isFalse();
    }
}
