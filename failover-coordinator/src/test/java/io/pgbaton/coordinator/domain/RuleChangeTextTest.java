package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import org.junit.jupiter.api.Test;

/** Tests the text that describes a rule change to operators. */
class RuleChangeTextTest {

    private final QuorumRule both = Fixtures.rule(3, "pg1", 1, "pg2", "pg3");

    @Test
    void shouldReportAddedVoters() {
        // When
        String reported = RulePlan.describeChange(Fixtures.rule(3, "pg1", 1, "pg2"), both);

        // Then
        assertThat(reported)
                .isEqualTo("quorum rule changed to ANY 1 (\"pg2\", \"pg3\"): added pg3");
    }

    @Test
    void shouldReportDroppedVoters() {
        // When
        String reported =
                RulePlan.describeChange(
                        Fixtures.rule(3, "pg1", 1, "pg2", "pg3", "pg4"),
                        Fixtures.rule(3, "pg1", 1, "pg2"));

        // Then
        assertThat(reported).isEqualTo("quorum rule changed to ANY 1 (\"pg2\"): dropped pg3, pg4");
    }

    @Test
    void shouldReportHowManyStandbysAreRequired() {
        // When
        String reported = RulePlan.describeChange(both, Fixtures.rule(3, "pg1", 2, "pg2", "pg3"));

        // Then
        assertThat(reported)
                .isEqualTo("quorum rule changed to ANY 2 (\"pg2\", \"pg3\"): n from 1 to 2");
    }

    @Test
    void shouldReportThatCommitsWaitForNoStandby() {
        // When
        String reported = RulePlan.describeChange(both, Fixtures.rule(3, "pg1", 0, "pg2", "pg3"));

        // Then
        assertThat(reported).isEqualTo("quorum rule changed to n = 0 of [pg2, pg3]: n from 1 to 0");
    }

    @Test
    void shouldReportOnlyTheStandbyNamesIfTheRuleIsUnchanged() {
        assertThat(RulePlan.describeChange(both, both))
                .isEqualTo("quorum rule changed to ANY 1 (\"pg2\", \"pg3\")");
    }
}
