package io.pgbaton.gateway;

import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;

import io.pgbaton.cluster.store.Key;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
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
        await().until(
                        () ->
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
}
