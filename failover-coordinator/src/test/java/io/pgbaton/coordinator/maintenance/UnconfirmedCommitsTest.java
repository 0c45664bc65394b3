package io.pgbaton.coordinator.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.Topology.Unconfirmed;
import io.pgbaton.coordinator.domain.evidence.LastAnswer;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnconfirmedCommitsTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Topology BOTH =
            new Topology(Epoch.FIRST, "pg1", rule(1, "pg2", "pg3"), null, 1, Instant.EPOCH, "");
    private static final String NAMES = BOTH.rule().standbyNames().value();

    private long nanos;
    private final UnconfirmedCommits commits = new UnconfirmedCommits(() -> nanos);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ANY 1 ("pg2", "pg3")         | false |
                    ANY 1 ("pg2", "pg3")         |       |
                    ANY 1 ("pg2")                | false |
                    ANY 1 ("pgbaton_none")       | false |
                    ANY 1 ("pgbaton_fenced_2")   | false |
                    ''                           | false | RULE_EDITED
                    *                            | false | RULE_EDITED
                    ANY 1 ("pg2", "pg3", barman) | false | RULE_EDITED
                    ''                           | true  | RULE_EDITED
                    ANY 1 ("pg2", "pg3")         | true  | SYNCHRONOUS_COMMIT
                    """)
    void shouldFindTheSettingsThatBypassTheCurrentAndThePendingRule(
            String names, @Nullable Boolean local, @Nullable Unconfirmed cause) {
        // Given
        Topology topology = BOTH.withPending(rule(1, "pg2"));
        commits.check(topology, null);
        nanos += LONG.toNanos();

        // When
        Topology found = commits.check(topology, answer(names, local, Duration.ZERO));

        // Then
        assertThat(found.unconfirmed()).isEqualTo(cause);
        assertThat(found.rules().stream().allMatch(QuorumRule::synchronous))
                .isEqualTo(cause == null);
    }

    @Test
    void shouldIgnoreTheLastAnswerOfAPrimaryThatFailedRightAfterARuleChange() {
        // Given
        Topology shrunk = BOTH.withRule(rule(1, "pg2"), "");
        commits.check(BOTH, null);
        commits.check(shrunk, null);

        // When
        nanos += LONG.toNanos();

        // Then
        assertThat(commits.check(shrunk, answer(NAMES, false, LONG))).isEqualTo(shrunk);
        assertThat(commits.check(shrunk, answer(NAMES, false, Duration.ZERO)).ruleWasEdited())
                .isTrue();
    }

    @Test
    void shouldUseTheLastAnswerOfAPrimaryThatFailedBeforeThisDeciderBegan() {
        assertThat(commits.check(BOTH, answer("", false, Duration.ZERO))).isEqualTo(BOTH);
        assertThat(commits.check(BOTH, answer("", false, LONG)).ruleWasEdited()).isTrue();
    }

    @Test
    void shouldKeepTheCauseUntilARuleIsConfirmed() {
        // Given
        Topology edited = BOTH.withUnconfirmed(Unconfirmed.RULE_EDITED);
        Topology local = BOTH.withUnconfirmed(Unconfirmed.SYNCHRONOUS_COMMIT);

        // Then
        assertThat(commits.check(edited, answer(NAMES, true, LONG))).isEqualTo(edited);
        assertThat(commits.check(local, answer(NAMES, false, LONG))).isEqualTo(local);
        assertThat(UnconfirmedCommits.remaining(edited, state(NAMES, true)))
                .isEqualTo(Unconfirmed.SYNCHRONOUS_COMMIT);
        assertThat(UnconfirmedCommits.remaining(local, state(NAMES, null)))
                .isEqualTo(Unconfirmed.SYNCHRONOUS_COMMIT);
        assertThat(UnconfirmedCommits.remaining(local, state(NAMES, false))).isNull();
    }

    @Test
    void shouldFindNothingWithAsynchronousReplication() {
        // Given
        Topology asynchronous = BOTH.withRule(rule(0, "pg2"), "");

        // Then
        assertThat(commits.check(asynchronous, answer("*", true, LONG))).isEqualTo(asynchronous);
    }

    private static QuorumRule rule(int n, String... voters) {
        return new QuorumRule(Epoch.FIRST, "pg1", new TreeSet<>(List.of(voters)), n);
    }

    private static LastAnswer answer(String names, @Nullable Boolean local, Duration age) {
        return new LastAnswer(state(names, local), age);
    }

    private static NodeState state(String names, @Nullable Boolean local) {
        return new NodeState(
                false, 1, "0/5", null, null, false, false, names, null, "7000", 170011, List.of(),
                null, List.of(), Map.of(), null, null, null, null, local);
    }
}
