package io.pgbaton.operations.apply;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Store;
import java.time.Duration;
import java.time.Instant;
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

    private static final long POLL_MILLIS = 200;

    /**
     * Waits up to the timeout, and returns those of the given nodes that are still used at their
     * previous address.
     */
    public List<String> awaitIdentification(
            ClusterSpec spec, List<String> nodes, Duration patience) {
        Instant end = clock.instant().plus(patience);
        while (true) {
            ClusterSpec used = ClusterSnapshot.read(store, spec.name()).effectiveSpec(spec);
            List<String> waiting =
                    nodes.stream()
                            .filter(node -> !used.node(node).equals(spec.node(node)))
                            .toList();
            if (waiting.isEmpty() || !clock.instant().isBefore(end)) {
                return waiting;
            }
            sleep.accept(POLL_MILLIS);
        }
    }
}
