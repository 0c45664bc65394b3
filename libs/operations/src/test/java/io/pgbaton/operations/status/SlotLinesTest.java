package io.pgbaton.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.NodeState.LogicalDecoding;
import io.pgbaton.events.NodeState.LogicalSlot;
import io.pgbaton.operations.readiness.FailoverSlots;
import io.pgbaton.operations.status.ClusterStatus.SlotLine;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SlotLinesTest {

    private static final String FILE =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: orders }
            spec:
              engine: streaming
              nodes: [{ name: p, host: p }, { name: v, host: v }, { name: w, host: w }]
              credentials:
                control: { user: c, passwordFile: /c }
                monitor: { user: m, passwordFile: /m }
                replication: { user: r, passFile: /r }
              failover: { vantages: [a, b, c] }
              parameters: { %s }
            """;
    private static final LogicalSlot ORIGINAL = new LogicalSlot("cdc", true, false, true);
    private static final LogicalSlot COPY = new LogicalSlot("cdc", true, true, true);
    private static final String BOTH = "\"pgbaton_1_v\", \"pgbaton_1_w\"";

    private final Map<String, NodeState> states = new HashMap<>();
    private String parameters = "sync_replication_slots: on";
    private QuorumRule rule = rule(1, "v", "w");
    private boolean recovering;
    private int version = 170_010;

    SlotLinesTest() {
        primary(BOTH, ORIGINAL);
        standby("v", FailoverSlots.BLOCKED, true, COPY);
        standby("w", FailoverSlots.BLOCKED, true, COPY);
    }

    @Test
    void I18_shouldRequireAUsableCopyOnEveryVoter() {
        assertThat(state()).isEqualTo("SYNCHRONIZED");
        for (LogicalSlot unusable : List.of(ORIGINAL, new LogicalSlot("cdc", true, true, false))) {
            standby("w", FailoverSlots.BLOCKED, true, unusable);
            assertThat(state()).startsWith("w has no usable copy");
        }
        standby("w", FailoverSlots.BLOCKED, false, COPY);
        assertThat(state()).startsWith("w needs hot_standby_feedback");
        standby("w", "", true, COPY);
        assertThat(state()).startsWith("w has no synchronized_standby_slots");
        states.remove("w");
        assertThat(state()).isEqualTo("w is not known to be streaming");
    }

    @Test
    void shouldIgnoreARemovedVoterOnlyUntilItStreamsAgain() {
        rule = rule(1, "v");
        states.remove("w");
        assertThat(state()).contains("does not list the voters");
        primary("\"pgbaton_1_v\"", ORIGINAL);
        assertThat(state()).isEqualTo("SYNCHRONIZED");
        standby("w", FailoverSlots.BLOCKED, true);
        assertThat(state()).startsWith("w has no usable copy");
    }

    @Test
    void shouldNameWhatThePrimaryLacks() {
        rule = rule(0, "v", "w");
        assertThat(state()).isEqualTo("replication is asynchronous");
        recovering = true;
        assertThat(state()).isEqualTo("the primary is being changed");
        version = 180_003;
        primary(BOTH, ORIGINAL);
        assertThat(state()).startsWith("p needs PostgreSQL");
        parameters += ", synchronized_standby_slots: mine";
        assertThat(state()).startsWith("spec.parameters");
        parameters = "sync_replication_slots: off";
        assertThat(state()).startsWith("spec.parameters");
        primary(BOTH, new LogicalSlot("cdc", false, false, true));
        assertThat(state()).contains("failover = true");
        primary(BOTH, new LogicalSlot("cdc", true, false, false));
        assertThat(state()).contains("invalidated");
    }

    private String state() {
        Topology topology = new Topology(Epoch.FIRST, "p", rule, null, 1, Instant.EPOCH, "adopted");
        SlotLine line =
                new SlotLines(
                                ClusterSpecReader.read(FILE.formatted(parameters), "test"),
                                topology,
                                recovering,
                                states)
                        .lines()
                        .getFirst();
        assertThat(line.state() == SlotLine.State.SYNCHRONIZED).isEqualTo(line.reason() == null);
        return Objects.requireNonNullElse(line.reason(), line.state().name());
    }

    private void primary(String setting, LogicalSlot slot) {
        put("p", null, new LogicalDecoding(setting, true, List.of(slot)));
    }

    private void standby(String node, String setting, boolean synchronizing, LogicalSlot... slots) {
        put(
                node,
                new NodeState.Receiver("streaming", "p", 5432, "pgbaton_1_" + node, 0L),
                new LogicalDecoding(setting, synchronizing, List.of(slots)));
    }

    private void put(String node, NodeState.@Nullable Receiver receiver, LogicalDecoding decoding) {
        states.put(
                node,
                new NodeState(
                        receiver != null,
                        1,
                        null,
                        null,
                        null,
                        false,
                        false,
                        "",
                        null,
                        "7",
                        version,
                        List.of(),
                        receiver,
                        List.of(),
                        Map.of(),
                        null,
                        false,
                        false,
                        decoding,
                        null));
    }

    private static QuorumRule rule(int n, String... voters) {
        return new QuorumRule(Epoch.FIRST, "p", new TreeSet<>(List.of(voters)), n);
    }
}
