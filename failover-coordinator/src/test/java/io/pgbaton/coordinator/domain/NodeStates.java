package io.pgbaton.coordinator.domain;

import io.pgbaton.events.NodeState;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates {@link NodeState}s with a given WAL end position. */
public final class NodeStates {

    private NodeStates() {}

    public static NodeState primary(String end, NodeState.Sender... senders) {
        return state(false, end, null, List.of(), List.of(senders));
    }

    /** Returns a standby without a WAL receiver. */
    public static NodeState disconnectedStandby(String end) {
        return state(true, end, null, List.of(), List.of());
    }

    /** Returns a standby that streams from pg1 through its slot of epoch 3. */
    public static NodeState following(String node, String end, String... pendingRestart) {
        return state(
                true,
                end,
                new NodeState.Receiver("streaming", "10.0.0.1", 5432, "pgbaton_3_" + node, 10L),
                List.of(pendingRestart),
                List.of());
    }

    public static NodeState.Sender sender(String node, long lagBytes) {
        return new NodeState.Sender(node, "streaming", "quorum", null, lagBytes);
    }

    /** Returns a standby with this promise, or with none if it is null. */
    static NodeState promised(@Nullable String promise) {
        return new NodeState(
                true, 1, null, "0/5", "0/5", false, false, "", promise, "7000", 170011, List.of(),
                null, List.of(), Map.of(), null, null, null, null, null);
    }

    private static NodeState state(
            boolean standby,
            String end,
            NodeState.@Nullable Receiver receiver,
            List<String> pendingRestart,
            List<NodeState.Sender> senders) {
        return new NodeState(
                standby,
                1,
                standby ? null : end,
                standby ? end : null,
                standby ? end : null,
                false,
                false,
                "",
                null,
                "7000",
                170011,
                pendingRestart,
                receiver,
                senders,
                Map.of(),
                null,
                null,
                null,
                null,
                null);
    }
}
