package io.pgbaton.coordinator.adapter;

import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Observations of the cluster "orders" from vantages a, b and c. The clock is stopped, so they
 * never become stale.
 */
public final class SeenCluster {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    public final EvidenceFeed feed = new EvidenceFeed(() -> 0);

    public void answers(String node, NodeState state) {
        sees(node, ProbeOutcome.ANSWERED, null, state);
    }

    /** Reports that the node has refused connections from all vantages for nine seconds. */
    public void refuses(String node) {
        sees(node, ProbeOutcome.REFUSED, 9000L, null);
    }

    private void sees(
            String node, ProbeOutcome how, @Nullable Long missing, @Nullable NodeState state) {
        for (String vantage : List.of("a", "b", "c")) {
            feed.addPollResponse(
                    vantage, NOW, 0, List.of(seen(vantage, node, how, missing, state)));
        }
    }

    private static NodeObserved seen(
            String vantage,
            String node,
            ProbeOutcome how,
            @Nullable Long missing,
            @Nullable NodeState state) {
        return new NodeObserved(
                "orders", vantage, node, NOW, how, NOW, 9000, 9, missing, 1.0, null, state, null,
                null, null, null);
    }
}
