package io.pgbaton.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the choice of a standby to back up, in a cluster whose primary is pg1. */
class SpareStandbysTest {

    private static final ClusterSpec SPEC =
            ClusterSpecReader.read(
                    """
                    apiVersion: pgbaton.io/v1
                    kind: Cluster
                    metadata: { name: orders }
                    spec:
                      engine: streaming
                      nodes:
                        - { name: pg1, host: pg1 }
                        - { name: pg2, host: pg2, priority: 200 }
                        - { name: pg3, host: pg3, priority: 100 }
                        - { name: pg4, host: pg4, priority: 300 }
                        - { name: reports, host: reports, priority: 900, promotable: false }
                      credentials:
                        control: { user: pgbaton, passwordFile: /run/secrets/control }
                        monitor: { user: pgbaton_monitor, passwordFile: /run/secrets/monitor }
                        replication: { user: pgbaton_repl, passFile: /etc/pgbaton/pgpass }
                    """,
                    "the test");

    private static final long FAR = SpareStandbys.MAX_BEHIND + 1;

    @Test
    void shouldListTheLeastImportantStandbyFirst() {
        // Given
        Topology topology = topology(rule(1, "pg2", "pg3"), null);

        // When / Then
        assertThat(spare(topology, Map.of("pg2", 0L, "pg3", 9L, "pg4", 9L, "reports", 9L)))
                .containsExactly("pg4", "reports", "pg3", "pg2");
    }

    @Test
    void shouldNotSelectAStandbyThatCommitsDependOn() {
        // Given
        Topology one = topology(rule(1, "pg2", "pg3"), null);
        Topology both = topology(rule(2, "pg2", "pg3"), null);
        Topology changing = topology(rule(1, "pg2", "pg3"), rule(1, "pg3"));

        // When / Then
        assertThat(spare(one, Map.of("pg2", 0L, "pg3", 0L))).containsExactly("pg3", "pg2");
        assertThat(spare(one, Map.of("pg2", 0L))).isEmpty();
        assertThat(spare(both, Map.of("pg2", 0L, "pg3", 0L))).isEmpty();
        assertThat(spare(both, Map.of("pg2", 0L, "pg3", 0L, "pg4", 0L))).containsExactly("pg4");
        assertThat(spare(changing, Map.of("pg2", 0L, "pg3", 0L))).containsExactly("pg2");
    }

    /**
     * A standby that lags in replay still acknowledges commits, so another one can be backed up.
     */
    @Test
    void shouldSkipALaggingStandby() {
        // Given
        Topology topology = topology(rule(1, "pg2", "pg3"), null);

        // When / Then
        assertThat(spare(topology, Map.of("pg2", 0L, "pg3", FAR))).containsExactly("pg2");
    }

    @Test
    void shouldSelectTheOnlyStandbyIfReplicationIsAsynchronous() {
        assertThat(spare(topology(rule(0, "pg2"), null), Map.of("pg2", 0L, "another", 0L)))
                .containsExactly("pg2");
    }

    private static List<String> spare(Topology topology, Map<String, Long> behind) {
        return SpareStandbys.of(SPEC, topology, behind);
    }

    private static Topology topology(QuorumRule rule, @Nullable QuorumRule pending) {
        return new Topology(
                rule.epoch(),
                "pg1",
                rule,
                pending,
                2,
                Instant.parse("2026-12-20T12:00:00Z"),
                "adopted");
    }

    private static QuorumRule rule(int n, String... voters) {
        return new QuorumRule(new Epoch(4), "pg1", new TreeSet<>(List.of(voters)), n);
    }
}
