package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.connect.bus.EventPublisher;
import io.pgbaton.connect.bus.SigningKey;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.load.LoadClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a decider that cannot poll any health-monitor, and so depends on Kafka. */
@Tag("long-detection")
class KafkaFallbackIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final List<String> VANTAGES = List.of("a", "b", "c");
    private static final int FORGED_ROUNDS = 50;

    @RegisterExtension static final SharedLab CLUSTER = new SharedLab();

    private final Lab lab = CLUSTER.lab();

    @Test
    void shouldFailOverOnTheMonitorsObservationsButNotOnForgedOnes() throws IOException {
        // Given
        Topology before = CLUSTER.topology();
        assertThat(LabAdoption.cli(lab, "status")).doesNotContain("Kafka fallback is off");
        String decider = CLUSTER.etcd().get(Key.decider(LabClusterFile.CLUSTER)).orElseThrow().id();
        Path log = lab.run().log(decider);
        int known = Files.readString(log).length();
        VANTAGES.forEach(vantage -> lab.cutBetween(decider, "monitor-" + vantage));

        // When: the forged observations are newer than the real ones
        try (EventPublisher forger =
                new EventPublisher(
                        new Brokers(lab.kafkaBootstrap(), Map.of()), "/pgbaton/health-monitor/a")) {
            forger.signWith(new SigningKey());
            await().atMost(TIMEOUT)
                    .until(() -> {
                        forgeDeath(forger, before.primary());
                        return Files.readString(log)
                                        .indexOf("ignoring an observation from Kafka", known)
                                >= 0;
                    });
            long enough =
                    forger.published()
                            + (long) FORGED_ROUNDS * VANTAGES.size() * lab.nodes().size();
            await().atMost(TIMEOUT)
                    .until(() -> {
                        forgeDeath(forger, before.primary());
                        return forger.published() >= enough;
                    });
        }

        // Then
        assertThat(CLUSTER.topology().epoch()).isEqualTo(before.epoch());

        try (LoadClient load = CLUSTER.load()) {
            // When
            lab.kill(before.primary());

            // Then
            await().atMost(TIMEOUT)
                    .until(() -> !CLUSTER.topology().primary().equals(before.primary()));
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
        }
        lab.healAll();
        lab.restart(before.primary());
        Health.await(lab);
    }

    /** Publishes that the primary refuses connections, and that no standby streams from it. */
    private void forgeDeath(EventPublisher forger, String primary) {
        NodeState cutOff =
                new NodeState(
                        true, 1, null, "0/9", "0/9", false, false, "", null, "7", 170011, List.of(),
                        null, List.of(), Map.of(), null, null, null, null, null);
        Instant at = Instant.now().plusSeconds(1);
        for (String vantage : VANTAGES) {
            for (String node : lab.plan().nodeNames()) {
                boolean dead = node.equals(primary);
                forger.publish(
                        new NodeObserved(
                                LabClusterFile.CLUSTER,
                                vantage,
                                node,
                                at,
                                dead ? ProbeOutcome.REFUSED : ProbeOutcome.ANSWERED,
                                at.minusSeconds(60),
                                60_000,
                                240,
                                dead ? Long.valueOf(60_000) : null,
                                1.0,
                                null,
                                dead ? null : cutOff,
                                null,
                                null,
                                null,
                                null));
            }
        }
    }
}
