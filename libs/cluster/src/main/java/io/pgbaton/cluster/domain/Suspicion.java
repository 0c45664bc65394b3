package io.pgbaton.cluster.domain;

import java.time.Instant;
import java.util.List;

/**
 * A record that the primary is suspected to have failed. Pools pause for a limited time, until the
 * suspicion is cleared or a recovery starts.
 *
 * @param epoch the epoch whose primary is suspected
 * @param since when the decider wrote the record
 * @param vantages the vantages that observed the failure
 */
public record Suspicion(Epoch epoch, String primary, Instant since, List<String> vantages) {
    public Suspicion {
        vantages = List.copyOf(vantages);
    }
}
