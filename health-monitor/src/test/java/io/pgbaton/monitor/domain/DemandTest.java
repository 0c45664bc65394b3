package io.pgbaton.monitor.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DemandTest {

    private static final int PROBES_PER_MINUTE = 240;

    private final Demand demand = new Demand();
    private long now;

    @BeforeEach
    void elect() {
        demand.setQuorum(true);
        demand.setDecider("orders", "c1");
    }

    @Test
    void shouldPublishTwiceAMinuteWhileTheDeciderPolls() {
        assertThat(publishedInAMinute("c1")).isEqualTo(2);
        assertThat(demand.isIdle("orders", now)).isTrue();
    }

    @Test
    void shouldCountAFailedClusterAsIdleUntilItsTurnComes() {
        demand.setPrimaryFailing("orders", true);
        demand.recordDisturbance("orders", now);

        demand.recordPoll("c1", Set.of("carts"), true, now);
        assertThat(demand.isIdle("orders", now)).isTrue();

        demand.recordPoll("c1", Set.of("orders"), true, now);
        assertThat(demand.isIdle("orders", now)).isFalse();
    }

    @Test
    void shouldNotAwaitATurnAfterThePollsHaveEnded() {
        demand.recordPoll("c1", Set.of("carts"), true, now);

        assertThat(demand.awaitsTurn("orders", now + Duration.ofSeconds(6).toNanos())).isFalse();
    }

    @Test
    void shouldPublishEveryProbeUnlessTheDeciderIsKnownToPoll() {
        assertThat(publishedInAMinute()).isEqualTo(PROBES_PER_MINUTE);
        assertThat(demand.isIdle("orders", now)).isFalse();
    }

    @Test
    void shouldPublishEveryProbeWhileOnlyTheDeciderOfAnotherClusterPolls() {
        demand.setDecider("carts", "c2");

        assertThat(publishedInAMinute("c2")).isEqualTo(PROBES_PER_MINUTE);
    }

    @Test
    void shouldPublishEveryProbeFiveSecondsAfterTheLastPoll() {
        publishedInAMinute("c1");

        assertThat(publishedInAMinute()).isGreaterThanOrEqualTo(PROBES_PER_MINUTE - 20);
    }

    @Test
    void shouldPublishEveryProbeForANewDeciderThatCannotPoll() {
        publishedInAMinute("c1");

        demand.setDecider("orders", "c2");

        assertThat(publishedInAMinute("c1")).isEqualTo(PROBES_PER_MINUTE);
    }

    @Test
    void shouldNotCountAClusterAsIdleThatItsDeciderCallsBusy() {
        demand.setDecider("carts", "c1");

        demand.recordPoll("c1", Set.of("orders"), false, now);
        assertThat(demand.isIdle("orders", now)).isFalse();
        assertThat(demand.isIdle("carts", now)).isTrue();

        demand.recordPoll("c1", Set.of("*"), false, now);
        assertThat(demand.isIdle("carts", now)).isFalse();
    }

    @Test
    void shouldNotCountAClusterAsIdleSoonAfterADisturbance() {
        publishedInAMinute("c1");

        demand.recordDisturbance("orders", now);
        assertThat(demand.isIdle("orders", now)).isFalse();

        publishedInAMinute("c1");
        assertThat(demand.isIdle("orders", now)).isTrue();
    }

    @Test
    void shouldStayQuietWhileEtcdIsDownUntilSomethingChanges() {
        publishedInAMinute("c1");

        demand.setQuorum(false);
        assertThat(publishedInAMinute()).isEqualTo(2);
        assertThat(demand.isIdle("orders", now)).isTrue();

        demand.recordDisturbance("orders", now);
        assertThat(demand.isIdle("orders", now)).isFalse();
        assertThat(publishedInAMinute()).isGreaterThanOrEqualTo(PROBES_PER_MINUTE / 6);
    }

    @Test
    void shouldStayQuietAfterTheDeciderHasLostItsLease() {
        publishedInAMinute("c1");

        demand.setDecider("orders", null);

        assertThat(publishedInAMinute()).isEqualTo(2);
        assertThat(demand.isIdle("orders", now)).isTrue();
    }

    @Test
    void shouldPublishEveryProbeWithoutEtcdIfTheLastDeciderDidNotPoll() {
        publishedInAMinute("c1");
        demand.setDecider("orders", "c2");

        demand.setQuorum(false);

        assertThat(publishedInAMinute()).isEqualTo(PROBES_PER_MINUTE);
    }

    @Test
    void shouldSpeedUpInAnOverloadOnlyForAFailingPrimary() {
        publishedInAMinute("c1");
        now += Duration.ofSeconds(6).toNanos();
        demand.claimPublication("orders", "pg1", now);

        demand.recordOverload(now);
        demand.recordDisturbance("orders", now);
        assertThat(demand.isIdle("orders", now)).isTrue();
        assertThat(demand.claimPublication("orders", "pg1", now)).isFalse();

        demand.setPrimaryFailing("orders", true);
        assertThat(demand.isIdle("orders", now)).isFalse();
        assertThat(demand.claimPublication("orders", "pg1", now)).isTrue();
    }

    @Test
    void shouldServeABusyClusterAgainHalfAMinuteAfterAnOverload() {
        demand.recordOverload(now);

        now += Duration.ofSeconds(30).toNanos();
        demand.recordPoll("c1", Set.of("orders"), false, now);
        assertThat(demand.isIdle("orders", now)).isTrue();

        assertThat(demand.isIdle("orders", now + 1)).isFalse();
    }

    @Test
    void shouldPublishEveryProbeInAnOverloadForADeciderThatHasNeverPolled() {
        demand.recordOverload(now);

        assertThat(publishedInAMinute()).isEqualTo(PROBES_PER_MINUTE);
    }

    private int publishedInAMinute(String... polling) {
        int published = 0;
        for (int probe = 0; probe < PROBES_PER_MINUTE; probe++) {
            now += Duration.ofMinutes(1).toNanos() / PROBES_PER_MINUTE;
            for (String coordinator : polling) {
                demand.recordPoll(coordinator, Set.of(), false, now);
            }
            published += demand.claimPublication("orders", "pg1", now) ? 1 : 0;
        }
        return published;
    }
}
