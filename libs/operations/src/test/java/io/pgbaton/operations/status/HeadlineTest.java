package io.pgbaton.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.StandingAlert;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.StandingVerdict;
import io.pgbaton.operations.status.Headline.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HeadlineTest {

    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");

    private static final Epoch EPOCH = new Epoch(2);

    private final Map<String, Object> parts = new TreeMap<>();

    HeadlineTest() {
        parts.put("quorum", true);
        parts.put("decider", new Member("coordinator-1", "127.0.0.61:8082", NOON));
        parts.put("topology", topology(1));
        parts.put(
                "nodes",
                List.of(node("pg1", "primary", "writable"), node("pg2", "standby", "streaming")));
    }

    @Test
    void shouldSayWhoTakesTheWrites() {
        assertThat(headline())
                .isEqualTo(
                        new Headline(
                                Tone.GOOD,
                                "pg1 is the primary; each commit waits for 1 of 2 standbys."));
    }

    @Test
    void shouldSayWhatCommitsRiskWithoutAStandby() {
        // Given
        parts.put("topology", topology(0));
        parts.put("degraded", true);

        // When
        Headline headline = headline();

        // Then
        assertThat(headline.tone()).isEqualTo(Tone.WARNING);
        assertThat(headline.text())
                .endsWith("do not wait for any standby, and may be lost if it fails.");
    }

    @Test
    void shouldNotSayThatAFencedPrimaryAcceptsWrites() {
        // Given
        parts.put("nodes", List.of(node("pg1", "primary", "fenced")));

        // When, then
        assertThat(headline())
                .isEqualTo(
                        new Headline(
                                Tone.TROUBLE,
                                "pg1 is the recorded primary, but accepts no writes: it is fenced."));
    }

    @Test
    void shouldNameWhoIsGone() {
        // Given
        parts.put(
                "nodes",
                List.of(
                        node("pg1", "primary", "writable"),
                        node("pg2", "standby", "down (3/3 vantages)")));

        // When
        Headline headline = headline();

        // Then
        assertThat(headline.tone()).isEqualTo(Tone.WARNING);
        assertThat(headline.text()).endsWith("pg2 is down (3/3 vantages).");
    }

    @Test
    void shouldSayWhyNobodyTakesThePlaceOfADeadPrimary() {
        // Given
        parts.put("verdict", new StandingVerdict(EPOCH, "pg1", "dead", NOON, "refused"));
        parts.put(
                "refusal",
                new Refusal(EPOCH, "too-few-reachable", "too few are reachable", Map.of(), NOON));

        // When
        Headline headline = headline();

        // Then
        assertThat(headline)
                .isEqualTo(
                        new Headline(
                                Tone.TROUBLE,
                                "pg1 is dead, and no standby is being promoted: too few are reachable."));
    }

    @Test
    void shouldFollowTheWritesWhileTheyMove() {
        // Given
        parts.put("suspicion", new Suspicion(EPOCH, "pg1", NOON, List.of("a")));
        Headline suspected = headline();
        parts.put(
                "journal",
                Journal.begin(EPOCH.next(), 1, Journal.Kind.FAILOVER, "pg1", "dead", NOON));

        // When
        Headline moving = headline();

        // Then
        assertThat(suspected)
                .isEqualTo(
                        new Headline(
                                Tone.BUSY,
                                "pg1 may be down: clients are paused until that is decided."));
        assertThat(moving)
                .isEqualTo(new Headline(Tone.BUSY, "Replacing the primary pg1 (phase: revoking)."));
    }

    @Test
    void shouldWarnWhereNobodyCouldReplaceThePrimary() {
        // Given
        parts.remove("decider");
        Headline alone = headline();
        parts.put("quorum", false);

        // When
        Headline withoutStore = headline();

        // Then
        assertThat(alone.tone()).isEqualTo(Tone.TROUBLE);
        assertThat(alone.text()).contains("No failover-coordinator is running");
        assertThat(withoutStore.tone()).isEqualTo(Tone.TROUBLE);
        assertThat(withoutStore.text())
                .startsWith("The health-monitors see pg1 accepting writes. etcd has no quorum");
    }

    /** Patroni demotes its leader when it cannot reach etcd. */
    @Test
    void shouldSayThatNobodyTakesWritesWithoutTheStore() {
        // Given
        parts.put("quorum", false);
        parts.put("nodes", List.of(node("pg1", "standby", "not streaming")));

        // When
        Headline headline = headline();

        // Then
        assertThat(headline.text()).startsWith("No node accepts writes: Patroni");
    }

    @Test
    void shouldCallForAPersonWhereAnAlertIsCritical() {
        // Given
        alert("disk-full", "the disk of pg1 is full");

        // When
        Headline headline = headline();

        // Then
        assertThat(headline.tone()).isEqualTo(Tone.TROUBLE);
    }

    @Test
    void shouldBeginWithWhyWritesWait() {
        // Given
        alert("not-ready", "something");
        alert("no-writes", "writes wait: pg2 refuses connections; start it");

        // When
        Headline headline = headline();

        // Then
        assertThat(headline)
                .isEqualTo(
                        new Headline(
                                Tone.TROUBLE, "Writes wait: pg2 refuses connections; start it."));
    }

    private void alert(String name, String text) {
        List<Object> alerts = new ArrayList<>();
        if (parts.get("alerts") instanceof List<?> known) {
            alerts.addAll(known);
        }
        alerts.add(
                new StandingAlert("orders", name, "critical", text, "refusals.md#" + name, NOON));
        parts.put("alerts", alerts);
    }

    private Headline headline() {
        ObjectNode json = Json.mapper().createObjectNode();
        json.put("cluster", "orders").put("at", NOON.toString());
        for (String list : List.of("rejoins", "nodes", "pools", "vantages", "alerts", "notes")) {
            json.putArray(list);
        }
        json.putObject("toReclone");
        parts.forEach((name, part) -> json.set(name, Json.mapper().valueToTree(part)));
        return Headline.of(Json.read(json.toString(), ClusterStatus.class));
    }

    private static Topology topology(int n) {
        DurabilityRule rule =
                new DurabilityRule(EPOCH, "pg1", new TreeSet<>(List.of("pg2", "pg3")), n);
        return new Topology(EPOCH, "pg1", rule, null, 2, NOON, "failover");
    }

    private static ClusterStatus.NodeLine node(String name, String role, String state) {
        return new ClusterStatus.NodeLine(
                name, "10.0.0.1:5432", role, "eu", state, 2, null, null, 2L, null, null);
    }
}
