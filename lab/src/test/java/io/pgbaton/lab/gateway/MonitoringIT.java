package io.pgbaton.lab.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.server.PostgresServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the alert rules and dashboards with Debian's Prometheus and Alertmanager, against real
 * servers.
 */
class MonitoringIT {

    @RegisterExtension static final SharedLab LAB = new SharedLab();

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Path FILES = Path.of("..", "monitoring").toAbsolutePath().normalize();
    private static final String PROMETHEUS = "127.0.0.101:9090";
    private static final String ALERTMANAGER = "127.0.0.102:9093";

    @TempDir Path directory;

    @Test
    void shouldPassThePromtoolTestsOfTheAlertRules() throws Exception {
        // When
        Process tests =
                program("promtool", "test", "rules", FILES + "/pgbaton.rules.test.yml").start();

        // Then
        assertThat(new String(tests.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("SUCCESS");
        assertThat(tests.waitFor()).isZero();
    }

    @Test
    void shouldHaveDataForEachQueryOfTheDashboards() throws Exception {
        // Given
        Process prometheus = prometheus(FILES.resolve("pgbaton.rules.yml"));
        try {
            // When
            SwitchoverOrder.carryOut(LAB.lab(), LAB.topology().primary());

            // Then
            for (String query : queries()) {
                await().atMost(TIMEOUT)
                        .ignoreExceptionsInstanceOf(IOException.class)
                        .untilAsserted(() -> assertThat(results(query)).as(query).isNotEmpty());
            }
            assertThat(answer(PROMETHEUS, "/api/v1/rules").findValuesAsText("health"))
                    .isNotEmpty()
                    .containsOnly("ok");
        } finally {
            prometheus.destroy();
            prometheus.waitFor();
        }
    }

    /**
     * Removes the rules' {@code for} delays and lowers their thresholds, so that they fire during a
     * test.
     */
    @Test
    @Tag("long-detection")
    void shouldFireEachRuleWhenItsSubjectBreaks() throws Exception {
        // Given
        String rules = Files.readString(FILES.resolve("pgbaton.rules.yml"));
        String hasty =
                rules.replaceAll("(?m)^ +for: .*\n", "")
                        .replace("> 300", "> 3")
                        .replace("> 8 * 86400", "> 0");
        Process prometheus = prometheus(Files.writeString(directory.resolve("rules.yml"), hasty));
        Lab lab = LAB.lab();
        String primary = LAB.topology().primary();
        List<PostgresServer> standbys =
                lab.nodes().stream().filter(node -> !node.name().equals(primary)).toList();
        List<String> coordinators = List.of("coordinator-1", "coordinator-2", "coordinator-3");
        try {
            // When, Then
            aBackupWasTaken(lab);
            awaitFiring("PgbatonBackupOld");
            standbys.getFirst().asSuperuser("SELECT pg_wal_replay_pause()");
            awaitFiring("PgbatonStandbyBehind");
            standbys.getFirst().asSuperuser("SELECT pg_wal_replay_resume()");
            SwitchoverOrder.carryOut(lab, primary);
            awaitFiring("PgbatonFailedOver");
            String next = LAB.topology().primary();
            List<String> others =
                    lab.nodes().stream()
                            .map(PostgresServer::name)
                            .filter(node -> !node.equals(next))
                            .toList();
            // Wait for the rejoin first; otherwise it would restart the node that is killed next.
            await().atMost(TIMEOUT).until(() -> LAB.topology().rule().voters().containsAll(others));
            others.forEach(lab::kill);
            awaitFiring("PgbatonFailoverNotPossible");
            awaitFiring("PgbatonNotWritable");
            awaitFiring("PgbatonAlert");
            others.forEach(lab::start);
            coordinators.forEach(lab::kill);
            awaitFiring("PgbatonNobodyDecides");
            lab.kill("etcd2");
            lab.kill("etcd3");
            awaitFiring("PgbatonStoreAway");
            lab.kill("gateway-1");
            awaitFiring("PgbatonUnseen");
            List.of("etcd2", "etcd3", "gateway-1").forEach(lab::start);
            coordinators.forEach(lab::start);
        } finally {
            prometheus.destroy();
            prometheus.waitFor();
        }
    }

    /** Records in etcd that the latest backup failed and the previous one succeeded. */
    private static void aBackupWasTaken(Lab lab) {
        BackupRun run =
                BackupRun.request("r", "a test", Instant.now()).withNextAttempt(Instant.now());
        Key<BackupRun> newest = BackupKeys.run(LabClusterFile.CLUSTER, RunKind.BACKUP);
        try (Store store = EtcdStore.connect(List.of(lab.etcdEndpoints().split(",")))) {
            List<Change<?>> taken =
                    List.of(
                            Change.create(newest, run.failed(Instant.now(), "no room")),
                            Change.create(
                                    BackupKeys.succeeded(LabClusterFile.CLUSTER, RunKind.BACKUP),
                                    run.done(Instant.now(), "b", null)));
            await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(StoreUnavailable.class)
                    .until(() ->
                            store.get(newest).isPresent() || store.commit(null, taken) != null);
        }
    }

    private static void awaitFiring(String alert) {
        String firing = "ALERTS{alertname=\"" + alert + "\",alertstate=\"firing\"}";
        await(alert)
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> !results(firing).isEmpty());
    }

    private Process prometheus(Path rules) throws IOException {
        return program(
                        "prometheus",
                        "--config.file=" + configuration(rules),
                        "--storage.tsdb.path=" + directory.resolve("data"),
                        "--web.listen-address=" + PROMETHEUS)
                .start();
    }

    @Test
    void shouldReachAlertmanager() throws Exception {
        // Given
        Path settings = directory.resolve("alertmanager.yml");
        Files.writeString(settings, "route: { receiver: none }\nreceivers: [{ name: none }]\n");
        Process alertmanager =
                program(
                                "prometheus-alertmanager",
                                "--config.file=" + settings,
                                "--storage.path=" + directory.resolve("alerts"),
                                "--cluster.listen-address=",
                                "--web.listen-address=" + ALERTMANAGER)
                        .start();
        try {
            await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> alerts().isArray());

            // When
            LabAdoption.cli(LAB.lab(), "apply", "-f", receiver());
            String reported = LabAdoption.cli(LAB.lab(), "receivers", "test", "am");

            // Then
            assertThat(reported).contains("accepted the test alert");
            assertThat(alerts().findValuesAsText("alertname")).contains("test");
        } finally {
            alertmanager.destroy();
            alertmanager.waitFor();
            LabAdoption.cli(LAB.lab(), "receivers", "remove", "am");
        }
    }

    private static JsonNode alerts() throws IOException {
        return answer(ALERTMANAGER, "/api/v2/alerts");
    }

    private String receiver() throws IOException {
        Path url = Files.writeString(directory.resolve("url"), "http://" + ALERTMANAGER + "/");
        Files.setPosixFilePermissions(url, PosixFilePermissions.fromString("rw-------"));
        return Files.writeString(
                        directory.resolve("am.yaml"),
                        """
                        apiVersion: pgbaton.io/v1
                        kind: Receiver
                        metadata: { name: am }
                        spec: { format: alertmanager, urlFile: %s }
                        """
                                .formatted(url))
                .toString();
    }

    private Path configuration(Path rules) throws IOException {
        return Files.writeString(
                directory.resolve("prometheus.yml"),
                """
                global: { scrape_interval: 2s, evaluation_interval: 2s }
                rule_files: [%s]
                scrape_configs:
                  - job_name: pgbaton
                    metrics_path: /q/metrics
                    honor_labels: true
                    static_configs:
                      - labels: { cluster: a-company }
                        targets: ["127.0.0.81:8080", "127.0.0.51:8081", "127.0.0.52:8081", "127.0.0.53:8081",
                                  "127.0.0.61:8082", "127.0.0.62:8082", "127.0.0.63:8082"]
                """
                        .formatted(rules));
    }

    /** Returns the queries of all dashboard panels, with the lab's cluster name filled in. */
    private static List<String> queries() throws IOException {
        List<String> queries = new ArrayList<>();
        try (Stream<Path> files = Files.list(FILES.resolve("dashboards"))) {
            for (Path file : files.toList()) {
                JsonNode board = Json.mapper().readTree(file.toFile());
                queries.addAll(board.get("panels").findValuesAsText("expr"));
            }
        }
        return queries.stream()
                .map(query -> query.replace("$cluster", LabClusterFile.CLUSTER))
                .toList();
    }

    private static JsonNode results(String query) throws IOException {
        String encoded = URLEncoder.encode(query, StandardCharsets.UTF_8);
        return answer(PROMETHEUS, "/api/v1/query?query=" + encoded).at("/data/result");
    }

    private static JsonNode answer(String server, String path) throws IOException {
        try (InputStream body = URI.create("http://" + server + path).toURL().openStream()) {
            return Json.mapper().readTree(body);
        }
    }

    private ProcessBuilder program(String... command) {
        Assumptions.assumeTrue(
                Files.exists(Path.of("/usr/bin", command[0])),
                command[0] + " is not installed; ./pgbaton test standard installs it");
        return new ProcessBuilder(command)
                .redirectError(directory.resolve(command[0] + ".log").toFile());
    }
}
