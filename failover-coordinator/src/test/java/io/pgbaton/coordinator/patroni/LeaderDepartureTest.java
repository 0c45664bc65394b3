package io.pgbaton.coordinator.patroni;

import static io.pgbaton.coordinator.patroni.PatroniKeys.judged;
import static io.pgbaton.coordinator.patroni.PatroniKeys.node;
import static io.pgbaton.coordinator.patroni.PatroniKeys.seen;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderDepartureTest {

    private static final String MOVE = "{\"leader\":\"pg1\",\"member\":\"pg2\"}";

    private final PatroniKeys patroni = new PatroniKeys();
    private Verdict verdict = new Verdict.Healthy();
    private Evidence evidence = seen(node(false, 3));

    @Test
    void shouldNotPauseClientsWhileThePrimaryIsTheLeader() {
        // When, Then
        assertThat(departure()).isEmpty();
    }

    /** While Patroni is paused or in failsafe mode, a healthy primary may have no leader key. */
    @Test
    void shouldIgnoreAMissingLeaderKeyWhileThePrimaryAcceptsWrites() {
        // Given
        patroni.keys.remove("leader");

        // When, Then
        assertThat(departure()).isEmpty();
    }

    @Test
    void shouldDetectThatAnotherMemberIsTheLeader() {
        // Given
        patroni.keys.put("leader", "pg2");

        // When, Then
        assertThat(departure().map(LeaderDeparture::reason))
                .contains("Patroni's new leader is pg2");
    }

    @Test
    void shouldPauseClientsAsSoonAsPatroniReceivesARequest() {
        // Given
        patroni.keys.put("failover", MOVE);

        // When, Then
        assertThat(departure().map(LeaderDeparture::kind)).contains(Journal.Kind.SWITCHOVER);
    }

    @Test
    void shouldNotPauseClientsForARequestThatAPausedPatroniIgnores() {
        // Given
        patroni.keys.put("failover", MOVE);
        patroni.keys.put("config", "{\"pause\":true}");

        // When, Then
        assertThat(departure()).isEmpty();
    }

    @Test
    void shouldPauseClientsWhileADeadPrimaryStillHasTheLeaderKey() {
        // Given
        verdict = new Verdict.Dead();
        evidence = seen(null);

        // When, Then
        assertThat(departure().map(LeaderDeparture::kind)).contains(Journal.Kind.FAILOVER);
    }

    @Test
    void shouldDetectThatThePrimaryReleasedTheLeaderKey() {
        // Given
        patroni.keys.remove("leader");
        evidence = seen(node(true, 3));

        // When, Then
        assertThat(departure().map(LeaderDeparture::reason).orElse(""))
                .contains("is no longer Patroni's leader");
    }

    @Test
    void shouldDetectAPromotionInPlace() {
        // Given
        evidence = seen(node(false, 4));

        // When, Then
        assertThat(departure().map(LeaderDeparture::reason).orElse("")).contains("promoted again");
    }

    private Optional<LeaderDeparture> departure() {
        return LeaderDeparture.of(
                PatroniKeys.topology(),
                patroni.state(),
                judged(verdict),
                evidence,
                PatroniKeys.NOON);
    }
}
