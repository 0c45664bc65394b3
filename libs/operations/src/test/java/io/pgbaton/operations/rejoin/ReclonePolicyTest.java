package io.pgbaton.operations.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.spec.ClusterFiles;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Epoch 5 promotes pg2, and leaves timeline 3. */
class ReclonePolicyTest {

    private static final Fork FORK = new Fork(3, new Lsn(1000), null);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                                   | FAILOVER   | own         | 3 | true",
                "rejoin: { reclone: ask }             | FAILOVER   | own         | 3 | false",
                "''                                   | FAILOVER   | ordered     | 3 | false",
                "rejoin: { reclone: automatic }       | FAILOVER   | ordered     | 3 | false",
                "''                                   | FAILOVER   | unconfirmed | 3 | false",
                "''                                   | FAILOVER   | ordered     | 0 | false",
                "''                                   | FAILOVER   | ordered     | 4 | true",
                "durability: { whenShort: degrade }   | FAILOVER   | own         | 3 | false",
                "durability: { whenShort: degrade }   | FAILOVER   | own         | 4 | true",
                "durability: { whenShort: degrade }   | SWITCHOVER | own         | 3 | true"
            })
    void shouldRecloneOnlyDataThatCannotBeTheOnlyCopy(
            String setting, Journal.Kind kind, String step, int timeline, boolean allowed) {
        assertThat(
                        policy(setting, sealed(kind, step))
                                .objection("pg1", null, () -> timeline)
                                .isEmpty())
                .isEqualTo(allowed);
    }

    @Test
    void shouldRememberAsynchronousReplicationThatWasTurnedOffSince() {
        // Given
        EpochRecord before =
                new EpochRecord(
                        new Epoch(4), EpochRecord.Outcome.SEALED, rule(4, 0), null, List.of());

        // Then
        assertThat(
                        policy("", before, sealed(Journal.Kind.FAILOVER, "own"))
                                .objection("pg1", null, () -> 3))
                .isPresent();
    }

    @Test
    void shouldNotTrustTheTimelineOfAnAbandonedPromotion() {
        // Given
        EpochRecord abandoned =
                new EpochRecord(
                        new Epoch(4),
                        EpochRecord.Outcome.ABANDONED,
                        rule(4, 1),
                        null,
                        List.of("pg1"));

        // Then
        assertThat(
                        policy("", abandoned, sealed(Journal.Kind.FAILOVER, "ordered"))
                                .objection("pg1", null, () -> 4))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void shouldAskOnlyAfterAForcedChangeOfSite(boolean forced) {
        assertThat(
                        policy("")
                                .objection(
                                        "pg1",
                                        new SiteRecord.BranchPoint(new Epoch(5), FORK, forced),
                                        () -> 3)
                                .isPresent())
                .isEqualTo(forced);
    }

    private static ReclonePolicy policy(String setting, EpochRecord... epochs) {
        return new ReclonePolicy(
                ClusterFiles.orders("pg%d", "10.0.0.%d", "  " + setting + "\n"), List.of(epochs));
    }

    private static EpochRecord sealed(Journal.Kind kind, String step) {
        Journal journal =
                new Journal(
                        new Epoch(5),
                        1,
                        kind,
                        RecoveryPhase.DONE,
                        "pg1",
                        "why",
                        new Journal.Candidate("pg2", rule(5, 1), FORK),
                        Map.of(),
                        Instant.EPOCH,
                        List.of(new Journal.Step(step, Instant.EPOCH, 0, null)));
        return new EpochRecord(
                new Epoch(5), EpochRecord.Outcome.SEALED, rule(5, 1), journal, List.of());
    }

    private static QuorumRule rule(int epoch, int n) {
        return new QuorumRule(new Epoch(epoch), "pg2", new TreeSet<>(List.of("pg3")), n);
    }
}
