package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.store.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that values survive a round trip through etcd unchanged, because a successor decider bases
 * its decisions on them.
 */
class StoredFormTest {

    private static final Instant AT = Instant.parse("2026-01-02T03:04:05.678Z");

    private final QuorumRule rule =
            new QuorumRule(new Epoch(5), "pg2", new TreeSet<>(List.of("pg3", "pg4")), 1);
    private final Journal journal =
            Journal.begin(new Epoch(5), 42, Journal.Kind.SWITCHOVER, "pg1", "asked", AT)
                    .withPhase(RecoveryPhase.REVOKING)
                    .withCandidate(
                            new Journal.Candidate(
                                    "pg2",
                                    rule,
                                    new Fork(
                                            3, Lsn.parse("16/B374D848"), Lsn.parse("16/B374D800"))),
                            Map.of("pg3", "cp '%f' \"%p\""))
                    .withStep(new Journal.Step("own", AT, 1.25, null));

    @Test
    void shouldReadBackAJournal() {
        // When
        Journal read = Json.read(Json.write(journal), Journal.class);

        // Then
        assertThat(read).isEqualTo(journal);
    }

    /**
     * A decider of an earlier version may have crashed in one of these phases, and its successor
     * must be able to continue.
     */
    @ParameterizedTest
    @CsvSource({"CHOSEN, PROMOTING", "ARMED, PROMOTING", "REPOINTING, SEALING"})
    void shouldReadAPhaseThatEarlierVersionsHad(String known, RecoveryPhase now) {
        // Given
        String stored = Json.write(journal).replace("\"PROMOTING\"", "\"" + known + "\"");

        // When
        Journal read = Json.read(stored, Journal.class);

        // Then
        assertThat(stored).contains(known);
        assertThat(read.phase()).isEqualTo(now);
    }

    @Test
    void shouldReadBackATopology() {
        // Given
        Topology topology = new Topology(new Epoch(5), "pg2", rule, rule, 3, AT, "why");

        // When
        Topology read = Json.read(Json.write(topology), Topology.class);

        // Then
        assertThat(read).isEqualTo(topology);
    }

    @Test
    void shouldReadBackAnEpochRecord() {
        // Given
        EpochRecord record =
                new EpochRecord(
                        new Epoch(5),
                        EpochRecord.Outcome.ABANDONED,
                        rule,
                        journal.withPhase(RecoveryPhase.ABANDONED),
                        List.of("pg2", "pg3"));

        // When
        EpochRecord read = Json.read(Json.write(record), EpochRecord.class);

        // Then
        assertThat(read).isEqualTo(record);
    }

    @Test
    void shouldStoreASeverityByItsLabelAndKeepAnUnknownOne() {
        // Given
        String stored = Json.write(new FiringAlert("pg1", "a", Severity.CRITICAL, "b", "c", AT));

        // When
        FiringAlert known = Json.read(stored, FiringAlert.class);
        FiringAlert unknown = Json.read(stored.replace("critical", "notice"), FiringAlert.class);

        // Then
        assertThat(stored).contains("\"severity\":\"critical\"");
        assertThat(known.hasSeverity(Severity.CRITICAL)).isTrue();
        assertThat(unknown.severity()).isEqualTo("notice");
        assertThat(Severity.values()).noneMatch(unknown::hasSeverity);
    }
}
