package io.pgbaton.coordinator.domain.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.FailureForecast.Loss;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A layout has one letter for the region of each node, beginning with the primary. */
class RegionForecastTest {

    private static final String SPREAD = "a: [s1], b: [s2], c: [s3]";

    /** These are the rows of the table in docs/operate/regions.md. */
    @ParameterizedTest
    @CsvSource({
        "abc,    1, a, takes over",
        "abc,    1, b, writes continue",
        "ab,     1, a, only one node is left",
        "ab,     1, b, 0 of the 1 standbys that a commit needs",
        "aab,    1, a, place a majority of the standbys outside",
        "aab,    1, b, writes continue",
        "abb,    1, a, takes over",
        "abb,    1, b, writes wait until it is back",
        "aabb,   1, a, set durability.synchronousStandbys to 2",
        "aabb,   2, a, takes over",
        "aabb,   2, b, writes wait until it is back",
        "aabc,   2, a, takes over",
        "aabc,   2, b, writes continue",
        "abbc,   2, b, writes wait until it is back",
        "aabbc,  1, a, 3 of the 4 standbys that a failover needs; set durability.synchronousStandbys to 2",
        "abbcc,  1, a, takes over",
        "aabbc,  2, a, takes over",
        "aabbc,  2, b, writes continue",
        "aabbcc, 1, a, set durability.synchronousStandbys to 2",
        "aabbcc, 2, a, takes over"
    })
    void shouldPredictEachLayout(String layout, int n, String lost, String effect) {
        Loss loss = loss(layout, n, SPREAD, lost);

        assertThat(loss.then()).contains(effect);
        assertThat(loss.harm())
                .isEqualTo(!Set.of("takes over", "writes continue").contains(effect));
    }

    @Test
    void shouldCountEtcdMembersMonitorsAndCoordinators() {
        String lopsided = "a: [s1, s2], b: [s3]";

        assertThat(loss("abc", 1, lopsided, "a").then())
                .startsWith("no standby can be promoted")
                .contains("1 of 3 health-monitors, 1 of 3 etcd members, no failover-coordinator");
        assertThat(loss("bac", 1, lopsided, "a").then())
                .startsWith("writes continue, but automatic failover is no longer possible");
    }

    @Test
    void shouldNotReportAnUnknownResultAsGood() {
        Loss unknown = loss("abc", 1, "a: [s1]", "a");

        assertThat(unknown.harm()).isTrue();
        assertThat(unknown.then())
                .startsWith("the result is unknown, because the region of s2, s3");
        assertThat(loss("aab", 1, "", "a").noSuccessor()).isTrue();
        assertThat(loss("abc", 1, "a: [s3], b: [s1], c: [s2]", "a").harm()).isFalse();
    }

    @Test
    void shouldSayNothingAboutASingleRegion() {
        assertThat(losses("aaa", 1, SPREAD)).isEmpty();
    }

    private static Loss loss(String layout, int n, String regions, String lost) {
        return losses(layout, n, regions).stream()
                .filter(loss -> loss.part().equals("the region " + lost))
                .findFirst()
                .orElseThrow();
    }

    private static List<Loss> losses(String layout, int n, String regions) {
        ClusterSpec spec =
                ClusterSpecReader.read(
                        """
                        apiVersion: pgbaton.io/v1
                        kind: Cluster
                        metadata: { name: orders }
                        spec:
                          engine: streaming
                          nodes: [%s]
                          credentials:
                            control: { user: c, passwordFile: /c }
                            monitor: { user: m, passwordFile: /m }
                            replication: { user: r, passFile: /r }
                          failover: { vantages: [x, y, z] }
                          regions: { %s }
                        """
                                .formatted(
                                        IntStream.range(0, layout.length())
                                                .mapToObj(i ->
                                                        "{ name: n%d, host: h%1$d, region: %s }"
                                                                .formatted(i, layout.charAt(i)))
                                                .collect(Collectors.joining(", ")),
                                        regions),
                        "test");
        TreeSet<String> voters =
                IntStream.range(1, layout.length())
                        .mapToObj(i -> "n" + i)
                        .collect(Collectors.toCollection(TreeSet::new));
        Topology topology =
                new Topology(
                        Epoch.FIRST,
                        "n0",
                        new QuorumRule(Epoch.FIRST, "n0", voters, n),
                        null,
                        1,
                        Instant.EPOCH,
                        "adopted");
        ComponentStatus components =
                new ComponentStatus(
                        Map.of("x", "s1:8081", "y", "https://s2:8081", "z", "s3:8081"),
                        Set.of(),
                        2,
                        3,
                        List.of(),
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        false,
                        null,
                        Map.of(),
                        Map.of(),
                        Map.of(),
                        new ComponentStatus.Addresses(
                                List.of("http://s1:2379", "http://s2:2379", "s3:2379"),
                                List.of(
                                        new ComponentStatus.Instance("one", "s1:8082"),
                                        new ComponentStatus.Instance("two", "s2:8082"))));
        return new RegionForecast(spec, topology, components, voters, Set.of("x", "y", "z"))
                .losses(true);
    }
}
