package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.FailureForecast.Loss;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec.WhenShort;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each letter is a node, and p is the primary. There are four monitors and four etcd members. */
class SurvivorsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    vw  | pv | 3 | 1 | BLOCK   | false | writes continue
                    vw  | pv | 2 | 1 | BLOCK   | true  | have 2 of 4 health-monitors, 2 of 4 etcd members; spread
                    vw  | p  | 3 | 1 | BLOCK   | true  | 0 of the 1 standbys that a commit needs
                    vw  | p  | 3 | 1 | DEGRADE | true  | writes wait for durability.shrinkAfter
                    vw  | p  | 3 | 0 | DEGRADE | true  | writes wait until it is back
                    vw  | vw | 3 | 1 | BLOCK   | false | takes over
                    vw  | vw | 3 | 0 | BLOCK   | true  | have no failover-coordinator; spread
                    vw  | v  | 3 | 1 | BLOCK   | true  | 1 of the 2 standbys that a failover needs; place a majority
                    vwx | vw | 3 | 1 | BLOCK   | true  | set durability.synchronousStandbys to 2
                    v   | v  | 3 | 1 | BLOCK   | true  | only one node is left
                    v   | v  | 3 | 1 | DEGRADE | false | takes over
                    """)
    void shouldPredictTheEffectOfALoss(
            String voters,
            String left,
            int services,
            int coordinators,
            WhenShort whenShort,
            boolean harm,
            String effect) {
        // Given
        QuorumRule rule = new QuorumRule(Epoch.FIRST, "p", new TreeSet<>(nodes(voters)), 1);
        Topology topology = new Topology(Epoch.FIRST, "p", rule, null, 1, Instant.EPOCH, "adopted");
        Survivors.Count count = new Survivors.Count(services, 4);

        // When
        Loss loss =
                new Survivors("zone", topology, nodes(left), count, count, coordinators)
                        .effect("the zone a", whenShort);

        // Then
        assertThat(loss.then()).contains(effect);
        assertThat(loss.harm()).isEqualTo(harm);
    }

    private static Set<String> nodes(String letters) {
        return Set.of(letters.split("", 0));
    }
}
