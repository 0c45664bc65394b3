package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.context.BackgroundTasks;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.parameters.ParameterMaintenance;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.Set;

/**
 * Routine maintenance of a cluster: finds problems with its nodes, and repairs them, mostly outside
 * the decider's thread.
 */
public final class ClusterMaintenance implements AutoCloseable {

    private final DeciderContext decider;
    private final JournalStore journalStore;
    private final StreamingMaintenance maintenance;
    private final RejoinRestarts restarts;
    private final LimitRestarts limitRestarts;
    private final BackgroundTasks tasks = new BackgroundTasks();
    private final ParameterMaintenance parameters;
    private final LocalTopologies localTopologies;
    private final RecoveryContext context;
    private final SilentWalsenders walsenders = new SilentWalsenders(System::nanoTime);

    public ClusterMaintenance(
            DeciderContext decider,
            RecoveryContext context,
            JournalStore journalStore,
            ReadinessWatch readiness) {
        this.decider = decider;
        this.journalStore = journalStore;
        this.context = context;
        this.maintenance = new StreamingMaintenance(decider, context, readiness);
        this.restarts = new RejoinRestarts(context, decider.restarts());
        this.limitRestarts = new LimitRestarts(context, decider.restarts());
        RecoveryContext routine =
                context.withDialer(decider.routineLogins().limiting(decider.dialer()));
        this.parameters = new ParameterMaintenance(routine, journalStore, tasks, decider.views());
        this.localTopologies = new LocalTopologies(decider, routine, tasks);
    }

    /**
     * Runs the maintenance while the primary is serving clients.
     *
     * @param moved whether a failover or switchover has just ended; if so, only restarts of nodes
     *     are handled, so that clients have priority
     */
    public void maintainWhileServing(Topology topology, Evidence evidence, boolean moved) {
        if (!moved) {
            repairStandbysAndRule(topology, evidence);
            parameters.maintain(new Promise(topology.epoch(), journalStore.token()));
            localTopologies.maintain(topology, journalStore.token(), evidence);
        }
        restarts.restartNodesThatMustRejoin(
                topology,
                evidence,
                maintenance.diverged(),
                journalStore::epochs,
                journalStore.requests().switchover());
    }

    /** Repoints standbys that do not follow the primary, and keeps the quorum rule up to date. */
    public void repairStandbysAndRule(Topology topology, Evidence evidence) {
        maintenance.maintain(journalStore, topology, evidence);
    }

    /**
     * Restarts the standbys that cannot replay with their current limits, whatever the verdict.
     *
     * @param recovering whether a journal is open
     */
    public void restartBlockedStandbys(Evidence evidence, boolean recovering) {
        limitRestarts.restartBlockedStandbys(evidence, recovering);
    }

    /** Terminates the primary's walsenders whose standbys are silent, whatever the verdict. */
    public void endSilentStreams(Topology topology, Evidence evidence) {
        NodeAccess access = context.access(new Promise(topology.epoch(), journalStore.token()));
        for (NodeState.Sender sender :
                walsenders.find(context.spec(), topology.primary(), evidence)) {
            tasks.runInBackground(
                    "walsender-" + sender.name(),
                    Duration.ofSeconds(1),
                    () -> SilentWalsenders.terminate(access, topology.primary(), sender));
        }
    }

    /** Fences every node other than the primary that accepts writes, whatever the verdict. */
    public void fenceStrayPrimaries(Topology topology, Evidence evidence) {
        maintenance.fenceStrayPrimaries(journalStore, topology, evidence);
    }

    /** Restarts nodes that must rejoin as standbys before an open journal's epoch can be sealed. */
    public void restartNodesForSeal(Journal open, Topology sealed) {
        restarts.restartVotersForSeal(
                open, sealed, journalStore.epochs(), decider.evidence().snapshot());
    }

    /**
     * Returns the standbys that do not stream, and either have an alert of their own or need none.
     */
    public Set<String> exemptFromAlert(Topology topology, Evidence evidence) {
        return maintenance.exemptFromAlert(topology, evidence);
    }

    @Override
    public void close() {
        maintenance.close();
        tasks.close();
    }
}
