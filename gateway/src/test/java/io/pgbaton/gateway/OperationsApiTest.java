package io.pgbaton.gateway;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasKey;
import static org.hamcrest.Matchers.nullValue;

import io.pgbaton.cluster.domain.SwitchoverRequest;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.cluster.waiting.AwaitTimeout;
import io.pgbaton.gateway.problem.Problem;
import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.access.ApiToken;
import io.pgbaton.operations.access.ApiTokens;
import io.pgbaton.operations.audit.AuditKeys;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the API's operations, roles and logins over HTTP. Single sign-on is configured, and its
 * provider is down.
 */
@QuarkusTest
@TestProfile(OperationsApiTest.Settings.class)
class OperationsApiTest {

    private static final String SHARED_TOKEN = "shared-by-all-services";
    private static final String ORDERS = "/api/v1/clusters/orders/";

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
        await().untilAsserted(
                        () ->
                                as(SHARED_TOKEN)
                                        .get("/api/v1/clusters")
                                        .then()
                                        .statusCode(200)
                                        .body("size()", equalTo(2)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            switchovers   | {"dryRun": true}           | OPERATOR | 202
            restarts      | {"node": "pg2"}            | OPERATOR | 202
            backups       | {"incremental": true}      | OPERATOR | 202
            drills        | ''                         | OPERATOR | 202
            holds         | {"reason": "disk swap"}    | OPERATOR | 200
            releases      | {}                         | OPERATOR | 200
            cancellations | {"operation": "restart"}   | OPERATOR | 409
            failovers     | {"dryRun": true}           | ADMIN    | 202
            """)
    void shouldAcceptAnOperationOnlyWithItsRoleForThatCluster(
            String path, String body, AccessRole needed, int status) {
        post("no-such-token", path, body).then().statusCode(401);
        post(SHARED_TOKEN, path, body).then().statusCode(403);
        post(token(AccessRole.ADMIN, "billing"), path, body).then().statusCode(403);
        post(
                        token(
                                needed == AccessRole.ADMIN
                                        ? AccessRole.OPERATOR
                                        : AccessRole.VIEWER,
                                "*"),
                        path,
                        body)
                .then()
                .statusCode(403)
                .contentType(Problem.MEDIA_TYPE);
        post(token(needed, "orders"), path, body).then().statusCode(status);
    }

    @Test
    void shouldRunARetriedOperationOnceAndRecordTheLogin() {
        // Given
        String token = token(AccessRole.OPERATOR, "orders");
        String body = "{\"to\": \"pg2\", \"reason\": \"kernel update\"}";
        String location =
                keyed(token, "k1")
                        .body(body)
                        .post(ORDERS + "switchovers")
                        .then()
                        .statusCode(202)
                        .extract()
                        .header("Location");
        Key<SwitchoverRequest> key = Key.switchover("orders");

        // When
        post(token, "switchovers", body).then().statusCode(409);
        external.etcd.put(
                key,
                external.etcd
                        .get(key)
                        .orElseThrow()
                        .value()
                        .endedWithoutChange(SwitchoverRequest.State.REFUSED, "on hold", null));

        // Then
        keyed(token, "k1")
                .body(body)
                .post(ORDERS + "switchovers")
                .then()
                .statusCode(200)
                .header("Location", location)
                .body("result", equalTo("REFUSED"));
        keyed(token, "k1").body("{}").post(ORDERS + "switchovers").then().statusCode(422);
        as(SHARED_TOKEN)
                .get(ORDERS + location)
                .then()
                .body(
                        "details.switchover.state",
                        equalTo("REFUSED"),
                        "authentication",
                        equalTo("token"),
                        "author",
                        equalTo(as(token).get("/api/v1/login").<String>path("name")));
        as(SHARED_TOKEN)
                .get(ORDERS + "audit?limit=1")
                .then()
                .body("reason", contains("kernel update"), "detail", contains("on hold"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            switchovers          | {"dryrun": true}                    | 400 | unknown field "dryrun"
            switchovers          | {"dryRun": null}                    | 400 | true or false
            switchovers          | {"dryRun": true, "dryRun": false}   | 400 | Duplicate
            switchovers          | {"author": "ann"}                   | 400 | unknown field
            switchovers          | {"at": "tomorrow"}                  | 400 | "at"
            switchovers          | {"reason": "a\\nb"}                 | 400 | one line
            switchovers          | {} {"dryRun": true}                 | 400 | one JSON object
            switchovers          | []                                  | 400 | JSON object
            switchovers          | {"to":                              | 400 | not valid JSON
            switchovers?dryRun=1 | {}                                  | 400 | JSON body
            switchovers          | {"to": "pg9"}                       | 422 | not in the cluster file
            switchovers          | {"at": "2020-01-01T00:00:00Z"}      | 422 | future
            switchovers          | {"at": "+99999-01-01T00:00:00Z"}    | 422 | at most
            switchovers          | {"drainTimeout": "5h"}              | 422 | between 2s and 1h
            switchovers          | {"epoch": 7}                        | 409 | not 7
            holds                | {}                                  | 422 | needs a reason
            failovers            | {"reason": "lost"}                  | 422 | dry run
            cancellations        | {"operation": "x"}                  | 404 | no operation
            """)
    void shouldRejectAnInvalidRequestAndWriteNothing(
            String path, String body, int status, String detail) {
        // Given
        String token = token(AccessRole.ADMIN, "*");
        List<Store.RawEntry> before = external.etcd.list(AuditKeys.ENTRIES).entries();

        // When, Then
        post(token, path, body)
                .then()
                .statusCode(status)
                .contentType(Problem.MEDIA_TYPE)
                .body("detail", containsString(detail));
        assertThat(external.etcd.list(AuditKeys.ENTRIES).entries()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void shouldReadABodyWithAByteOrderMark(String encoding) {
        byte[] body =
                "\uFEFF{\r\n\t\"reason\": \"Prüfung\"\r\n}\r\n".getBytes(Charset.forName(encoding));
        keyed(token(AccessRole.OPERATOR, "*"), "k")
                .body(body)
                .post(ORDERS + "holds")
                .then()
                .statusCode(200)
                .body("reason", equalTo("Prüfung"));
    }

    @Test
    void shouldRejectRequestsThatAnotherSiteCouldSend() {
        String token = token(AccessRole.OPERATOR, "*");
        keyed(token, "k")
                .header("Sec-Fetch-Site", "same-site")
                .body("{}")
                .post(ORDERS + "restarts")
                .then()
                .statusCode(403);
        keyed(token, "k")
                .contentType("text/plain")
                .body("{}")
                .post(ORDERS + "restarts")
                .then()
                .statusCode(415);
        as(token)
                .contentType("application/json")
                .body("{}")
                .post(ORDERS + "restarts")
                .then()
                .statusCode(400);
        as(token)
                .header("Origin", "https://example.org")
                .options(ORDERS + "restarts")
                .then()
                .header("Access-Control-Allow-Origin", nullValue());
        assertThat(external.etcd.get(Key.restart("orders"))).isEmpty();
    }

    @Test
    void shouldShowOnlyTheClustersOfALogin() {
        String token = token(AccessRole.ADMIN, "billing");
        as(token).get("/api/v1/clusters").then().body("cluster", contains("billing"));
        for (String path :
                List.of(
                        ORDERS,
                        ORDERS + "audit",
                        ORDERS + "operations/1",
                        ORDERS + "standbys/pg2",
                        "/api/v1/clusters/_global/audit",
                        "/api/v1/events?cluster=orders",
                        "/q/metrics",
                        "/q/health")) {
            as(token).get(path).then().statusCode(403);
        }
        as(SHARED_TOKEN).get("/q/metrics").then().statusCode(200);
    }

    @Test
    void shouldRejectARevokedToken() {
        // Given
        String token = token(AccessRole.ADMIN, "*");

        // When
        new ApiTokens(external.etcd)
                .revoke(
                        as(token).get("/api/v1/login").path("name"),
                        Requester.selfDeclared("ann", null),
                        now());

        // Then
        await().untilAsserted(() -> as(token).get(ORDERS).then().statusCode(401));
    }

    @Test
    void shouldFilterTheConsolesStreamAndEndItWhenTheTokenExpires() throws Exception {
        // Given
        String token = token(AccessRole.VIEWER, "billing");
        HttpRequest watch =
                HttpRequest.newBuilder(
                                URI.create(
                                        "http://127.0.0.1:" + RestAssured.port + "/api/v1/watch"))
                        .header("Authorization", "Bearer " + token)
                        .build();
        try (HttpClient http = HttpClient.newHttpClient();
                Stream<String> stream =
                        http.send(watch, HttpResponse.BodyHandlers.ofLines()).body()) {
            Iterator<String> lines = stream.iterator();
            assertThat(lines.next()).contains("billing").doesNotContain("orders");

            // When
            external.now.updateAndGet(time -> time.plus(Duration.ofDays(2)));

            // Then
            CompletableFuture<Void> end =
                    CompletableFuture.runAsync(() -> lines.forEachRemaining(_ -> {}));
            await().until(end::isDone);
        }
        as(token).get("/api/v1/login").then().statusCode(401);
    }

    @Test
    void shouldOfferATokenLoginWhileTheProviderIsDown() {
        given().redirects()
                .follow(false)
                .get("/")
                .then()
                .statusCode(303)
                .header("Location", "sign-in.html");
        given().redirects().follow(false).get("/sign-in.html").then().statusCode(200);
        given().redirects().follow(false).get("/q/health/live").then().statusCode(200);
        given().redirects().follow(false).get("/api/v1/clusters").then().statusCode(401);
        given().redirects()
                .follow(false)
                .get("/sign-in-oidc")
                .then()
                .statusCode(503)
                .body("detail", containsString("named token"));
        given().redirects()
                .follow(false)
                .get("/sign-in-token")
                .then()
                .statusCode(401)
                .header("WWW-Authenticate", containsString("Basic"));
        given().redirects()
                .follow(false)
                .auth()
                .preemptive()
                .basic("any", token(AccessRole.OPERATOR, "*"))
                .get("/sign-in-token")
                .then()
                .statusCode(303);
    }

    @Test
    void shouldPromptABrowserThatHasTheSharedTokenForANamedOne() {
        given().auth().preemptive().basic("any", SHARED_TOKEN).get("/").then().statusCode(200);
        given().auth()
                .preemptive()
                .basic("any", SHARED_TOKEN)
                .get("/sign-in-token")
                .then()
                .statusCode(401);
    }

    @Test
    void shouldDescribeTheOperationsInOpenApi() {
        as(SHARED_TOKEN)
                .get("/api/v1/openapi?format=json")
                .then()
                .body("components.schemas.Switchover.properties", hasKey("dryRun"))
                .rootPath("paths.'/api/v1/clusters/{name}/switchovers'.post")
                .body(
                        "parameters.name",
                        hasItem("Idempotency-Key"),
                        "responses",
                        hasKey("202"),
                        "requestBody.content.'application/json'.schema.'$ref'",
                        containsString("Switchover"));
    }

    private Instant now() {
        return external.clock().instant();
    }

    /** Creates a token that is valid for a day, and waits until the gateway knows it. */
    private String token(AccessRole role, String cluster) {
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

    private static RequestSpecification as(String token) {
        return given().header("Authorization", "Bearer " + token);
    }

    private static RequestSpecification keyed(String token, String key) {
        return as(token).header("Idempotency-Key", key).contentType("application/json");
    }

    private static Response post(String token, String path, String body) {
        return keyed(token, UUID.randomUUID().toString()).body(body).post(ORDERS + path);
    }
}
