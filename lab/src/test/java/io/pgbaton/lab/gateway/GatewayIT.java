package io.pgbaton.lab.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.operations.alerts.AlertBoard;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the gateway with real servers, through an HTTP client, a browser and a webhook receiver.
 */
@Tag("reads-manual")
class GatewayIT {

    @RegisterExtension static final SharedLab LAB = new SharedLab();

    private static final String CLUSTER = LabClusterFile.CLUSTER;
    private static final String GATEWAY = "gateway-1";
    private static final String URL = "http://127.0.0.81:8080/";
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

    @TempDir Path directory;

    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void shouldReportTheSameAsTheStatusCommand() throws Exception {
        await().atMost(TIMEOUT).untilAsserted(this::saysWhatStatusSays);
        assertThat(get("api/v1/clusters/none").statusCode()).isEqualTo(404);
    }

    /**
     * Asserts that the API agrees with {@code pgbaton status}. Callers must retry, because the two
     * are sampled at different times and pools may still be changing.
     */
    private void saysWhatStatusSays() throws IOException, InterruptedException {
        JsonNode status = Json.mapper().readTree(LabAdoption.cli(LAB.lab(), "status", "--json"));
        JsonNode answer = Json.mapper().readTree(get("api/v1/clusters/" + CLUSTER).body());
        assertThat(answer.fieldNames())
                .toIterable()
                .containsExactlyElementsOf(() -> status.fieldNames());
        for (String part : List.of("cluster", "quorum", "decider", "topology", "pools", "alerts")) {
            assertThat(answer.get(part)).as(part).isEqualTo(status.get(part));
        }
        assertThat(answer.get("nodes").findValuesAsText("state"))
                .isEqualTo(status.get("nodes").findValuesAsText("state"));
    }

    /** A standby with paused replay still flushes WAL, but its queries return stale data. */
    @Test
    void shouldRouteReadsAwayFromAStandbyWithStaleData() {
        // Given
        PostgresServer standby =
                LAB.lab().nodes().stream()
                        .filter(node -> !node.name().equals(LAB.topology().primary()))
                        .findFirst()
                        .orElseThrow();
        String endpoint = "api/v1/clusters/" + CLUSTER + "/standbys/" + standby.name();
        await().atMost(TIMEOUT).until(() -> get(endpoint).statusCode() == 200);

        // When
        standby.asSuperuser("SELECT pg_wal_replay_pause()");

        // Then
        await().atMost(TIMEOUT).until(() -> get(endpoint).statusCode() == 503);
        standby.asSuperuser("SELECT pg_wal_replay_resume()");
        await().atMost(TIMEOUT).until(() -> get(endpoint).statusCode() == 200);
    }

    /**
     * HAProxy's health checks use OPTIONS by default, and evaluate the status code. The comparison
     * is retried, because a node's status can change between the two requests.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "standbys/pg1",
                "standbys/pg2",
                "standbys/pg3",
                "standbys/nobody",
                "",
                "none"
            })
    void shouldAnswerOptionsAsItAnswersGet(String path) {
        // When
        String endpoint = "api/v1/clusters/" + CLUSTER + "/" + path;
        HttpRequest options =
                HttpRequest.newBuilder(URI.create(URL + endpoint))
                        .method("OPTIONS", HttpRequest.BodyPublishers.noBody())
                        .build();

        // Then
        await().atMost(TIMEOUT)
                .until(() ->
                        http.send(options, HttpResponse.BodyHandlers.discarding()).statusCode()
                                == get(endpoint).statusCode());
    }

    @Test
    void shouldShowASwitchoverInTheConsoleAndWarnWhenUpdatesStop() {
        String before = LAB.topology().primary();
        try (Browser browser = Browser.start()) {
            // Given
            browser.open(URL);
            browser.await(".headline", before + " is the primary");

            // When
            SwitchoverOrder.carryOut(LAB.lab(), before);

            // Then
            String after = LAB.topology().primary();
            browser.await(".headline", after + " is the primary");
            browser.await(".recovery summary", before + " → " + after);
            browser.await(".events", after + " is the primary");
            browser.await(".map .node", after);
            browser.width(390);
            assertThat(browser.run("return document.documentElement.scrollWidth <= innerWidth"))
                    .isEqualTo(true);
            assertThat(browser.complaints()).isEmpty();
            LAB.lab().freeze(GATEWAY);
            browser.await("#connection", "the gateway is unreachable");
            LAB.lab().thaw(GATEWAY);
            browser.await("#connection", "live from " + GATEWAY);
        }
    }

    @Test
    void shouldRetryNotificationsAndReportAnAlertResolvedWhileNoGatewayRan() throws Exception {
        try (WebhookReceiver inbox = new WebhookReceiver();
                Store store = EtcdStore.connect(List.of(LAB.lab().etcdEndpoints().split(",")));
                AlertBoard board = new AlertBoard(store, CLUSTER, null, event -> {})) {
            // Given
            LabAdoption.cli(LAB.lab(), "apply", "-f", receiver(inbox.url()));
            board.open(
                    new AlertOpened(
                            CLUSTER,
                            "pg1",
                            "drill",
                            "info",
                            "a test",
                            "gateway.md",
                            Instant.now()));
            await().atMost(TIMEOUT).until(() -> inbox.refused().size() >= 2);
            inbox.works(true);
            String opened = "io.pgbaton.alert.opened drill";
            await().atMost(TIMEOUT).until(() -> inbox.accepted("drill").equals(List.of(opened)));
            await().atMost(TIMEOUT)
                    .until(() ->
                            LabAdoption.cli(LAB.lab(), "receivers").contains("accepting alerts"));

            // When
            LAB.lab().kill(GATEWAY);
            board.clear("pg1", "drill", Instant.now());
            LAB.lab().start(GATEWAY);

            // Then
            await().atMost(TIMEOUT)
                    .until(() ->
                            inbox.accepted("drill")
                                    .equals(List.of(opened, "io.pgbaton.alert.resolved drill")));
        } finally {
            LabAdoption.cli(LAB.lab(), "receivers", "remove", "drill");
        }
    }

    /**
     * Without etcd's quorum, no gateway can be elected to send the alert, and the alert cannot be
     * stored.
     */
    @Test
    void shouldNotifyAReceiverThatEtcdIsUnavailable() throws Exception {
        try (WebhookReceiver inbox = new WebhookReceiver()) {
            // Given
            inbox.works(true);
            LabAdoption.cli(LAB.lab(), "apply", "-f", receiver(inbox.url()));
            await().atMost(TIMEOUT)
                    .until(() -> LabAdoption.cli(LAB.lab(), "receivers").contains("drill"));

            // When
            LAB.lab().kill("etcd2");
            LAB.lab().kill("etcd3");

            // Then
            await().atMost(TIMEOUT)
                    .until(() -> inbox.accepted().contains("io.pgbaton.alert.opened etcd-away"));
            LAB.lab().start("etcd2");
            LAB.lab().start("etcd3");
            await().atMost(TIMEOUT)
                    .until(() -> inbox.accepted().contains("io.pgbaton.alert.resolved etcd-away"));
        } finally {
            LabAdoption.cli(LAB.lab(), "receivers", "remove", "drill");
        }
    }

    @Test
    void shouldResumeTheEventsWhereTheyStopped() throws Exception {
        // Given
        String start = firstLine("id:", events(null));
        SwitchoverOrder.carryOut(LAB.lab(), LAB.topology().primary());

        // When
        List<String> missed;
        try (Stream<String> lines = events(start)) {
            missed =
                    lines.filter(line -> line.startsWith("data:"))
                            .takeWhile(line -> !line.contains("io.pgbaton.recovery.completed"))
                            .toList();
        }

        // Then
        assertThat(missed).anyMatch(line -> line.contains("io.pgbaton.recovery.started"));
    }

    private static String firstLine(String prefix, Stream<String> lines) {
        try (lines) {
            return lines.filter(line -> line.startsWith(prefix))
                    .findFirst()
                    .orElseThrow()
                    .substring(prefix.length());
        }
    }

    private Stream<String> events(String last) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(URL + "api/v1/events/stream"));
        if (last != null) {
            request.header("Last-Event-ID", last);
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofLines()).body();
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create(URL + path)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private String receiver(String url) throws IOException {
        Path file = directory.resolve("drill.yaml");
        Files.writeString(
                file,
                """
                apiVersion: pgbaton.io/v1
                kind: Receiver
                metadata: { name: drill }
                spec: { urlFile: %s, secretFile: %s }
                """
                        .formatted(secret("url", url), secret("secret", SECRET)));
        return file.toString();
    }

    private Path secret(String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
}
