package io.pgbaton.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that {@code status} predicts a failover only while the stored outlook applies. */
class StatusOutlookTest {

    private static final String PROMISE = "pg3 takes over";
    private static final Epoch EPOCH = Samples.topology().epoch();

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void aHealthyCluster() {
        console.store
                .put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW))
                .put(Key.topology("orders"), Samples.topology())
                .put(Key.decider("orders"), new Member("c1", "127.0.0.61:8082", CommandConsole.NOW))
                .put(
                        Key.forecast("orders"),
                        new FailureForecast(
                                EPOCH, List.of(new FailureForecast.Loss("pg2", false, PROMISE))));
    }

    @Test
    void shouldPredictAFailoverIfNothingBlocksIt() {
        assertThat(status()).contains(PROMISE);
    }

    @Test
    void shouldReportFirstThatEtcdIsBehind() {
        // Given
        console.store.put(
                Key.refusal("orders"),
                new Refusal(
                        EPOCH,
                        Refusal.ETCD_BEHIND,
                        "etcd is behind",
                        Map.of(),
                        CommandConsole.NOW));

        // When, then
        assertThat(status())
                .startsWith("No failover is possible: etcd is behind.")
                .contains("no standby can be promoted")
                .doesNotContain(PROMISE, "is the primary");
    }

    @Test
    void shouldReportThatAFailoverIsBlocked() {
        // Given
        console.store
                .put(
                        Key.recovery("orders"),
                        Journal.begin(
                                EPOCH.next(),
                                1,
                                Journal.Kind.FAILOVER,
                                "pg2",
                                "dead",
                                CommandConsole.NOW.minusSeconds(9)))
                .put(
                        Key.refusal("orders"),
                        new Refusal(
                                EPOCH.next(),
                                "too-few-revoked",
                                "too few are revoked",
                                Map.of(),
                                CommandConsole.NOW));

        // When, then
        assertThat(status())
                .contains("This step is blocked: too few are revoked.")
                .doesNotContain(PROMISE);
    }

    @Test
    void shouldNotPredictAFailoverJustAfterAHold() {
        // Given
        console.store.put(
                Key.hold("orders"),
                new Hold(Hold.Kind.OPERATOR, "ann", "maintenance", CommandConsole.NOW, null));

        // When, then
        assertThat(status()).contains("automatic failovers are on hold").doesNotContain(PROMISE);
    }

    private String status() {
        console.run("status");
        return console.out();
    }
}
