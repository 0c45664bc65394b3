package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.domain.Judgements;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.operations.patroni.PatroniState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The etcd keys of three members as Patroni 4.0 writes them, with pg1 as the leader, and
 * observations of these members.
 */
final class PatroniKeys {

    static final Instant NOON = Instant.parse("2026-12-01T12:00:00Z");

    final Map<String, String> keys = new HashMap<>();

    PatroniKeys() {
        member("pg1", "primary", "running", "");
        member("pg2", "replica", "streaming", "");
        member("pg3", "replica", "streaming", "");
        keys.put("leader", "pg1");
        keys.put("initialize", "7710450995680237267");
        keys.put("config", "{\"ttl\":20,\"loop_wait\":1,\"synchronous_mode\":true}");
        keys.put("sync", "{\"leader\":\"pg1\",\"quorum\":0,\"sync_standby\":\"pg2\"}");
    }

    void member(String name, String role, String state, String more) {
        String address = "10.0.0." + name.substring(2);
        keys.put(
                "members/" + name,
                """
                {"version":"4.0.7","conn_url":"postgres://%s:5432/postgres",\
                "api_url":"http://%s:8008/patroni","state":"%s","role":"%s",\
                "xlog_location":83886408,"timeline":3%s}\
                """
                        .formatted(address, address, state, role, more));
    }

    PatroniState state() {
        return PatroniState.of(keys);
    }

    static Topology topology() {
        QuorumRule rule = new QuorumRule(new Epoch(4), "pg1", new TreeSet<>(List.of("pg2")), 1);
        return new Topology(new Epoch(4), "pg1", rule, null, 3, NOON, "adopted");
    }

    static Judgement judged(Verdict verdict) {
        return Judgements.of(verdict, "a reason");
    }

    /**
     * Returns evidence with a fresh observation of pg1 from vantage a, or no evidence if the state
     * is null.
     */
    static Evidence seen(@Nullable NodeState pg1) {
        return pg1 == null ? new Evidence(Map.of()) : seen("pg1", pg1);
    }

    /** Returns evidence with a fresh observation of a member from vantage a. */
    static Evidence seen(String member, NodeState state) {
        NodeObserved observed =
                new NodeObserved(
                        "orders",
                        "a",
                        member,
                        NOON,
                        ProbeOutcome.ANSWERED,
                        NOON,
                        0,
                        1,
                        null,
                        1.0,
                        null,
                        state,
                        null,
                        null,
                        null,
                        null);
        return new Evidence(
                Map.of(member, Map.of("a", new AgedObservation(observed, Duration.ofMillis(10)))));
    }

    static NodeState node(boolean inRecovery, int timeline, NodeState.Sender... senders) {
        return new NodeState(
                inRecovery,
                timeline,
                null,
                null,
                null,
                false,
                false,
                "",
                null,
                "7000",
                170011,
                List.of(),
                null,
                List.of(senders),
                Map.of(),
                null,
                null,
                null,
                null,
                null);
    }

    static NodeState.Sender streams(String name, long lag) {
        return new NodeState.Sender(name, "streaming", "sync", null, lag);
    }
}
