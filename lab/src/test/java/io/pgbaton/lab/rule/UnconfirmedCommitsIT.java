package io.pgbaton.lab.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests settings with which a superuser lets the primary commit without its standbys. */
@Tag("long-failover")
class UnconfirmedCommitsIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    private final Lab lab = CLUSTER.lab();

    @Test
    void shouldWaitForThePrimaryAfterItsRuleWasEmptied() throws SQLException {
        // Given
        PostgresServer old = primary();
        LoadClient load = commitAloneAndFail(old);

        // When
        lab.restart(old.name());
        Await.until("the confirmation", TIMEOUT, () -> topology().unconfirmed() == null);
        Health.await(lab);
        lab.kill(old.name());
        Await.until("the failover", TIMEOUT, () -> !topology().primary().equals(old.name()));

        // Then
        try (Connection connection = primary().connect(Role.APP, "orders")) {
            assertThat(load.lostOn(connection)).isEmpty();
        }
        lab.restart(old.name());
        Health.await(lab);
    }

    @Test
    void shouldSaveTheOldPrimarysDataAfterAForcedFailover() {
        // Given
        PostgresServer old = primary();
        commitAloneAndFail(old);

        // When
        String forced =
                LabAdoption.cli(
                        lab,
                        "failover",
                        "--force",
                        "--reason",
                        "test",
                        "--confirm",
                        LabClusterFile.CLUSTER);
        lab.restart(old.name());

        // Then
        assertThat(forced).contains("maximum: unknown");
        String copy =
                Pattern.compile("saved in (\\S+)")
                        .matcher(awaitStatus("saved in"))
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
        assertThat(Path.of(copy, "global/pg_control")).exists();
        Health.await(lab);
    }

    @Test
    void shouldTreatAServerWideSynchronousCommitAsAsynchronousReplication() {
        // When
        set(primary(), "synchronous_commit = local");

        // Then
        awaitStatus("synchronous_commit is off or local for the whole server");
        assertThat(LabAdoption.status(lab))
                .contains("commits do not wait for any standby", "DEGRADED")
                .doesNotContain("each commit waits");
        assertThat(topology().rule().n()).isOne();

        // When
        set(primary(), "synchronous_commit to default");

        // Then
        assertThat(awaitStatus("each commit waits")).doesNotContain("DEGRADED");
    }

    /**
     * Returns the clients whose commits only the failed primary has, once a failover is refused.
     */
    private LoadClient commitAloneAndFail(PostgresServer primary) {
        List<String> standbys = List.copyOf(topology().rule().voters());
        try (LoadClient load = LoadClient.start(() -> primary.connect(Role.APP, "orders"), 1, 50)) {
            standbys.forEach(lab::kill);
            awaitStatus("no-writes");
            set(primary, "synchronous_standby_names = ''");
            assertThat(awaitStatus("was changed outside pgbaton")).contains("whenShort: degrade");
            lab.kill(primary.name());
            standbys.forEach(lab::start);
            awaitStatus("may-lose-commits");
            assertThat(topology().primary()).isEqualTo(primary.name());
            return load;
        }
    }

    private static void set(PostgresServer node, String assignment) {
        node.asSuperuser("alter system set " + assignment + "; select pg_reload_conf();");
    }

    private String awaitStatus(String text) {
        return Awaitility.await()
                .atMost(TIMEOUT)
                .until(
                        () -> LabAdoption.status(lab).replaceAll("\\s+", " "),
                        status -> status.contains(text));
    }

    private PostgresServer primary() {
        return lab.node(topology().primary());
    }

    private static Topology topology() {
        return CLUSTER.topology();
    }
}
