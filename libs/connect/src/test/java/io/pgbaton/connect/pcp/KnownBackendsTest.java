package io.pgbaton.connect.pcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterSpec.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownBackendsTest {

    private static final List<Node> NODES =
            List.of(node("pg1", "10.0.0.1"), node("pg2", "db2.example"), node("pg3", "10.0.0.3"));

    /** The simulated DNS records. pgpool runs on pg3's host, whose own host name is db3. */
    private static final Map<String, Set<String>> ADDRESSES =
            Map.of(
                    "10.0.0.1", Set.of("10.0.0.1"),
                    "10.0.0.2", Set.of("10.0.0.2"),
                    "10.0.0.3", Set.of("10.0.0.3"),
                    "db1.example", Set.of("10.0.0.1", "fd00:0:0:0:0:0:0:1"),
                    "db2.example", Set.of("10.0.0.2"),
                    "db3", Set.of("127.0.1.1"),
                    "localhost", Set.of("127.0.0.1", "0:0:0:0:0:0:0:1"));

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, 5432, '', pg1",
        "db1.example, 5432, '', pg1",
        "DB2.example, 5432, '', pg2",
        "10.0.0.2, 5432, '', pg2",
        "/var/run/postgresql, 5432, '', pg3",
        "localhost, 5432, '', pg3",
        "db3, 5432, '', pg3",
        "virtual.example, 5432, pg2, pg2",
        "10.0.0.1, 5433, '', ",
        "virtual.example, 5432, '', ",
        "10.0.0.9, 5432, server0, "
    })
    void shouldRecognizeANodeByWhateverNamePgpoolUses(
            String host, int port, String application, String node) {
        // When
        KnownBackends known = known(new Backend(4, host, port, application, true, false));

        // Then
        assertThat(known.node(known.backends().getFirst()).map(Node::name))
                .isEqualTo(Optional.ofNullable(node));
    }

    @Test
    void shouldReportNothingIfAllNodesAreListedInAnyOrder() {
        // When
        KnownBackends known =
                known(backend(5, "10.0.0.3"), backend(2, "10.0.0.1"), backend(7, "10.0.0.2"));

        // Then
        assertThat(known.problems()).isEmpty();
    }

    @Test
    void shouldNameWhatItCannotMatch() {
        // When
        KnownBackends known =
                known(backend(1, "10.0.0.1"), backend(2, "db1.example"), backend(3, "10.0.0.9"));

        // Then
        assertThat(known.problems())
                .satisfiesExactly(
                        twice -> assertThat(twice).contains("1 and 2 all point to pg1"),
                        second -> assertThat(second).contains("no backend db2.example:5432 (pg2)"),
                        third -> assertThat(third).contains("no backend 10.0.0.3:5432 (pg3)"),
                        stranger ->
                                assertThat(stranger).contains("3 (10.0.0.9:5432) is not a node"));
    }

    @Test
    void shouldReportADetachedBackendUnlessItIsOptional() {
        // When
        KnownBackends known =
                known(
                        backend(1, "10.0.0.1"),
                        new Backend(2, "10.0.0.2", 5432, "", false, false),
                        new Backend(3, "10.0.0.3", 5432, "", false, true));

        // Then
        assertThat(known.problems()).containsExactly("pgpool has detached pg2");
    }

    private static KnownBackends known(Backend... backends) {
        return new KnownBackends(
                NODES,
                List.of(backends),
                "10.0.0.3",
                host -> ADDRESSES.getOrDefault(host, Set.of()));
    }

    private static Backend backend(int id, String host) {
        return new Backend(id, host, 5432, "", true, false);
    }

    private static Node node(String name, String host) {
        return new Node(name, host, 5432, "default", 100, true);
    }
}
