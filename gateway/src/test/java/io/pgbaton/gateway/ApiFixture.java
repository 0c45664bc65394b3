package io.pgbaton.gateway;

import static io.restassured.RestAssured.given;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.cluster.waiting.AwaitTimeout;
import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.access.ApiToken;
import io.pgbaton.operations.access.ApiTokens;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/**
 * A gateway with two idle clusters, for tests over HTTP. Single sign-on is configured, and its
 * provider is down.
 */
abstract class ApiFixture {

    static final String SHARED_TOKEN = "shared-by-all-services";
    static final String ORDERS = "/api/v1/clusters/orders/";

    /**
     * Points the gateway at a loopback port on which nothing listens, for both Kafka and the
     * provider.
     */
    public static final class Settings implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            try {
                Path secret =
                        Files.writeString(
                                        Files.createTempFile(Path.of("target"), "secret", ""),
                                        SHARED_TOKEN)
                                .toAbsolutePath();
                return Map.of(
                        "pgbaton.http.token-file",
                        secret.toString(),
                        "quarkus.http.test-port",
                        "0",
                        "kafka.bootstrap.servers",
                        "127.0.0.1:1",
                        "pgbaton.oidc.issuer",
                        "http://127.0.0.1:1/realms/down",
                        "pgbaton.oidc.client-id",
                        "pgbaton",
                        "pgbaton.oidc.client-secret-file",
                        secret.toString(),
                        "pgbaton.oidc.roles",
                        "dba=admin");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Inject
    @SuppressWarnings("NullAway.Init")
    FakeExternalServices external;

    @BeforeEach
    void declareTwoIdleClusters() {
        AwaitTimeout.raise();
        for (String cluster : List.of("orders", "billing")) {
            String yaml =
                    ClusterFiles.text(
                                    2,
                                    "pg%d",
                                    "pg%d",
                                    "  backup: { engine: pgbackrest, repository: /etc/pgbackrest.conf }\n")
                            .replace("orders", cluster);
            external.etcd.commit(
                    null,
                    DeclaredFile.of(external.etcd, cluster)
                            .changesToReplaceWith(
                                    new StoredSpec(yaml, "ann", now()),
                                    ClusterSpecReader.read(yaml, "the test")));
            Stream.of(OperationType.values())
                    .flatMap(type -> type.requestKey(cluster).stream())
                    .forEach(external.etcd::delete);
            external.etcd.delete(Key.hold(cluster));
        }
        await().untilAsserted(() ->
                as(SHARED_TOKEN)
                        .get("/api/v1/clusters")
                        .then()
                        .statusCode(200)
                        .body("size()", equalTo(2)));
    }

    Instant now() {
        return external.clock().instant();
    }

    /** Creates a token that is valid for a day, and waits until the gateway knows it. */
    String token(AccessRole role, String cluster) {
        ApiToken token =
                new ApiToken(
                        UUID.randomUUID().toString(),
                        role,
                        List.of(cluster),
                        "ann",
                        now(),
                        now().plus(Duration.ofDays(1)),
                        null);
        String secret =
                new ApiTokens(external.etcd)
                        .add(token, Requester.selfDeclared("ann", null))
                        .orElseThrow();
        await().pollDelay(Duration.ZERO)
                .until(() -> as(secret).get("/api/v1/login").statusCode() == 200);
        return secret;
    }

    static RequestSpecification as(String token) {
        return given().header("Authorization", "Bearer " + token);
    }

    static RequestSpecification keyed(String token, String key) {
        return as(token).header("Idempotency-Key", key).contentType("application/json");
    }

    static Response post(String token, String path, String body) {
        return keyed(token, UUID.randomUUID().toString()).body(body).post(ORDERS + path);
    }
}
