package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.NodeState;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the order in which standbys reconnect after the primary pg1 has moved from 10.0.9.1 to
 * 10.0.0.1.
 */
class RelocationTest {

    private static final ClusterSpec SPEC = Fixtures.spec(3);
    private static final Topology TOPOLOGY = Fixtures.topology(3, 1);

    @Test
    void shouldMoveOneStandbyAtATime() {
        assertThat(waiting(from("10.0.9.1", "pg2"), from("10.0.9.1", "pg3")))
                .containsExactly("pg3");
        assertThat(waiting(from("10.0.0.1", "pg2"), from("10.0.9.1", "pg3"))).isEmpty();
    }

    @Test
    void shouldKeepTheLastConnectionWhileTheFirstStandbyCannotUseTheNewAddress() {
        assertThat(waiting(EvidenceBuilder.standby(null, null), from("10.0.9.1", "pg3")))
                .containsExactly("pg3");
    }

    private static NodeState from(String host, String node) {
        return EvidenceBuilder.streamsFrom(host, 5432, "pgbaton_3_" + node);
    }

    private static List<String> waiting(NodeState pg2, NodeState pg3) {
        Evidence evidence =
                new EvidenceBuilder().state("pg2", pg2, "a").state("pg3", pg3, "a").evidence();
        return Stream.of("pg1", "pg2", "pg3")
                .filter(node -> Relocation.mustWait(SPEC, TOPOLOGY, node, evidence))
                .toList();
    }
}
