package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Encryption;
import io.pgbaton.cluster.spec.Encryption.Mode;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.events.Topic;
import io.pgbaton.events.TopologyChanged;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.LabEvents;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.server.Certificates;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests standbys that accept only TLS connections, the error messages for invalid certificates, and
 * services that use HTTPS and require a token.
 */
class TlsIT {

    private static final Vertx VERTX = Vertx.vertx();

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension
    private static final AdoptedLab CLUSTER =
            new AdoptedLab(lab ->
                    lab.withoutPools(3)
                            .gateways(1)
                            .with(LabPlan.Extra.TLS)
                            .with(LabPlan.Extra.TLS_TO_NODES));

    @AfterAll
    static void close() {
        VERTX.close();
    }

    @Test
    void shouldUseTlsIfTheServerRequiresIt() {
        assertThatCode(() -> dial(new Encryption(Mode.ALLOW, null, null, null)))
                .doesNotThrowAnyException();
    }

    @Test
    void shouldConnectByDefaultToAServerThatRejectsTls() {
        // Given
        String rules =
                CLUSTER.lab().run().of(standby().name()).resolve("data/pg_hba.conf").toString();
        Commands.run(
                "sed",
                "-i.before",
                "-e",
                "1i hostssl all all all reject",
                "-e",
                "1i hostnossl all all all scram-sha-256",
                rules);
        standby().asSuperuser("select pg_reload_conf()");

        // Then
        try {
            Await.until(
                    "the new rules",
                    TIMEOUT,
                    () ->
                            catchThrowable(() ->
                                    dial(new Encryption(Mode.REQUIRE, null, null, null)))
                                    != null);
            assertThatCode(() -> dial(Encryption.DEFAULT)).doesNotThrowAnyException();
        } finally {
            Commands.run("mv", rules + ".before", rules);
            standby().asSuperuser("select pg_reload_conf()");
        }
    }

    @Test
    void shouldReportAnUnknownCertificateAuthority() {
        // Given
        Path other = certificates().certificate(Certificates.COMMAND);

        // When
        NodeException refused = refused(Mode.VERIFY_CA, other);

        // Then
        assertThat(refused).hasMessageContaining("shows a certificate of an unknown authority");
        assertThat(refused.kind()).isEqualTo(NodeException.Kind.REJECTED);
    }

    @Test
    void shouldReportACertificateNameMismatch() {
        // Given
        present(Set.of("elsewhere.example.org"), Duration.ofDays(1));

        // When
        NodeException refused = refused(Mode.VERIFY_FULL, certificates().authority());

        // Then
        asItWas();
        assertThat(refused).hasMessageContaining("shows a certificate for another name");
    }

    @Test
    void shouldReportAnExpiredCertificate() {
        // Given
        present(Set.of(standby().address()), Duration.ofDays(-1));

        // When
        NodeException refused = refused(Mode.VERIFY_FULL, certificates().authority());

        // Then
        asItWas();
        assertThat(refused).hasMessageContaining("shows a certificate that has expired");
    }

    @Test
    void shouldRespondOverHttpsToClientsWithTheToken() throws Exception {
        // Given
        String token = Files.readString(new Secrets(CLUSTER.lab().run()).tokenFile()).strip();
        HttpRequest.Builder page =
                HttpRequest.newBuilder(URI.create("https://127.0.0.81:8080/api/v1/clusters"));
        try (HttpClient http =
                HttpClient.newBuilder()
                        .sslContext(certificates().files(Certificates.COMMAND).context())
                        .build()) {
            // When
            HttpResponse<String> refused =
                    http.send(page.build(), HttpResponse.BodyHandlers.ofString());
            page.header("Authorization", "Bearer " + token);
            HttpResponse<String> answered =
                    http.send(page.build(), HttpResponse.BodyHandlers.ofString());

            // Then
            assertThat(refused.statusCode()).isEqualTo(401);
            assertThat(refused.headers().firstValue("WWW-Authenticate"))
                    .contains("Basic realm=\"pgbaton\"");
            assertThat(answered.body()).contains(LabClusterFile.CLUSTER);
        }
    }

    @Test
    void shouldReportTheMonitorsObservations() throws Exception {
        JsonNode status =
                Json.mapper().readTree(LabAdoption.cli(CLUSTER.lab(), "status", "--json"));

        assertThat(status.get("notes")).isEmpty();
        assertThat(status.get("nodes").findValuesAsText("role"))
                .containsExactlyInAnyOrder("primary", "standby", "standby");
    }

    /**
     * Kafka is killed, so the coordinator learns of the primary's failure only directly from the
     * health-monitors.
     */
    @Test
    void shouldFailOverAndRejoinTheOldPrimaryWithReplacedCertificates() {
        // Given
        Lab lab = CLUSTER.lab();
        lab.renewCertificates();
        lab.kill("etcd1");
        lab.start("etcd1");
        Health.await(lab);
        String old = CLUSTER.topology().primary();
        List<String> received = new CopyOnWriteArrayList<>();
        try (LabEvents feed =
                LabEvents.follow(
                        lab,
                        Set.of(Topic.TOPOLOGY),
                        event -> {
                            if (event.data() instanceof TopologyChanged changed) {
                                received.add(changed.primary());
                            }
                        })) {
            // When
            lab.kill("kafka1");
            lab.kill(old);

            // Then
            Await.until(
                    "another primary", TIMEOUT, () -> !CLUSTER.topology().primary().equals(old));
            lab.start("kafka1");
            Await.until(
                    "the event of it",
                    TIMEOUT,
                    () -> received.contains(CLUSTER.topology().primary()));
        }
        lab.restart(old);
        Health.await(lab);
    }

    private static void asItWas() {
        present(Set.of(standby().address()), Duration.ofDays(30));
    }

    /**
     * Issues a new certificate to the standby and reloads it. The postmaster reads the certificate
     * before it accepts the next connection.
     */
    private static void present(Set<String> names, Duration life) {
        certificates().issue(standby().name(), names, life);
        standby().asSuperuser("SELECT pg_reload_conf()");
        standby().asSuperuser("SELECT 1");
    }

    private static Certificates certificates() {
        return CLUSTER.lab().certificates();
    }

    private static PostgresServer standby() {
        String primary = CLUSTER.topology().primary();
        return CLUSTER.lab().nodes().stream()
                .filter(node -> !node.name().equals(primary))
                .findFirst()
                .orElseThrow();
    }

    private static NodeException refused(Mode mode, @Nullable Path authority) {
        return catchThrowableOfType(
                NodeException.class, () -> dial(new Encryption(mode, authority, null, null)));
    }

    private static void dial(Encryption encryption) throws NodeException {
        PostgresServer node = standby();
        ClusterSpec.Role role =
                new ClusterSpec.Role(
                        Role.CONTROL.user(), node.secrets().file(Role.CONTROL), encryption);
        new PgDialer(VERTX)
                .connect(
                        new NodeAddress(node.name(), node.address(), 5432),
                        Login.readOnly(role, "postgres"),
                        Duration.ofSeconds(10))
                .close();
    }
}
