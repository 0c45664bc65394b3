package io.pgbaton.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasKey;
import static org.hamcrest.Matchers.nullValue;

import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.gateway.problem.Problem;
import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.audit.AuditKeys;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the API's operations: their roles, validation and retries. */
@QuarkusTest
@Tag("slow")
@TestProfile(ApiFixture.Settings.class)
class OperationsApiTest extends ApiFixture {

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
}
