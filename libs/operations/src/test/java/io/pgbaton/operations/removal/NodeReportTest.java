package io.pgbaton.operations.removal;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeReportTest {

    static final Topology TOPOLOGY =
            new Topology(
                    new Epoch(2),
                    "pg1",
                    new QuorumRule(new Epoch(2), "pg1", new TreeSet<>(Set.of("pg2", "pg3")), 1),
                    null,
                    2,
                    Instant.EPOCH,
                    "failover");

    @ParameterizedTest
    @CsvSource({
        "pg1, false, false,              , 2_7, 2 2, true,",
        "pg2, true,  false, pgbaton_2_pg2, 2_7,    , true,",
        "pg1, false, false,              , 2_7, 1 1, true,  not yet permitted to archive",
        "pg1, false, true,               , 2_7, 2 2, true,  does not accept writes",
        "pg1, true,  false,              , 2_7, 2 2, true,  does not accept writes",
        "pg1, false, false,              , 3_9, 2 2, true,  has a record of epoch 3",
        "pg1, false, false,              , 2_7, 2 2, false, run grants.sql again",
        "pg2, false, false,              , 1_5, 1 1, true,  pg2 is not streaming from pg1",
        "pg2, true,  false, pgbaton_1_pg2, 1_5,    , true,  pg2 is not streaming from pg1"
    })
    void shouldObjectToANodeThatCouldNotContinueInItsRole(
            String node,
            boolean standby,
            boolean readOnly,
            @Nullable String slot,
            String promise,
            @Nullable String permit,
            boolean granted,
            @Nullable String objection) {
        // Given
        NodeReport report =
                new NodeReport(
                        node,
                        standby,
                        readOnly,
                        slot,
                        Promise.parse(promise),
                        permit,
                        null,
                        granted);

        // When
        String found = report.objection(TOPOLOGY, true).orElse("none");

        // Then
        assertThat(found).contains(objection == null ? "none" : objection);
    }

    @Test
    void shouldRecognizeAReleasedPrimaryOnlyByItsOwnCurrentMarker() {
        // Given, When, Then
        assertThat(withMarker("pg1 primary 2_7").isReleasedPrimary()).isTrue();
        assertThat(withMarker("pg1 primary 2_6").isReleasedPrimary()).isFalse();
        assertThat(withMarker("pg1 standby 2_7").isReleasedPrimary()).isFalse();
        assertThat(withMarker("pg2 primary 2_7").isReleasedPrimary()).isFalse();
    }

    private static NodeReport withMarker(String marker) {
        return new NodeReport("pg1", false, false, null, Promise.parse("2_7"), null, marker, true);
    }
}
