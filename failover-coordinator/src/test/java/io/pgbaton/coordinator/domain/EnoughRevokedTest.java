package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Tests I3 by enumeration instead of by its formula: every pair of quorum rules with up to four
 * voters, against every set of revoked voters.
 */
class EnoughRevokedTest {

    private static final List<String> STANDBYS = List.of("pg2", "pg3", "pg4", "pg5");
    private static final List<Set<String>> SETS = subsets();

    @Test
    void I3_shouldOverlapEverySetThatMayHaveAcknowledgedUnderTheCurrentOrPendingRule() {
        for (QuorumRule current : rules(3, "pg1")) {
            for (QuorumRule pending : rules(3, "pg1")) {
                // Given
                Topology topology = Fixtures.topology(current).withPending(pending);

                // When
                List<QuorumRule> counted = Quorum.rules(topology, List.of());

                // Then
                assertNothingCanBeMissed(counted, current, pending);
            }
        }
    }

    @Test
    void I3_shouldOverlapEverySetThatMayHaveAcknowledgedUnderAnUnsealedRule() {
        for (QuorumRule current : rules(3, "pg1")) {
            for (QuorumRule unsealed : rules(4, "pg2")) {
                // Given
                EpochRecord abandoned =
                        new EpochRecord(
                                unsealed.epoch(),
                                EpochRecord.Outcome.ABANDONED,
                                unsealed,
                                null,
                                List.of());

                // When
                List<QuorumRule> counted =
                        Quorum.rules(Fixtures.topology(current), List.of(abandoned));

                // Then
                assertNothingCanBeMissed(counted, current, unsealed);
            }
        }
    }

    @Test
    void I3_shouldMakeAnyTwoRecoveriesOverlap() {
        for (QuorumRule rule : rules(3, "pg1")) {
            // When
            List<Set<String>> enough =
                    SETS.stream()
                            .filter(set -> Quorum.hasEnoughRevoked(List.of(rule), set))
                            .toList();

            // Then
            for (Set<String> one : enough) {
                assertThat(enough).as(rule.toString()).allMatch(other -> meet(one, other));
            }
        }
    }

    private static void assertNothingCanBeMissed(
            Collection<QuorumRule> counted, QuorumRule... inUse) {
        for (Set<String> revoked : SETS) {
            if (!Quorum.hasEnoughRevoked(counted, revoked)) {
                continue;
            }
            for (QuorumRule rule : inUse) {
                Set<String> left = new TreeSet<>(rule.voters());
                left.removeAll(revoked);
                assertThat(left.size())
                        .as("%s revoked of %s: the others acknowledge, or have", revoked, rule)
                        .isLessThan(rule.n());
            }
        }
    }

    private static boolean meet(Set<String> one, Set<String> other) {
        return !Collections.disjoint(one, other);
    }

    private static List<QuorumRule> rules(int epoch, String primary) {
        List<QuorumRule> rules = new ArrayList<>();
        for (Set<String> voters : SETS) {
            for (int n = 1; n <= voters.size() && !voters.contains(primary); n++) {
                rules.add(new QuorumRule(new Epoch(epoch), primary, new TreeSet<>(voters), n));
            }
        }
        return rules;
    }

    private static List<Set<String>> subsets() {
        List<Set<String>> subsets = new ArrayList<>();
        for (int bits = 0; bits < 1 << STANDBYS.size(); bits++) {
            Set<String> subset = new TreeSet<>();
            for (int i = 0; i < STANDBYS.size(); i++) {
                if ((bits >> i & 1) == 1) {
                    subset.add(STANDBYS.get(i));
                }
            }
            subsets.add(subset);
        }
        return subsets;
    }
}
