package io.pgbaton.lab.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that the quorum rule adapts to lost voters and to changes of the cluster file, on four real
 * nodes with {@code ANY 2}.
 */
class RuleIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static Lab lab;
    private static EtcdJsonClient etcd;
    private static Process archiver;

    @BeforeAll
    static void startLab() {
        lab = Lab.builder().withoutPools(4).start();
        etcd = new EtcdJsonClient(lab);
        archiver = archiver(lab.nodes().getFirst());
        LabAdoption.adopt(lab, "0s");
    }

    /**
     * Starts pg_receivewal as a third-party WAL archiver, like Barman's. It reports a flush
     * position, lags by up to one segment, and exits when its connection ends.
     */
    private static Process archiver(PostgresServer primary) {
        Path directory = lab.run().make(lab.run().of("archiver"));
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "/usr/lib/postgresql/17/bin/pg_receivewal",
                                "--no-loop",
                                "--slot=barman",
                                "--directory=" + directory,
                                "--host=" + primary.address(),
                                "--username=" + Role.REPLICATION.user()));
        try {
            start(command, primary, "--create-slot").waitFor();
            return start(command, primary, "--status-interval=1");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static Process start(List<String> command, PostgresServer primary, String option)
            throws IOException {
        List<String> arguments = new ArrayList<>(command);
        arguments.add(option);
        ProcessBuilder builder = new ProcessBuilder(arguments).inheritIO();
        builder.environment().put("PGPASSFILE", primary.secrets().passFile().toString());
        return builder.start();
    }

    @AfterAll
    static void stopLab() {
        archiver.destroy();
        lab.close();
    }

    @BeforeEach
    void awaitWhole() {
        LabAdoption.reapply(lab, text -> text.replace("shrinkAfter: 10s", "shrinkAfter: 1s"));
        awaitVoters(others());
    }

    @Test
    void shouldRemoveALostVoterAndAddItBack() {
        // Given
        String lost = others().iterator().next();
        Set<String> left = new TreeSet<>(others());
        left.remove(lost);

        // When
        lab.kill(lost);
        awaitVoters(left);
        QuorumRule shrunk = topology().rule();
        String names = names();
        write();
        lab.start(lost);
        awaitVoters(others());

        // Then
        assertThat(shrunk.n()).isEqualTo(2);
        assertThat(names).isEqualTo(shrunk.standbyNames().value());
        assertThat(topology().rule().n()).isEqualTo(2);
        assertThat(names()).isEqualTo(topology().rule().standbyNames().value());
        assertThat(archiver.isAlive()).as("who follows for other reasons").isTrue();
        write();
    }

    /** Applies a cluster file without one of the nodes, then the original file again. */
    @Test
    void shouldAdaptTheRuleToClusterFileChangesAtRuntime() {
        // Given
        String removed = others().iterator().next();
        Set<String> left = new TreeSet<>(others());
        left.remove(removed);

        // When
        LabAdoption.reapply(
                lab,
                text ->
                        text.replace("shrinkAfter: 10s", "shrinkAfter: 1s")
                                .replaceAll(" *- \\{ name: " + removed + ",.*\n", ""));
        awaitVoters(left);
        String names = names();
        write();
        LabAdoption.reapply(lab, text -> text.replace("shrinkAfter: 10s", "shrinkAfter: 1s"));
        awaitVoters(others());

        // Then
        assertThat(names).doesNotContain(removed);
        assertThat(names()).contains(removed);
        write();
    }

    private static void awaitVoters(Set<String> voters) {
        Await.until(
                "the rule to name " + voters,
                TIMEOUT,
                () ->
                        topology().pending() == null
                                && topology().rule().voters().equals(voters)
                                && topology().rule().n() == 2);
    }

    /**
     * Commits a row. Returns only after the voters required by the quorum rule have acknowledged
     * it.
     */
    private static void write() {
        try (Connection connection = primary().connect(Role.APP, "orders");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE IF NOT EXISTS ruled (id int)");
            statement.execute("INSERT INTO ruled VALUES (1)");
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static String names() {
        try (Connection connection = primary().connect(Role.CONTROL, "postgres");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SHOW synchronous_standby_names")) {
            row.next();
            return row.getString(1);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static Set<String> others() {
        Set<String> others = new TreeSet<>();
        lab.nodes().forEach(node -> others.add(node.name()));
        others.remove(topology().primary());
        return others;
    }

    private static PostgresServer primary() {
        return lab.node(topology().primary());
    }

    private static Topology topology() {
        return etcd.get(Key.topology(LabClusterFile.CLUSTER)).orElseThrow();
    }
}
