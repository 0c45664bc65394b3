package io.pgbaton.gateway;

import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;

import io.pgbaton.cluster.store.Key;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
@Tag("slow")
@TestProfile(ApiFixture.Settings.class)
class ClustersApiTest extends ApiFixture {

    private static final Key<String> INVALID =
            new Key<>(Key.poolsPrefix("orders") + "rw", String.class);

    @AfterEach
    void deleteInvalidValue() {
        external.etcd.delete(INVALID);
    }

    @Test
    void shouldListAllClustersAndRefuseReadsFromOneWithAnInvalidValue() {
        // Given
        external.etcd.put(INVALID, "not a pool");
        await().until(() ->
                as(SHARED_TOKEN)
                        .get("/api/v1/clusters/orders")
                        .asString()
                        .contains("status-unknown"));

        // When
        var list = as(SHARED_TOKEN).get("/api/v1/clusters");
        var standby = as(SHARED_TOKEN).get(ORDERS + "standbys/pg2");

        // Then
        list.then().statusCode(200).body("cluster", contains("billing", "orders"));
        standby.then().statusCode(503).body(containsString(INVALID.path()));
    }

    @ParameterizedTest
    @CsvSource({"refusals.md", "reference/alerts.md"})
    void shouldServeTheManualUnderItsPresentAndFormerNames(String page) {
        as(SHARED_TOKEN)
                .get("/docs/" + page)
                .then()
                .statusCode(200)
                .body(containsString("<h3 id=\"no-writes\">"));
    }

    @ParameterizedTest
    @CsvSource({
        "nodes/pg1/primary, 503",
        "nodes/pg2/replica?lag=10MB, 503",
        "nodes/pg2/replica?lag=soon, 400",
        "nodes/pg2/replica?tag_zone=a, 400",
        "nodes/pg2/sync, 404",
        "nodes/pg9/primary, 404"
    })
    void shouldPassNoCheckOfAnUnobservedNode(String path, int status) {
        await().untilAsserted(() -> as(SHARED_TOKEN).get(ORDERS + path).then().statusCode(status));
    }
}
