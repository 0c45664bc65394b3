package io.pgbaton.coordinator.recovery.switchover;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.SiteTaking;
import io.pgbaton.coordinator.recovery.StepTimes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The active site's part of a planned switchover to the other site (docs/design/failover.md, "Two
 * sites").
 *
 * <ol>
 *   <li>As in a {@link Switchover}: wait for running transactions, open the journal, prepare the
 *       primary, pause the pools, and bring the primary to a standstill.
 *   <li>Journal the step {@code giving}. From then on, no node of this site may accept writes.
 *   <li>Commit the {@link Baton} on the primary.
 * </ol>
 *
 * <p>Then either the other site takes the baton ({@link SiteTaking}), or this site {@linkplain
 * #stayActive stays active}. If a failure occurs before step 2, or this site stays active, the
 * journal is completed like that of an aborted switchover.
 */
public final class Handover {
    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final PoolPauses pauses;
    private final StepTimes times;

    /** Creates one run of a handover, which executes on the calling thread. */
    public Handover(RecoveryContext context, JournalStore journalStore, PoolPauses pauses) {
        this.context = context;
        this.journalStore = journalStore;
        this.pauses = pauses;
        this.times = new StepTimes(context.clock());
    }

    /**
     * Runs the handover. Leaves an open journal that either {@linkplain Journal#handingOverSite
     * offers the baton} or is marked as aborted.
     *
     * @param site the site that is to become active
     * @param remotePause how long that site's pools stay paused for this handover
     * @throws SwitchoverAborted if the handover cannot begin; nothing was changed
     */
    public void begin(
            Topology topology,
            String site,
            String author,
            TransactionDrain drain,
            HandoverDeadline remotePause)
            throws SwitchoverAborted {
        Journal planned =
                journalStore
                        .succession()
                        .plan(
                                Journal.Kind.SWITCHOVER,
                                topology.primary(),
                                "to site " + site + ", requested by " + author,
                                context.clock().instant());
        try (PoolPauses.PauseWatch pauseWatch = pauses.startWatching();
                WriteHalt writeHalt =
                        new WriteHalt(context.access(planned.promise()), topology.primary())) {
            try {
                drain.awaitTransactions(writeHalt);
                remotePause.requireNotPassed(writeHalt::execute);
            } catch (NodeException | HigherPromiseException e) {
                throw new SwitchoverAborted(String.valueOf(e.getMessage()));
            }
            times.recordStepEnd("calm", null);
            context.publishStarted(journalStore.succession().begin(planned, List.of()), false);
            times.recordStepEnd("own", null);
            try {
                halt(topology, pauseWatch, drain, writeHalt, remotePause);
            } catch (SwitchoverAborted | NodeException | HigherPromiseException e) {
                note(Journal.GIVEN_UP, String.valueOf(e.getMessage()));
                return;
            }
            context.publishAdvanced(
                    note(Journal.GIVING, "to site " + site),
                    "site " + site + " may now become the active site");
            try {
                writeHalt.writeLastCommit(
                        "insert into pgbaton.site (epoch, site) values (%s, %s)"
                                .formatted(planned.epoch(), Sql.literal(site)));
            } catch (NodeException e) {
                // It is unknown whether the baton has left the primary. The other site's nodes
                // will show that.
                context.publishAdvanced(
                        open(),
                        "the final commit that hands over to the other site may or may not have succeeded: "
                                + e.getMessage());
            }
        }
    }

    private void halt(
            Topology topology,
            PoolPauses.PauseWatch pauseWatch,
            TransactionDrain drain,
            WriteHalt writeHalt,
            HandoverDeadline remotePause)
            throws SwitchoverAborted, NodeException {
        writeHalt.prepare();
        Journal revoking =
                journalStore.write(times.addTo(open()).withPhase(RecoveryPhase.REVOKING));
        Deadline deadline = drain.whilePaused(writeHalt, pauseWatch, revoking.epoch());
        remotePause.requireNotPassed(writeHalt::execute);
        times.recordStepEnd("pause", null);
        times.recordStepEnd("standstill", "at " + writeHalt.halt(topology.epoch(), deadline));
    }

    /**
     * Tries to keep this site active by raising the promise of every node of the other site to the
     * handover's epoch, after which none of them can take the baton.
     *
     * @return the first node whose promise could not be raised, with the reason; empty if this site
     *     stays active, which is then recorded in the journal
     */
    public Map<String, String> stayActive(Journal giving) {
        NodeAccess access = context.access(journalStore.takeOver(giving).promise());
        Map<String, String> against = new TreeMap<>();
        for (ClusterSpec.Node node : context.spec().remoteNodes()) {
            try (ControlSession control = access.openControl(node.name())) {
                control.raisePromise();
            } catch (NodeException | HigherPromiseException e) {
                against.put(node.name(), String.valueOf(e.getMessage()));
                return against;
            }
        }
        times.recordStepEnd(Journal.KEPT, null);
        note(Journal.GIVEN_UP, "the other site did not take over in time");
        return against;
    }

    private Journal note(String step, String detail) {
        times.recordStepEnd(step, detail);
        return journalStore.write(times.addTo(open()));
    }

    private Journal open() {
        return journalStore
                .openJournal()
                .orElseThrow(() -> new IllegalStateException("no journal is open"));
    }
}
