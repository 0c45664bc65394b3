package io.pgbaton.coordinator.upkeep;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.Evidence;
import io.pgbaton.coordinator.journal.JournalBook;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.util.Set;

/**
 * Routine maintenance of a cluster: finds problems with its nodes, and repairs them, mostly outside
 * the decider's thread.
 */
public final class Upkeep implements AutoCloseable {

    private final DeciderContext decider;
    private final JournalBook book;
    private final StreamingMaintenance maintenance;
    private final RejoinRestarts restarts;

    public Upkeep(
            DeciderContext decider,
            RecoveryContext context,
            JournalBook book,
            ReadinessWatch readiness) {
        this.decider = decider;
        this.book = book;
        this.maintenance = new StreamingMaintenance(decider, context, readiness);
        this.restarts = new RejoinRestarts(context);
    }

    /**
     * Runs the maintenance while the primary is serving clients.
     *
     * @param moved whether a failover or switchover has just ended; if so, only restarts of nodes
     *     are handled, so that clients have priority
     */
    public void serving(Topology topology, Evidence evidence, boolean moved) {
        if (!moved) {
            around(topology, evidence);
        }
        restarts.healthy(topology, evidence, maintenance.offLine());
    }

    /** Repoints standbys that do not follow the primary, and keeps the quorum rule up to date. */
    public void around(Topology topology, Evidence evidence) {
        maintenance.healthy(book, topology, evidence);
    }

    /** Fences every node other than the primary that accepts writes, whatever the verdict. */
    public void strays(Topology topology, Evidence evidence) {
        maintenance.strays(book, topology, evidence);
    }

    /** Restarts nodes that must rejoin as standbys before an open journal's epoch can be sealed. */
    public void unsealed(Journal open, Topology sealed) {
        restarts.unsealed(open, sealed, book.epochs(), decider.evidence().now());
    }

    /**
     * Returns the standbys that do not stream, and either have an alert of their own or need none.
     */
    public Set<String> accountedFor(Topology topology, Evidence evidence) {
        return maintenance.accountedFor(topology, evidence);
    }

    @Override
    public void close() {
        maintenance.close();
    }
}
