package io.pgbaton.gateway;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;

import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.access.ApiTokens;
import io.pgbaton.operations.audit.Requester;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what each kind of login may read, and how a login ends. */
@QuarkusTest
@Tag("slow")
@TestProfile(ApiFixture.Settings.class)
class LoginsApiTest extends ApiFixture {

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
                        ORDERS + "nodes/pg2/replica",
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
}
