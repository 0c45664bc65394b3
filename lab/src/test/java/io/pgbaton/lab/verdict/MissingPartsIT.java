package io.pgbaton.lab.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.server.PostgresServer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the alerts for failed components, both those that only reduce redundancy and those that
 * stop writes immediately.
 */
class MissingPartsIT {

    @RegisterExtension static final SharedLab LAB = new SharedLab();

    private PgbatonReports reports;

    @BeforeEach
    void listen() {
        reports = new PgbatonReports(LAB.lab());
    }

    @AfterEach
    void stopListening() {
        reports.close();
    }

    @Test
    @Tag("long-detection")
    void shouldReportEachFailedComponentAndItsRecovery() {
        // Given
        Lab lab = LAB.lab();
        List<String> hosts =
                List.of(
                        "monitor-b",
                        "coordinator-2",
                        "coordinator-3",
                        "etcd3",
                        "pgbouncer1",
                        "configurator-1",
                        "configurator-2");

        // When
        hosts.forEach(lab::kill);

        // Then
        reports.awaitAlert("monitor-missing", "b");
        reports.awaitAlert("pool-down", "rw");
        reports.awaitAlert("configurator-missing", "rw");
        reports.awaitAlert("coordinator-missing", LabClusterFile.CLUSTER);
        reports.awaitAlert("etcd-member-missing", "127.0.0.43:2379");
        // These alerts cannot be received as events while Kafka is down, so check etcd.
        lab.kill("kafka1");
        awaitStored(lab, "kafka-away");
        lab.kill("coordinator-1");
        awaitStored(lab, "no-decider");
        lab.start("coordinator-1");
        lab.start("kafka1");
        hosts.forEach(lab::start);
        reports.awaitResolved("kafka-away", LabClusterFile.CLUSTER);
        reports.awaitResolved("monitor-missing", "b");
        reports.awaitResolved("pool-down", "rw");
        reports.awaitResolved("configurator-missing", "rw");
        reports.awaitResolved("coordinator-missing", LabClusterFile.CLUSTER);
        reports.awaitResolved("etcd-member-missing", "127.0.0.43:2379");
    }

    @Test
    void shouldReportWhatToStartWhenWritesWaitForDeadStandbys() {
        // Given
        Lab lab = LAB.lab();
        String primary = LAB.topology().primary();
        List<String> standbys =
                lab.nodes().stream()
                        .map(node -> node.name())
                        .filter(node -> !node.equals(primary))
                        .toList();
        // An earlier test's alerts outlast their cause by the resolve delay, and an alert that is
        // still firing is not published again.
        reports.awaitNotFiring("no-writes", LabClusterFile.CLUSTER);
        standbys.forEach(standby -> reports.awaitNotFiring("standby-missing", standby));

        // When
        standbys.forEach(lab::kill);

        // Then
        reports.awaitAlert("no-writes", LabClusterFile.CLUSTER);
        assertThat(LabAdoption.cli(lab, "status"))
                .startsWith("Writes are blocked waiting for a standby of " + primary)
                .contains("start PostgreSQL on " + String.join(" or ", standbys));
        standbys.forEach(standby -> reports.awaitAlert("standby-missing", standby));
        reports.discardEvents();
        standbys.forEach(lab::start);
        reports.awaitResolved("no-writes", LabClusterFile.CLUSTER);
        standbys.forEach(standby -> reports.awaitResolved("standby-missing", standby));
    }

    /** Existing connections keep working, and PgBouncer's admin console shows no problem. */
    @Test
    @Tag("long-detection")
    void shouldReportThatNewClientsCannotReachAServerThroughAPool() {
        // Given
        Lab lab = LAB.lab();
        PostgresServer primary = lab.node(LAB.topology().primary());

        // When
        primary.asSuperuser("ALTER DATABASE orders CONNECTION LIMIT 0");

        // Then
        reports.awaitAlert("pool-shut", "rw");
        assertThat(LabAdoption.cli(lab, "status")).contains("accepts no new logins: ");
        primary.asSuperuser("ALTER DATABASE orders CONNECTION LIMIT -1");
        reports.awaitResolved("pool-shut", "rw");
        assertThat(LabAdoption.cli(lab, "status")).doesNotContain("is unknown whether");
    }

    private static void awaitStored(Lab lab, String alert) {
        EtcdJsonClient etcd = new EtcdJsonClient(lab);
        await().atMost(Duration.ofSeconds(90))
                .until(() ->
                        etcd.get(Key.alert(LabClusterFile.CLUSTER, alert, LabClusterFile.CLUSTER))
                                .isPresent());
    }
}
