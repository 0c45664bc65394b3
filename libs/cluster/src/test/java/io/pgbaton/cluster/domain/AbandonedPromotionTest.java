package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Tests which nodes' WAL may contain the promotion of an abandoned epoch (I13, 6). */
class AbandonedPromotionTest {

    private static final List<String> NODES = List.of("pg1", "pg2", "pg3");

    @Test
    void shouldIncludeTheCandidateOnceThePromotionMayHaveBeenSent() {
        // When
        Set<String> promoted = in(RecoveryPhase.PROMOTING).nodesThatMayHavePromotion(NODES);

        // Then
        assertThat(promoted).containsExactly("pg2");
    }

    @Test
    void shouldIncludeAllNodesOnceOthersMayFollowTheCandidate() {
        // When
        Set<String> promoted = in(RecoveryPhase.SEALING).nodesThatMayHavePromotion(NODES);

        // Then
        assertThat(promoted).containsExactly("pg1", "pg2", "pg3");
    }

    @Test
    void shouldIncludeNoNodeIfNoCandidateWasChosen() {
        // Given
        Journal revoking = begun();
        Journal readopting = begun().withPhase(RecoveryPhase.READOPTING);

        // When, Then
        assertThat(revoking.nodesThatMayHavePromotion(NODES)).isEmpty();
        assertThat(readopting.nodesThatMayHavePromotion(NODES)).isEmpty();
    }

    private static Journal in(RecoveryPhase phase) {
        QuorumRule rule = new QuorumRule(new Epoch(5), "pg2", new TreeSet<>(List.of("pg3")), 1);
        Journal promoting =
                begun().withCandidate(
                                new Journal.Candidate(
                                        "pg2", rule, new Fork(1, new Lsn(1000), null)),
                                Map.of());
        return phase == RecoveryPhase.PROMOTING ? promoting : promoting.withPhase(phase);
    }

    private static Journal begun() {
        return Journal.begin(new Epoch(5), 42, Journal.Kind.FAILOVER, "pg1", "dead", Instant.EPOCH);
    }
}
