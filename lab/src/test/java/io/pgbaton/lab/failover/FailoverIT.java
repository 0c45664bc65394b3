package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * End-to-end failover tests on real servers: clients write through PgBouncer while hosts are
 * killed.
 */
class FailoverIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension static final SharedLab ADOPTED = new SharedLab();

    private static Lab lab;

    @BeforeAll
    static void takeLab() {
        lab = ADOPTED.lab();
    }

    @Test
    @Tag("core")
    void shouldLoseNothingWhenThePrimarysHostDies() {
        // Given
        String forecast = awaitForecastWithBothStandbys();

        // When
        DrillOutcome outcome = drill(FailoverDrill.Listener.NONE);

        // Then
        assertThat(outcome.good()).as("%s", outcome).isTrue();
        assertThat(forecast)
                .containsPattern(
                        "If %s is lost, .*%s.* takes over"
                                .formatted(outcome.oldPrimary(), outcome.writable().getFirst()));
        lab.reclone(outcome.oldPrimary(), outcome.writable().getFirst());
    }

    @Test
    void shouldFailOverWithoutKafka() {
        // When
        DrillOutcome outcome;
        try (FailoverDrill drill = FailoverDrill.withoutEvents(lab, 4, 100)) {
            outcome = drill.run(new KillBefore("kafka1"));
        }

        // Then
        assertThat(outcome.good()).as("%s", outcome).isTrue();
        assertThat(outcome.total()).as("the pool follows, too").isPresent();
        lab.reclone(outcome.oldPrimary(), outcome.writable().getFirst());
        lab.start("kafka1");
    }

    @Test
    void shouldEndWithOneSealedPrimaryWhenTheDeciderDiesWithIt() {
        // Given
        Key<Member> key = Key.decider(LabClusterFile.CLUSTER);
        String decider = ADOPTED.etcd().get(key).orElseThrow().id();

        // When
        DrillOutcome outcome = drill(new KillToo(decider));

        // Then
        assertThat(outcome.good()).as("%s", outcome).isTrue();
        lab.reclone(outcome.oldPrimary(), outcome.writable().getFirst());
        lab.start(decider);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(ADOPTED.etcd().get(key)).isPresent());
    }

    /** Tests I14: a fenced primary is never left fenced indefinitely [H1]. */
    @Test
    void shouldReadoptTheOldPrimaryWhenAFalseAlarmCoincidesWithALostVoter() {
        // Given
        EtcdJsonClient etcd = ADOPTED.etcd();
        Topology before = ADOPTED.topology();
        PostgresServer primary = lab.node(before.primary());
        FalseAlarm alarm = new FalseAlarm(lab, primary.name());
        try (LoadClient load = ADOPTED.load()) {

            // When
            alarm.raise();
            await().atMost(TIMEOUT)
                    .until(() ->
                            etcd.get(Key.recovery(LabClusterFile.CLUSTER))
                                    .filter(j -> j.phase() == RecoveryPhase.READOPTING)
                                    .isPresent());
            alarm.reconnectPrimary();
            long reachable = System.nanoTime();

            // Then
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(etcd.get(Key.topology(LabClusterFile.CLUSTER)))
                                    .hasValueSatisfying(now -> {
                                        assertThat(now.epoch()).isGreaterThan(before.epoch());
                                        assertThat(now.primary()).isEqualTo(primary.name());
                                    }));
            ADOPTED.awaitWrites(load);
            System.out.printf(
                    "%s serves again %d ms after it was reachable%n",
                    primary.name(), load.report(reachable).writeGap().toMillis());
            ADOPTED.assertWritesGoOn(load, primary.name());
        }
        alarm.end();
    }

    /**
     * Returns the output of {@code pgbaton status} once it names both standbys as successors. The
     * decider updates the forecast periodically, so it can still describe the previous test's
     * fault.
     */
    private static String awaitForecastWithBothStandbys() {
        Pattern takeover = Pattern.compile("is lost, pg\\d or pg\\d takes over");
        return await().atMost(TIMEOUT).until(() -> LabAdoption.status(lab), takeover.asPredicate());
    }

    private static DrillOutcome drill(FailoverDrill.Listener listener) {
        try (FailoverDrill drill = new FailoverDrill(lab, 4, 100)) {
            return drill.run(listener);
        }
    }

    /** Kills an additional host immediately before the primary's host. */
    private record KillBefore(String host) implements FailoverDrill.Listener {

        @Override
        public void before(String primary, long epoch) {
            lab.kill(host);
        }
    }

    /** Kills an additional host immediately after the primary's host. */
    private record KillToo(String host) implements FailoverDrill.Listener {

        @Override
        public void killed(String primary, Instant at) {
            lab.kill(host);
        }
    }
}
