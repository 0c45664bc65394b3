package io.pgbaton.coordinator.model;

import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the evidence that the health-monitors would report if they could all reach every running
 * node.
 */
final class Monitors {

    /** A duration in milliseconds that exceeds every threshold of the verdict. */
    private static final long LONG = 60_000;

    private Monitors() {}

    static Evidence see(World world) {
        Map<String, Map<String, AgedObservation>> all = new TreeMap<>();
        for (int i = 0; i < world.nodes.length; i++) {
            if (!world.cluster.has(i)) {
                continue;
            }
            Map<String, AgedObservation> observations = new TreeMap<>();
            for (String vantage : WorldSetup.VANTAGES) {
                observations.put(
                        vantage, new AgedObservation(observed(world, i, vantage), Duration.ZERO));
            }
            all.put(world.cluster.name(i), observations);
        }
        return new Evidence(all);
    }

    private static NodeObserved observed(World world, int node, String vantage) {
        boolean up = world.nodes[node].up;
        return new NodeObserved(
                WorldSetup.CLUSTER,
                vantage,
                world.cluster.name(node),
                WorldSetup.NOW,
                up ? ProbeOutcome.ANSWERED : ProbeOutcome.REFUSED,
                WorldSetup.NOW,
                LONG,
                9,
                up ? null : LONG,
                1,
                null,
                up ? state(world, node) : null,
                null,
                null,
                null,
                null);
    }

    private static NodeState state(World world, int node) {
        Node now = world.nodes[node];
        return new NodeState(
                now.standby,
                now.log.timeline,
                null,
                null,
                null,
                now.paused || now.limitTooLow(),
                now.readOnly,
                now.names.text(),
                now.promised,
                "7",
                170011,
                List.of(),
                receiver(world, now),
                List.of(),
                Map.of(),
                null,
                false,
                now.limitTooLow(),
                null,
                null);
    }

    private static NodeState.@Nullable Receiver receiver(World world, Node now) {
        return now.from < 0
                ? null
                : new NodeState.Receiver(
                        "streaming",
                        world.cluster.name(now.from) + ".invalid",
                        5432,
                        now.followed.slot(),
                        10L);
    }
}
