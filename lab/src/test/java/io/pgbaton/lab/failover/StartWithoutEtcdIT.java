package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.HostState;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.StoredTopologies;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests nodes that restart with {@code pgbaton node prepare} while etcd has no quorum. */
@Tag("long-failover")
class StartWithoutEtcdIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final List<String> MEMBERS = List.of("etcd2", "etcd3");

    @RegisterExtension static final SharedLab CLUSTER = new SharedLab();

    private final Lab lab = CLUSTER.lab();

    @BeforeEach
    void awaitStoredTopologies() {
        StoredTopologies.await(lab);
    }

    @Test
    void shouldAcceptWritesThroughThePoolAfterAllNodesHaveRestarted() {
        // Given
        Topology before = CLUSTER.topology();
        try (LoadClient load = CLUSTER.load()) {
            CLUSTER.awaitWrites(load);
            MEMBERS.forEach(lab::kill);

            // When
            lab.plan().nodeNames().forEach(lab::kill);
            lab.plan().nodeNames().forEach(lab::restart);

            // Then
            CLUSTER.awaitWrites(load);
            startEtcd();
            CLUSTER.assertWritesGoOn(load, before.primary());
        }
        assertThat(CLUSTER.topology().epoch()).isEqualTo(before.epoch());
    }

    @Test
    void shouldKeepAReplacedPrimaryStoppedAndRejoinItWhenEtcdIsBack() throws IOException {
        // Given
        String old = CLUSTER.topology().primary();
        lab.kill(old);
        await().atMost(TIMEOUT).until(() -> !CLUSTER.topology().primary().equals(old));
        MEMBERS.forEach(lab::kill);

        // When
        restartAndAwaitLog(old, "has taken part in a later failover");

        // Then
        assertThatThrownBy(() -> allowStart(old))
                .isInstanceOfSatisfying(
                        LabFailure.class,
                        refused ->
                                assertThat(refused.advice())
                                        .contains("must not start without etcd"));
        assertThat(lab.state(old)).isEqualTo(HostState.DOWN);
        startEtcd();
    }

    @Test
    void shouldStartThePrimaryWithoutAStandbyOnlyAfterAnOverrideAndRecordIt() throws IOException {
        // Given
        Topology before = CLUSTER.topology();
        String primary = before.primary();
        String missing = before.rule().voters().first();
        try (LoadClient load = CLUSTER.load()) {
            MEMBERS.forEach(lab::kill);
            lab.kill(missing);
            lab.kill(primary);
            restartAndAwaitLog(primary, missing + " does not respond");

            // When
            allowStart(primary);

            // Then
            CLUSTER.assertWritesGoOn(load, primary);
        }
        lab.node(primary)
                .asSuperuser(
                        "do $$ begin assert current_setting('synchronous_standby_names') = '%s'; end $$"
                                .formatted(before.rule().standbyNames()));
        lab.restart(missing);
        startEtcd();
        await().atMost(TIMEOUT)
                .ignoreException(LabFailure.class)
                .untilAsserted(() ->
                        assertThat(LabAdoption.cli(lab, "audit"))
                                .contains("node-allow-start", "ann", "it's off"));
    }

    private void allowStart(String node) {
        LabAdoption.cli(
                lab,
                "node",
                "allow-start",
                "--node=" + node,
                "--data=" + lab.run().of(node).resolve("data"),
                "--bin=" + lab.programs().folder(),
                "--author=ann",
                "--reason=it's off");
    }

    private void restartAndAwaitLog(String node, String text) throws IOException {
        int known = Files.readString(lab.run().log(node)).length();
        lab.restart(node);
        await().atMost(TIMEOUT)
                .until(() -> Files.readString(lab.run().log(node)).indexOf(text, known) >= 0);
    }

    private void startEtcd() {
        MEMBERS.parallelStream().forEach(lab::start);
        Health.await(lab);
        await().atMost(TIMEOUT)
                .until(() -> CLUSTER.etcd().get(Key.decider(LabClusterFile.CLUSTER)).isPresent());
    }
}
