package io.pgbaton.lab.operations;

import static io.pgbaton.lab.operations.PasswordRotation.errorOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan.Extra;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the procedure of docs/operate/passwords.md on real servers. */
@Tag("reads-manual")
@Tag("long-maintenance")
class PasswordRotationIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @RegisterExtension
    static final AdoptedLab CLUSTER = new AdoptedLab(builder -> builder.with(Extra.PGPOOL));

    private final Lab lab = CLUSTER.lab();
    private final PasswordRotation rotation = new PasswordRotation(lab);

    private List<String> earlierRejections = List.of();

    /** While the lab starts, the role has no password yet. */
    @BeforeEach
    void recordEarlierRejections() throws IOException {
        earlierRejections = rejectedMonitorLogins();
    }

    /** The pools log in as the monitor role too, and a failed check affects clients only later. */
    @AfterEach
    void assertThatNoCheckUsedAnOldPassword() throws IOException {
        assertThat(rejectedMonitorLogins()).isEqualTo(earlierRejections);
    }

    @Test
    void shouldRotateAllPasswordsWithoutAFailedStatement() {
        // Given
        awaitHealthyStatus();
        String primary = CLUSTER.topology().primary();
        Properties old = new Properties();
        old.setProperty("password", new Secrets(lab.run()).password(Role.CONTROL));

        // When
        try (LoadClient load = CLUSTER.load();
                LoadClient viaPgpool =
                        LoadClient.start(() -> lab.pgpool().connect(new Properties()), 2, 50)) {
            for (Runnable step : rotation.steps()) {
                step.run();
                CLUSTER.awaitWrites(load);
                awaitHealthyStatus();
            }

            // Then
            CLUSTER.assertWritesGoOn(load, primary);
            assertThat(load.report(System.nanoTime()).errors()).isEmpty();
            assertThat(viaPgpool.report(System.nanoTime()).errors()).isEmpty();
        }
        assertThatThrownBy(() -> lab.node(primary).connect(Role.CONTROL, "postgres", old).close())
                .hasMessageContaining("password authentication failed");
    }

    @Test
    void shouldFailOverAfterEveryStep() {
        try (LoadClient load = CLUSTER.load()) {
            for (Runnable step : rotation.steps()) {
                // Given
                step.run();
                CLUSTER.etcd().put(Key.fleet(), FleetLedger.EMPTY);
                String killed = CLUSTER.topology().primary();

                // When
                lab.kill(killed);

                // Then
                await().atMost(TIMEOUT).until(() -> !CLUSTER.topology().primary().equals(killed));
                CLUSTER.awaitWrites(load);
                lab.restart(killed);
                awaitTwoVoters();
            }
            Health.await(lab);
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
        }
    }

    @Test
    void shouldRefuseTheTemporaryRolesUntilTheyWorkEverywhere() {
        // Given: one standby and the pools do not accept the roles yet
        PostgresServer forgotten = lab.node(CLUSTER.topology().rule().voters().first());
        rotation.createTemporaryRoles();
        rotation.addTemporaryPasswords();
        lab.nodes().stream()
                .filter(n -> !n.equals(forgotten))
                .forEach(rotation::admitTemporaryRoles);
        PostgresServer primary = lab.node(CLUSTER.topology().primary());
        primary.asSuperuser("revoke pgbaton_monitor from pgbaton_monitor_tmp");

        // When
        String refusal = errorOf(rotation::applyTemporaryRoles);

        // Then
        primary.asSuperuser("grant pgbaton_monitor to pgbaton_monitor_tmp");
        rotation.admitTemporaryRoles(forgotten);
        rotation.addTemporaryPoolUsers();
        List<Runnable> steps = rotation.steps();
        steps.subList(2, steps.size()).forEach(Runnable::run);
        assertThat(refusal)
                .contains(
                        "spec.credentials.control: the new value fails (" + forgotten.name(),
                        "spec.credentials.monitor: the new value fails (" + forgotten.name(),
                        "cannot log in to " + forgotten.name() + " as the replication role",
                        "the first missing privilege is",
                        "the credentials of pool rw: the new value fails",
                        "the credentials of pool pgpool: the new value fails",
                        "through pool rw: the new value fails",
                        "through pool pgpool: the new value fails");
    }

    /** Does not log in to the nodes: during step 4 the lab's password files are outdated. */
    private void awaitTwoVoters() {
        await().atMost(TIMEOUT)
                .until(
                        CLUSTER::topology,
                        now -> now.pending() == null && now.rule().voters().size() == 2);
        awaitHealthyStatus();
    }

    private void awaitHealthyStatus() {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(errorOf(() -> LabAdoption.cli(lab, "status"))).isEmpty());
    }

    private List<String> rejectedMonitorLogins() throws IOException {
        List<String> lines = new ArrayList<>();
        for (PostgresServer node : lab.nodes()) {
            lines.addAll(Files.readAllLines(lab.run().log(node.name())));
        }
        return lines.stream()
                .filter(line -> line.contains("authentication failed for user \"pgbaton_monitor"))
                .toList();
    }
}
