package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.store.CurrentVerdict;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The status information that the decider publishes through etcd: the current refusal, the verdict,
 * the outlook and the suspicion. No decision depends on these keys. Each write is one fenced
 * transaction (I1). Not thread-safe.
 *
 * @see JournalStore#notices()
 */
public final class Notices {

    private final String cluster;
    private final FencedKeys keys;

    Notices(String cluster, FencedKeys keys) {
        this.cluster = cluster;
        this.keys = keys;
    }

    /** Returns the stored refusal, which explains why no action is taken. */
    public Optional<Refusal> refusal() {
        return keys.value(Key.refusal(cluster));
    }

    /** Stores the refusal, or deletes it if the argument is null. */
    public void refusal(@Nullable Refusal refusal) {
        keys.put(Key.refusal(cluster), refusal, 0);
    }

    /** Returns the stored verdict, which exists only for a primary that is not healthy. */
    public Optional<CurrentVerdict> verdict() {
        return keys.value(Key.verdict(cluster));
    }

    /**
     * Stores the verdict on the primary. Null deletes it, which means that the primary is healthy.
     */
    public void verdict(@Nullable CurrentVerdict verdict) {
        keys.put(Key.verdict(cluster), verdict, 0);
    }

    /** Returns the stored outlook: what would happen if one more component failed. */
    public Optional<FailureForecast> forecast() {
        return keys.value(Key.forecast(cluster));
    }

    /** Stores the outlook: what would happen if one more component failed. */
    public void forecast(FailureForecast forecast) {
        keys.put(Key.forecast(cluster), forecast, 0);
    }

    /** Returns the stored comparison of {@code spec.parameters} with the nodes. */
    public Optional<ParameterReport> parameters() {
        return keys.value(Key.parameters(cluster));
    }

    /** Stores the comparison of the parameters, or deletes it if the argument is null. */
    public void parameters(@Nullable ParameterReport report) {
        keys.put(Key.parameters(cluster), report, 0);
    }

    /**
     * Writes the suspicion, attached to the decider's lease, or deletes it if the argument is null.
     */
    public void writeSuspicion(@Nullable Suspicion suspicion, long lease) {
        keys.put(Key.suspicion(cluster), suspicion, lease);
    }
}
