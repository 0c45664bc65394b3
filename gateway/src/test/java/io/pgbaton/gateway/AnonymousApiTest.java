package io.pgbaton.gateway;

import static io.restassured.RestAssured.get;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a gateway that other hosts can reach, and that has neither a token nor single sign-on. */
@QuarkusTest
@Tag("slow")
@TestProfile(AnonymousApiTest.BehindProxy.class)
class AnonymousApiTest {

    /** Listens on loopback, where a proxy would pass on the requests of other hosts. */
    public static final class BehindProxy implements QuarkusTestProfile {
        @Override
        public Map<String, String> getConfigOverrides() {
            return Map.of(
                    "pgbaton.behind-tls-proxy", "true",
                    "quarkus.http.test-port", "0",
                    "kafka.bootstrap.servers", "127.0.0.1:1");
        }
    }

    @Test
    void shouldShowNothingWithoutALogin() {
        for (String path : List.of("/", "/api/v1/clusters", "/api/v1/events", "/q/metrics")) {
            get(path).then().statusCode(401);
        }
        get("/q/health/live").then().statusCode(200);
    }
}
