package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Waits for the decider to apply changed {@code spec.parameters}.
 *
 * @param sleep waits for the given number of milliseconds
 */
public record ParameterWait(Store store, InstantSource clock, LongConsumer sleep) {

    private static final long POLL_MILLIS = 200;

    /** Returns the decider's report on the parameters, or empty if none came within the timeout. */
    public Optional<ParameterReport> await(ClusterSpec spec, Duration timeout) {
        Instant end = clock.instant().plus(timeout);
        while (true) {
            // The decider deletes the report once no parameter is left on any node.
            Optional<ParameterReport> report =
                    store.get(Key.parameters(spec.name()))
                            .map(Versioned::value)
                            .or(
                                    () ->
                                            Optional.of(
                                                            new ParameterReport(
                                                                    spec.parameters(), List.of()))
                                                    .filter(none -> none.declared().isEmpty()))
                            .filter(found -> found.declared().equals(spec.parameters()));
            if (report.isPresent() || !clock.instant().isBefore(end)) {
                return report;
            }
            sleep.accept(POLL_MILLIS);
        }
    }
}
