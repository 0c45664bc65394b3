package io.pgbaton.coordinator.alerts;

import io.pgbaton.cluster.domain.Outlook;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.domain.Evidence;
import io.pgbaton.coordinator.domain.Since;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.domain.finding.Parts;
import io.pgbaton.coordinator.journal.JournalBook;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Stores the outlook in etcd: what would happen if one more component failed. Operators can read it
 * while the cluster is healthy.
 */
final class OutlookWriter {

    private static final Duration AGAIN = Duration.ofSeconds(2);

    private final RecoveryContext context;
    private final JournalBook book;
    private final Function<Topology, Parts> parts;
    private final Since since;

    /**
     * @param nanos a monotonic clock
     */
    OutlookWriter(
            RecoveryContext context,
            JournalBook book,
            Function<Topology, Parts> parts,
            LongSupplier nanos) {
        this.context = context;
        this.book = book;
        this.parts = parts;
        this.since = new Since(nanos);
    }

    /**
     * Recomputes the outlook while the primary is healthy, unless the last update was very recent.
     *
     * @param following the standbys whose failure is evaluated
     * @param successions returns the nodes that could replace the primary, given some evidence
     */
    void healthy(
            Topology topology,
            Evidence evidence,
            Set<String> following,
            Function<Evidence, Forecast.Succession> successions) {
        if (!since.due(this, AGAIN)) {
            return;
        }
        Outlook outlook =
                new Forecast(context.spec(), topology, evidence, parts.apply(topology), following)
                        .outlook(successions);
        if (!book.notices().outlook().equals(Optional.of(outlook))) {
            book.notices().outlook(outlook);
        }
    }
}
