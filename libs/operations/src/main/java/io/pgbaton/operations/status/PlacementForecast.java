package io.pgbaton.operations.status;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.FailureForecast.Loss;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What would happen if the primary's host, or a zone, failed. The operator stores this, because
 * only it knows where all pods run.
 */
public record PlacementForecast(Store store, String cluster) {

    private static final Loss UNKNOWN =
            new Loss(
                    "the primary's host",
                    true,
                    "the result is unknown, because the operator has not checked the hosts since the primary changed");

    /**
     * Stores the forecast for the primary of an epoch, unless it is unchanged.
     *
     * @param losses the losses of a host or zone that would do harm
     */
    public void update(Epoch epoch, List<Loss> losses) {
        FailureForecast forecast = new FailureForecast(epoch, losses);
        Optional<Versioned<FailureForecast>> stored = store.get(key());
        if (stored.filter(found -> found.value().equals(forecast)).isEmpty()) {
            store.commit(null, List.of(Change.put(key(), stored, forecast)));
        }
    }

    /** Returns the decider's forecast, with the stored losses after that of the primary. */
    FailureForecast addTo(FailureForecast decided) {
        if (decided.losses().isEmpty() || decided.losses().getFirst().noSuccessor()) {
            return decided;
        }
        List<Loss> losses = new ArrayList<>(decided.losses());
        store.get(key())
                .map(Versioned::value)
                .map(stored ->
                        stored.epoch().equals(decided.epoch()) ? stored.losses() : List.of(UNKNOWN))
                .ifPresent(more -> losses.addAll(1, more));
        return new FailureForecast(decided.epoch(), losses);
    }

    private Key<FailureForecast> key() {
        return new Key<>(Key.clusterPrefix(cluster) + "placement", FailureForecast.class);
    }
}
