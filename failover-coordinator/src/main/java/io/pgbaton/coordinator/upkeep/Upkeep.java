package io.pgbaton.coordinator.upkeep;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.Evidence;
import io.pgbaton.coordinator.journal.JournalBook;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.util.Set;

/** What is out of order around a primary, and mended beside the decider's own thread. */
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
     * While the primary serves.
     *
     * @param moved whether the role went to it only just now: then the clients come first
     */
    public void serving(Topology topology, Evidence evidence, boolean moved) {
        if (!moved) {
            around(topology, evidence);
        }
        restarts.healthy(topology, evidence, maintenance.offLine());
    }

    /** Standbys follow the primary, and its rule is whole. */
    public void around(Topology topology, Evidence evidence) {
        maintenance.healthy(book, topology, evidence);
    }

    /** Whoever takes writes and is not the primary is fenced, whatever the verdict. */
    public void strays(Topology topology, Evidence evidence) {
        maintenance.strays(book, topology, evidence);
    }

    /** Nodes whose word an open journal waits for come back. */
    public void unsealed(Journal open, Topology sealed) {
        restarts.unsealed(open, sealed, book.epochs(), decider.evidence().now());
    }

    /** The standbys that do not stream, and either have an alert of their own or need none. */
    public Set<String> accountedFor(Topology topology, Evidence evidence) {
        return maintenance.accountedFor(topology, evidence);
    }

    @Override
    public void close() {
        maintenance.close();
    }
}
