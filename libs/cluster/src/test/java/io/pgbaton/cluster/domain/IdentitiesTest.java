package io.pgbaton.cluster.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class IdentitiesTest {
    private final Identities identities =
            new Identities("7", Map.of("pg1", server(1, "10.0.0.1"), "pg2", server(2, "10.0.0.2")))
                    .withRoute("pg2", "pg1", "10.0.0.1")
                    .withRoute("pg1", "pg2", "10.0.0.2");

    @Test
    void shouldKeepRoutesToANodeThatRestartsAtItsAddress() {
        assertThat(identities.with("pg1", server(3, "10.0.0.1")).routes())
                .isEqualTo(identities.routes());
    }

    @Test
    void shouldDropRoutesToANodeThatHasMoved() {
        assertThat(identities.with("pg1", server(3, "10.0.0.9")).routes())
                .isEqualTo(Map.of("pg2", Map.of("pg1", "10.0.0.2")));
    }

    @Test
    void shouldDropRoutesFromAndToARemovedNode() {
        assertThat(identities.restrictedTo(List.of("pg1")).routes()).isEmpty();
        assertThat(identities.restrictedTo(List.of("pg1", "pg2"))).isEqualTo(identities);
    }

    private static NodeIdentity server(long started, String peer) {
        return new NodeIdentity(
                "db", 5432, new ServerInstance(started, "", peer, ""), "", Instant.EPOCH);
    }
}
