package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.cluster.time.Wait;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * Waits for the decider to apply changed {@code spec.parameters}.
 *
 * @param sleep waits for the given number of milliseconds
 */
public record ParameterWait(Store store, InstantSource clock, LongConsumer sleep) {

    private static final Duration POLL = Duration.ofMillis(200);

    /** Returns the decider's report on the parameters, or empty if none came within the timeout. */
    public Optional<ParameterReport> await(ClusterSpec spec, Duration timeout) {
        return Wait.every(POLL, clock, sleep)
                .until(timeout, () -> currentReport(spec), Optional::isPresent);
    }

    private Optional<ParameterReport> currentReport(ClusterSpec spec) {
        // The decider deletes the report once no parameter is left on any node.
        return Optional.of(
                        store.get(Key.parameters(spec.name()))
                                .map(Versioned::value)
                                .orElse(new ParameterReport(new TreeMap<>(), List.of())))
                .filter(report -> report.declared().equals(spec.parameters()));
    }
}
