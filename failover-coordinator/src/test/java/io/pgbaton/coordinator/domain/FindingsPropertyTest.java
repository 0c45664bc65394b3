package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.finding.ComponentStatus;
import io.pgbaton.coordinator.domain.finding.Finding;
import io.pgbaton.coordinator.domain.finding.Finding.Kind;
import io.pgbaton.coordinator.domain.finding.Findings;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/**
 * Tests that every deviation from the cluster file is reported as a finding, and that nothing else
 * is.
 */
class FindingsPropertyTest {

    private static final List<String> VANTAGES = List.of("a", "b", "c");

    enum Standby {
        STREAMS,
        REFUSES,
        SILENT,
        RESTARTS,
        REJECTS,
        CUT_OFF
    }

    private static final PoolObserved.Logins NO_ANSWER =
            new PoolObserved.Logins(ProbeOutcome.SILENT, false, 4000, "no answer");

    enum Part {
        POOL,
        DOOR,
        CONFIGURATOR,
        GATEWAY,
        RESUME,
        SPACE,
        VOTE,
        EVENTS
    }

    /** A cluster whose primary responds, with the faults of its other components. */
    record Situation(
            int n,
            List<Standby> standbys,
            Set<String> monitors,
            int coordinators,
            int etcdMissing,
            Set<Part> missing) {

        ClusterSpec spec() {
            return Fixtures.spec(Fixtures.spec(standbys.size() + 1).nodes(), VANTAGES);
        }

        Topology topology() {
            return Fixtures.topology(standbys.size() + 1, Math.min(n, standbys.size()));
        }

        Set<String> following() {
            return IntStream.range(0, standbys.size())
                    .filter(i -> standbys.get(i) == Standby.STREAMS)
                    .mapToObj(Situation::name)
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        boolean commits() {
            return following().size() >= topology().rule().n();
        }

        Evidence evidence() {
            String[] reporting = monitors.toArray(String[]::new);
            EvidenceBuilder seen = new EvidenceBuilder().answered("pg1", reporting);
            seen.heartbeats(
                    "pg1",
                    commits() ? HeartbeatOutcome.COMMITTED : HeartbeatOutcome.UNANSWERED,
                    9000,
                    reporting);
            for (int i = 0; i < standbys.size(); i++) {
                String node = name(i);
                switch (standbys.get(i)) {
                    case STREAMS ->
                            seen.state(node, EvidenceBuilder.standby("streaming", 10L), reporting);
                    case CUT_OFF ->
                            seen.state(node, EvidenceBuilder.standby(null, null), reporting);
                    case REFUSES -> seen.outcome(node, ProbeOutcome.REFUSED, 9, 9000, reporting);
                    case SILENT -> seen.outcome(node, ProbeOutcome.SILENT, 9, 9000, reporting);
                    case RESTARTS ->
                            seen.outcome(node, ProbeOutcome.RESTARTING, 9, 9000, reporting);
                    case REJECTS -> seen.outcome(node, ProbeOutcome.REJECTED, 9, 9000, reporting);
                }
            }
            return seen.evidence();
        }

        ComponentStatus parts() {
            return new ComponentStatus(
                    Map.of(),
                    Set.of(),
                    coordinators,
                    3,
                    List.of("etcd1:2379", "etcd2:2379").subList(0, etcdMissing),
                    missing.contains(Part.SPACE) ? Set.of("etcd3:2379") : Set.of(),
                    missing.contains(Part.VOTE) ? Set.of("etcd3:2379") : Set.of(),
                    missing.contains(Part.CONFIGURATOR) ? Set.of("main") : Set.of(),
                    missing.contains(Part.GATEWAY),
                    missing.contains(Part.EVENTS) ? "Kafka does not answer; start it" : null,
                    missing.contains(Part.POOL)
                            ? Map.of("main", "does not answer: refused")
                            : Map.of(),
                    missing.contains(Part.DOOR) ? Map.of("main", NO_ANSWER) : Map.of(),
                    missing.contains(Part.RESUME) ? Map.of("main", List.of("orders")) : Map.of(),
                    ComponentStatus.Addresses.NONE);
        }

        /**
         * Returns whether the verdict says that the primary serves clients. If not, the verdict is
         * reported instead of some findings.
         */
        boolean serves() {
            return Judge.judge(spec(), topology(), evidence()).verdict().servesClients();
        }

        List<Finding> findings() {
            Evidence evidence = evidence();
            return Findings.of(
                    spec(),
                    topology(),
                    Judge.judge(spec(), topology(), evidence),
                    evidence,
                    parts(),
                    following(),
                    Set.of());
        }

        private static String name(int standby) {
            return "pg" + (standby + 2);
        }
    }

    @Provide
    Arbitrary<Situation> situations() {
        return Combinators.combine(
                        Arbitraries.integers().between(1, 2),
                        Arbitraries.of(Standby.class).list().ofMinSize(2).ofMaxSize(4),
                        Arbitraries.of(VANTAGES).set().ofMinSize(1),
                        Arbitraries.integers().between(1, 3),
                        Arbitraries.integers().between(0, 2),
                        Arbitraries.of(Part.class).set())
                .as(Situation::new);
    }

    @Property
    void shouldFindEveryWriteThatWaits(@ForAll("situations") Situation situation) {
        // When
        boolean reported = subjects(situation, Kind.NO_WRITES).contains("orders");

        // Then
        assertThat(reported).isEqualTo(!situation.commits());
    }

    @Property
    void shouldFindEveryStandbyThatDoesNotStream(@ForAll("situations") Situation situation) {
        // Given
        Set<String> missing =
                situation.topology().rule().voters().stream()
                        .filter(node -> !situation.following().contains(node))
                        .collect(Collectors.toSet());

        // When
        Set<String> reported = subjects(situation, Kind.STANDBY_MISSING);

        // Then
        assertThat(reported).isEqualTo(missing);
    }

    @Property
    void shouldFindEveryMissingComponent(@ForAll("situations") Situation situation) {
        // Given
        Set<String> silent = new TreeSet<>(VANTAGES);
        silent.removeAll(situation.monitors);

        // When
        Set<String> monitors = subjects(situation, Kind.MONITOR_MISSING);

        // Then
        assertThat(monitors).isEqualTo(silent);
        assertThat(subjects(situation, Kind.ETCD_MEMBER_MISSING)).hasSize(situation.etcdMissing);
        assertThat(subjects(situation, Kind.POOL_DOWN))
                .hasSize(situation.missing.contains(Part.POOL) ? 1 : 0);
        assertThat(subjects(situation, Kind.POOL_SHUT))
                .hasSize(situation.missing.contains(Part.DOOR) && situation.serves() ? 1 : 0);
        assertThat(subjects(situation, Kind.POOL_PAUSED))
                .hasSize(situation.missing.contains(Part.RESUME) ? 1 : 0);
        assertThat(subjects(situation, Kind.CONFIGURATOR_MISSING))
                .hasSize(situation.missing.contains(Part.CONFIGURATOR) ? 1 : 0);
        assertThat(subjects(situation, Kind.ETCD_FULL))
                .hasSize(situation.missing.contains(Part.SPACE) ? 1 : 0);
        assertThat(subjects(situation, Kind.ETCD_LEARNER))
                .hasSize(situation.missing.contains(Part.VOTE) ? 1 : 0);
        assertThat(subjects(situation, Kind.GATEWAY_MISSING))
                .hasSize(situation.missing.contains(Part.GATEWAY) ? 1 : 0);
        assertThat(subjects(situation, Kind.KAFKA_AWAY))
                .hasSize(situation.missing.contains(Part.EVENTS) ? 1 : 0);
        assertThat(subjects(situation, Kind.COORDINATOR_MISSING))
                .hasSize(situation.coordinators == 1 ? 1 : 0);
    }

    @Property
    void shouldFindNothingInAClusterAsDeclared(@ForAll("situations") Situation situation) {
        // Given
        Situation whole =
                new Situation(
                        situation.n,
                        situation.standbys.stream().map(standby -> Standby.STREAMS).toList(),
                        Set.copyOf(VANTAGES),
                        3,
                        0,
                        Set.of());

        // When
        List<Finding> found = whole.findings();

        // Then
        assertThat(found).isEmpty();
    }

    private static Set<String> subjects(Situation situation, Kind kind) {
        return situation.findings().stream()
                .filter(finding -> finding.kind() == kind)
                .map(Finding::subject)
                .collect(Collectors.toSet());
    }
}
