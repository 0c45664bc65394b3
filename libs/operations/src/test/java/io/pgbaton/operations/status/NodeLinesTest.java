package io.pgbaton.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NodeLinesTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    /** For example, the primary's disk is full, so it writes nothing that a standby could lack. */
    @Test
    void shouldNotCountAStandbyAsBehindAPrimaryThatWritesNothing() {
        // Given
        Instant stopped = NOW.minusSeconds(3600);

        // When
        List<ClusterStatus.NodeLine> lines = lines(stopped, stopped);

        // Then
        assertThat(lines.getLast().lagSeconds()).isZero();
        assertThat(lines.getLast().noReads()).isNull();
    }

    /** The standby has the WAL on disk, but queries on it see old data. */
    @Test
    void shouldCountAStandbyWhoseReplayIsPausedAsBehind() {
        // When
        List<ClusterStatus.NodeLine> lines = lines(NOW, NOW.minusSeconds(60));

        // Then
        assertThat(lines.getLast().lagBytes()).isZero();
        assertThat(lines.getLast().lagSeconds()).isEqualTo(60.0);
        assertThat(lines.getLast().noReads()).startsWith("it is 60.0 s behind");
    }

    /**
     * Returns the status rows of a primary and its standby.
     *
     * @param primary the newest heartbeat on the primary
     * @param standby the newest heartbeat that is visible on the standby
     */
    private static List<ClusterStatus.NodeLine> lines(Instant primary, Instant standby) {
        NodeState.Receiver receiver = new NodeState.Receiver("streaming", "h", 5432, "s", 1L);
        NodeState.Sender sender = new NodeState.Sender("pg2", "streaming", "sync", "0/9", 0);
        double age = (NOW.toEpochMilli() - standby.toEpochMilli()) / 1000.0;
        return NodeLines.of(
                List.of(
                        seen("pg1", state(false, null, List.of(sender), primary, null)),
                        seen("pg2", state(true, receiver, List.of(), standby, age))),
                null,
                null,
                null,
                NOW);
    }

    private static NodeObserved seen(String node, NodeState state) {
        return new NodeObserved(
                "orders",
                "a",
                node,
                NOW,
                ProbeOutcome.ANSWERED,
                NOW,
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
    }

    private static NodeState state(
            boolean standby,
            NodeState.@Nullable Receiver receiver,
            List<NodeState.Sender> senders,
            Instant heartbeat,
            @Nullable Double age) {
        return new NodeState(
                standby,
                1,
                standby ? null : "0/9",
                standby ? "0/9" : null,
                standby ? "0/9" : null,
                false,
                false,
                "",
                null,
                "7",
                170000,
                List.of(),
                receiver,
                senders,
                Map.of("a", heartbeat),
                age,
                null,
                null,
                null,
                null);
    }
}
