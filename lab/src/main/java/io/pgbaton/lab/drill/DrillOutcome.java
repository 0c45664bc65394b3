package io.pgbaton.lab.drill;

import io.pgbaton.lab.load.LoadReport;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a failover or switchover drill.
 *
 * @param oldPrimary the primary at the start of the drill
 * @param writable the nodes that are writable at the end; exactly one on success
 * @param sealedEpoch the latest sealed epoch in etcd, or empty if etcd did not respond
 * @param sealedPrimary the primary of that epoch
 * @param sealed whether a new epoch was sealed during the drill
 * @param load the statistics of the clients
 * @param lost the number of acknowledged writes missing on the new primary, or empty if they were
 *     not counted because there was not exactly one writable node
 * @param figures the duration of each phase
 * @param steps the duration of each step in milliseconds, as the decider reported it; empty if it
 *     did not
 * @param total the time from the failure until the last pool routed to the new primary, or empty if
 *     that never happened
 * @param allStreaming the time from the failure until all other nodes streamed from the new
 *     primary, or empty if that was not observed
 */
public record DrillOutcome(
        String oldPrimary,
        List<String> writable,
        Optional<Long> sealedEpoch,
        Optional<String> sealedPrimary,
        boolean sealed,
        LoadReport load,
        Optional<Long> lost,
        Figures figures,
        Map<String, Long> steps,
        Optional<Duration> total,
        Optional<Duration> allStreaming) {

    public DrillOutcome {
        writable = List.copyOf(writable);
        steps = Collections.unmodifiableMap(new LinkedHashMap<>(steps));
    }

    /** Returns a copy with the time after which all other nodes streamed again. */
    public DrillOutcome withAllStreaming(Duration after) {
        return new DrillOutcome(
                oldPrimary,
                writable,
                sealedEpoch,
                sealedPrimary,
                sealed,
                load,
                lost,
                figures,
                steps,
                total,
                Optional.of(after));
    }

    /** Returns whether the primary has changed without a loss, and all other nodes follow it. */
    public boolean complete() {
        return good() && moved() && allStreaming.isPresent();
    }

    /** Returns whether the primary has changed. */
    public boolean moved() {
        return sealedPrimary.isPresent() && !sealedPrimary.get().equals(oldPrimary);
    }

    /**
     * Returns whether a new epoch was sealed, its primary is the only writable node, and no write
     * was lost.
     */
    public boolean good() {
        return sealed
                && writable.size() == 1
                && sealedPrimary.equals(Optional.of(writable.getFirst()))
                && lost.equals(Optional.of(0L));
    }

    /** Returns 1 if a new epoch was sealed and its primary is writable, otherwise 0. */
    public long sealedPrimaries() {
        return sealed
                ? writable.stream().filter(node -> sealedPrimary.equals(Optional.of(node))).count()
                : 0;
    }
}
