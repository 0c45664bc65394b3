package io.pgbaton.coordinator.patroni;

import static io.pgbaton.coordinator.patroni.PatroniKeys.NOON;
import static io.pgbaton.coordinator.patroni.PatroniKeys.judged;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StayingPrimaryTest {

    private static final Instant TIMEOUT = NOON.plusSeconds(1);
    private static final Instant LATER = NOON.plus(StayingPrimary.ANNOUNCEMENT_TIMEOUT);

    private final PatroniKeys patroni = new PatroniKeys();

    @Test
    void shouldResumeClientsAfterAFalseAlarm() {
        // When, Then
        assertThat(serves(journal(Journal.Kind.FAILOVER), new Verdict.Healthy(), TIMEOUT)).isTrue();
    }

    @Test
    void shouldNotResumeClientsWhileThePrimaryIsDown() {
        // When, Then
        assertThat(serves(journal(Journal.Kind.FAILOVER), new Verdict.Dead(), TIMEOUT)).isFalse();
    }

    /** A previous decider may have sent a switchover request that Patroni has not yet recorded. */
    @Test
    void shouldNotResumeClientsBeforePatroniCanHaveRecordedARequest() {
        // Given
        Journal open = journal(Journal.Kind.SWITCHOVER);

        // When, Then
        assertThat(serves(open, new Verdict.Healthy(), TIMEOUT)).isFalse();
        assertThat(serves(open, new Verdict.Healthy(), LATER)).isTrue();
    }

    @Test
    void shouldResumeClientsImmediatelyIfTheRequestIsKnownToHaveFailed() {
        // Given
        Journal refused =
                journal(Journal.Kind.SWITCHOVER)
                        .withStep(new Journal.Step(Journal.GIVEN_UP, NOON, 0, "refused"));

        // When, Then
        assertThat(serves(refused, new Verdict.Healthy(), TIMEOUT)).isTrue();
    }

    @Test
    void shouldNotResumeClientsWhilePatroniHasASwitchoverRequest() {
        // Given
        patroni.keys.put("failover", "{\"leader\":\"pg1\",\"member\":\"pg2\"}");

        // When, Then
        assertThat(serves(journal(Journal.Kind.SWITCHOVER), new Verdict.Healthy(), LATER))
                .isFalse();
    }

    private boolean serves(Journal open, Verdict verdict, Instant now) {
        return StayingPrimary.canResumeClients(open, patroni.state(), judged(verdict), now);
    }

    private static Journal journal(Journal.Kind kind) {
        return Journal.begin(new Epoch(5), 1, kind, "pg1", "a test", NOON);
    }
}
