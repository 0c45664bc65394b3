package io.pgbaton.operations.apply;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.time.Wait;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Waits until the decider has identified the servers at addresses that {@code apply} could not
 * check.
 *
 * @param sleep waits for the given number of milliseconds
 */
public record IdentificationWait(Store store, InstantSource clock, LongConsumer sleep) {

    private static final Duration POLL = Duration.ofMillis(200);

    /**
     * Waits up to the timeout, and returns those of the given nodes that are still used at their
     * previous address.
     */
    public List<String> awaitIdentification(
            ClusterSpec spec, List<String> nodes, Duration timeout) {
        return Wait.every(POLL, clock, sleep)
                .until(timeout, () -> unidentified(spec, nodes), List::isEmpty);
    }

    private List<String> unidentified(ClusterSpec spec, List<String> nodes) {
        ClusterSpec used = ClusterSnapshot.read(store, spec.name()).effectiveSpec(spec);
        return nodes.stream().filter(node -> !used.node(node).equals(spec.node(node))).toList();
    }
}
