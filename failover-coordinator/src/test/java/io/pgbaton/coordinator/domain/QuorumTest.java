package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class QuorumTest {

    private static final QuorumRule SEALED = Fixtures.rule(3, "pg1", 1, "pg2", "pg3");
    private static final QuorumRule PENDING = Fixtures.rule(3, "pg1", 1, "pg2");
    private static final QuorumRule UNSEALED = Fixtures.rule(4, "pg2", 1, "pg3", "pg4");

    @Test
    void shouldNeedEnoughOfEveryRule() {
        // Given
        List<QuorumRule> rules = List.of(SEALED, UNSEALED);

        // When
        List<Boolean> enough =
                List.of(
                        Quorum.hasEnoughRevoked(rules, Set.of("pg2", "pg3")),
                        Quorum.hasEnoughRevoked(rules, Set.of("pg3", "pg4")),
                        Quorum.hasEnoughRevoked(rules, Set.of("pg2", "pg3", "pg4")));

        // Then
        assertThat(enough).containsExactly(false, false, true);
    }

    @Test
    void shouldNeverBeEnoughWithoutARule() {
        // When
        boolean enough = Quorum.hasEnoughRevoked(List.of(), Set.of("pg2", "pg3"));

        // Then
        assertThat(enough).isFalse();
    }

    @Test
    void shouldCountTheCurrentAndThePendingRule() {
        // Given
        Topology topology = Fixtures.topology(SEALED).withPending(PENDING);

        // When
        List<QuorumRule> rules = Quorum.rules(topology, List.of());

        // Then
        assertThat(rules).containsExactly(SEALED, PENDING);
    }

    /**
     * V7: whatever the epoch's outcome, clients may have committed under the rule of an unsealed
     * candidate.
     */
    @ParameterizedTest
    @EnumSource(names = "SEALED", mode = EnumSource.Mode.EXCLUDE)
    void shouldCountTheRuleOfALaterEpochThatIsNotSealed(EpochRecord.Outcome outcome) {
        // When
        List<QuorumRule> rules =
                Quorum.rules(
                        Fixtures.topology(SEALED),
                        List.of(
                                record(3, EpochRecord.Outcome.SEALED, SEALED),
                                record(4, outcome, UNSEALED)));

        // Then
        assertThat(rules).containsExactly(SEALED, UNSEALED);
    }

    @Test
    void shouldNotCountRulesThatASealHasSuperseded() {
        // Given
        List<EpochRecord> epochs =
                List.of(
                        record(2, EpochRecord.Outcome.ABANDONED, Fixtures.rule(2, "pg4", 1, "pg9")),
                        record(3, EpochRecord.Outcome.BEGUN, Fixtures.rule(3, "pg4", 1, "pg9")),
                        record(4, EpochRecord.Outcome.SEALED, UNSEALED),
                        record(5, EpochRecord.Outcome.BEGUN, null));

        // When
        List<QuorumRule> rules = Quorum.rules(Fixtures.topology(SEALED), epochs);

        // Then
        assertThat(rules).containsExactly(SEALED);
    }

    private static EpochRecord record(
            int epoch,
            EpochRecord.Outcome outcome,
            @org.jspecify.annotations.Nullable QuorumRule rule) {
        return new EpochRecord(new Epoch(epoch), outcome, rule, null, List.of());
    }
}
