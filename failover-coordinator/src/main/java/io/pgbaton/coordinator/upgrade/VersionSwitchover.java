package io.pgbaton.coordinator.upgrade;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.Confirmation;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.Marking;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.Poll;
import io.pgbaton.coordinator.recovery.Recovery;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Sealing;
import io.pgbaton.coordinator.recovery.StepTimes;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import io.pgbaton.coordinator.recovery.switchover.Switchover;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverAborted;
import io.pgbaton.coordinator.recovery.switchover.TransactionDrain;
import io.pgbaton.coordinator.recovery.switchover.WriteHalt;
import io.pgbaton.operations.upgrade.Difference;
import io.pgbaton.operations.upgrade.RowComparison;
import io.pgbaton.operations.upgrade.SideDatabases;
import io.pgbaton.operations.upgrade.SideReplication;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jboss.logging.Logger;

/**
 * Switches clients from the active side of a major upgrade to the inactive side
 * (docs/design/failover.md, "Another major version").
 *
 * <ol>
 *   <li>While clients keep working, check that both sides have the same schema and that the
 *       inactive side is not far behind. Give the inactive side's primary its future quorum rule,
 *       and retain its changes for a switchback.
 *   <li>Open a switchover's journal, which pauses the pools, and stop all writes on the active
 *       primary.
 *   <li>Write a final mark on the active primary. Once the mark has been replicated, the inactive
 *       side has all changes.
 *   <li>Wait until the inactive side's voters have flushed those changes too.
 *   <li>In one etcd transaction, exchange the cluster file and the topology, and open the next
 *       epoch, in which the new primary starts accepting writes through a re-adoption. This is the
 *       point of no return.
 * </ol>
 *
 * <p>A failure before that transaction is rolled back as in a switchover.
 */
public final class VersionSwitchover {

    private static final Logger LOG = Logger.getLogger(VersionSwitchover.class);

    private final RecoveryContext context;
    private final ClusterSpec other;
    private final JournalStore journalStore;
    private final PoolPauses pauses;
    private final Store store;
    private final StepTimes times;

    /**
     * Creates one run of a switch between the sides.
     *
     * @param other the cluster file of the side that is to become active
     */
    public VersionSwitchover(
            RecoveryContext context,
            ClusterSpec other,
            JournalStore journalStore,
            PoolPauses pauses,
            Store store) {
        this.context = context;
        this.other = other;
        this.journalStore = journalStore;
        this.pauses = pauses;
        this.store = store;
        this.times = new StepTimes(context.clock());
    }

    /**
     * Runs the whole switch between the sides.
     *
     * @throws SwitchoverAborted if the switch cannot begin; the active side is unchanged, and no
     *     client was paused
     */
    public Outcome execute(MajorUpgrade upgrade, TransactionDrain drain) throws SwitchoverAborted {
        Journal planned =
                journalStore
                        .succession()
                        .plan(
                                Journal.Kind.SWITCHOVER,
                                upgrade.publisher(),
                                "to PostgreSQL "
                                        + upgrade.inactiveVersion()
                                        + ", "
                                        + upgrade.switchReason(),
                                context.clock().instant());
        QuorumRule rule = rule(planned, upgrade.first());
        NodeAccess access = context.access(planned.promise());
        NodeAccess there =
                new NodeAccess(
                        context.dialer(),
                        other,
                        planned.promise(),
                        context.guard(),
                        context.timing());
        try (SideDatabases from = open(context.spec(), upgrade.publisher());
                SideDatabases to = open(other, upgrade.first());
                ControlSession next = there.openControl(upgrade.first());
                PoolPauses.PauseWatch pauseWatch = pauses.startWatching();
                WriteHalt writeHalt = new WriteHalt(access, upgrade.publisher());
                WayBack back = new WayBack(to, upgrade)) {
            next.setOnce("default_transaction_read_only", "off");
            requireOwnArchive(from, to);
            // Take the catalogs' fingerprints before comparing them, so that any later change is
            // detected.
            Map<String, String> catalogs = from.comparison().catalogFingerprints(to);
            requireNone(from.comparison().differences(to, catalogs.keySet()), upgrade);
            to.maintenance().copySequencesFrom(from);
            arm(there, next, rule);
            awaitMark(from, to, Deadline.after(context.timing().switchover().multipliedBy(5)));
            drain.awaitTransactions(writeHalt);
            times.recordStepEnd("calm", null);
            Journal journal = journalStore.succession().begin(planned, List.of());
            context.publishStarted(journal, false);
            try {
                writeHalt.prepare();
                journal =
                        journalStore.write(times.addTo(journal).withPhase(RecoveryPhase.REVOKING));
                Deadline deadline = drain.whilePaused(writeHalt, pauseWatch, journal.epoch());
                times.recordStepEnd("pause", null);
                writeHalt.halt(topology().epoch(), deadline);
                times.recordStepEnd("standstill", null);
                awaitMark(from, to, deadline);
                to.maintenance().copySequencesFrom(from);
                requireSameSchema(from, to, catalogs, upgrade);
                requireNone(
                        new RowComparison(from, to).runFinalComparison(upgrade.agreed()), upgrade);
                to.writeGuard().makeActive(SideReplication.switchbackPublication(upgrade));
                times.recordStepEnd("followed", null);
                Lsn marker = new Marking(there).write(next, rule);
                if (!new Marking(there).awaitAcknowledged(next, rule, marker)) {
                    throw new SwitchoverAborted(
                            "too few standbys of "
                                    + upgrade.first()
                                    + " have acknowledged the latest changes");
                }
            } catch (SwitchoverAborted | NodeException | HigherPromiseException e) {
                return rollBack(journal, e);
            }
            return exchange(upgrade, rule, back.confirm(), next);
        } catch (NodeException e) {
            throw new SwitchoverAborted(e);
        } catch (HigherPromiseException e) {
            throw new SwitchoverAborted(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Retains the new primary's changes for the old side, to allow a switchback. Keeps the new side
     * in follower mode unless the switch goes ahead.
     */
    private static final class WayBack implements AutoCloseable {

        private final SideDatabases side;
        private final String name;
        private boolean kept;

        WayBack(SideDatabases side, MajorUpgrade upgrade) throws NodeException {
            this.side = side;
            this.name = SideReplication.switchbackPublication(upgrade);
            // Notes what other clients have written to this side so far. From now on they must
            // not write to it.
            side.writeGuard().makeInactive(name);
        }

        /**
         * Confirms that the switch goes ahead, and returns the LSN from which the new primary's
         * changes are retained.
         */
        Lsn confirm() throws NodeException {
            Lsn since = side.replication().retainedSince(name);
            kept = true;
            return since;
        }

        /** Returns the inactive side to follower mode, unless {@link #confirm} was called. */
        @Override
        public void close() {
            if (!kept) {
                try {
                    side.writeGuard().makeInactive(name);
                } catch (NodeException e) {
                    LOG.warnf(
                            "major upgrade failed to return the inactive side to follower mode, will retry cause=%s",
                            e.getMessage());
                }
            }
        }
    }

    private SideDatabases open(ClusterSpec spec, String node) throws NodeException {
        return SideDatabases.open(
                context.dialer(),
                spec,
                node,
                context.timing().step().multipliedBy(5),
                context.guard());
    }

    /**
     * Returns the quorum rule for the new primary. It has the current n, limited to the number of
     * voters on the new side.
     */
    private QuorumRule rule(Journal planned, String primary) {
        Set<String> voters = new TreeSet<>();
        other.nodes().stream()
                .filter(ClusterSpec.Node::promotable)
                .map(ClusterSpec.Node::name)
                .filter(node -> !node.equals(primary))
                .forEach(voters::add);
        return new QuorumRule(
                planned.epoch(),
                primary,
                new TreeSet<>(voters),
                Math.min(topology().rule().n(), voters.size()));
    }

    /**
     * Refuses the switch if backups are configured and both sides have the same {@code
     * archive_command}. Their WAL segments have the same names, so WAL-G would overwrite one side's
     * with the other's.
     */
    private void requireOwnArchive(SideDatabases from, SideDatabases to)
            throws NodeException, SwitchoverAborted {
        if (context.spec().backup() != null && to.archiveCommand().equals(from.archiveCommand())) {
            throw new SwitchoverAborted(
                    "both versions have the same archive_command, but each needs its own archive location (major-upgrade.md#backups)");
        }
    }

    /**
     * Repeats the schema comparison while clients are paused. To keep the pause short, it covers
     * only the databases whose catalogs have changed.
     */
    private static void requireSameSchema(
            SideDatabases from, SideDatabases to, Map<String, String> before, MajorUpgrade upgrade)
            throws NodeException, SwitchoverAborted {
        Map<String, String> changed = new TreeMap<>(from.comparison().catalogFingerprints(to));
        changed.entrySet().removeAll(before.entrySet());
        if (!changed.isEmpty()) {
            requireNone(from.comparison().differences(to, changed.keySet()), upgrade);
        }
    }

    private static void requireNone(List<Difference> found, MajorUpgrade upgrade)
            throws SwitchoverAborted {
        Optional<String> against =
                Difference.describeUnaccepted(found, upgrade.agreed(), upgrade.switchCommand());
        if (against.isPresent()) {
            throw new SwitchoverAborted(against.get());
        }
    }

    /**
     * Sets the quorum rule on the new primary, and checks that its voters are streaming. The node
     * stays read-only until it is re-adopted in the next epoch.
     */
    private void arm(NodeAccess there, ControlSession next, QuorumRule rule)
            throws NodeException, SwitchoverAborted {
        next.raisePromise();
        next.set("synchronous_standby_names", rule.standbyNames().value());
        next.reload();
        String loaded =
                "select current_setting('synchronous_standby_names') = "
                        + Sql.literal(rule.standbyNames().value());
        if (!Poll.within(context.timing().step()).until(() -> next.execute(loaded).isTrue())) {
            throw new SwitchoverAborted(
                    rule.primary() + " did not load the new synchronous_standby_names in time");
        }
        if (!new Confirmation(there).awaitStreaming(next, rule.voters())) {
            throw new SwitchoverAborted(
                    "not every standby streams from " + rule.primary() + ": " + rule.voters());
        }
    }

    private void awaitMark(SideDatabases from, SideDatabases to, Deadline deadline)
            throws NodeException, SwitchoverAborted {
        // Use a random value, not a timestamp: a clock that was set back could repeat a mark
        // that arrived long ago.
        long mark = UUID.randomUUID().getMostSignificantBits();
        from.marks().write(mark);
        if (!deadline.poll().until(() -> to.marks().databasesMissing(mark).isEmpty())) {
            throw new SwitchoverAborted(
                    "replication to the inactive side is lagging in "
                            + String.join(", ", to.marks().databasesMissing(mark))
                            + "; try again once it has caught up, see pgbaton major-upgrade status");
        }
    }

    /** Rolls back to the active side's primary, as after an aborted switchover. */
    private Outcome rollBack(Journal journal, Exception why) {
        times.recordStepEnd(Journal.GIVEN_UP, String.valueOf(why.getMessage()));
        Journal reported = journalStore.write(times.addTo(journal));
        return new Switchover(context, journalStore, pauses).resume(reported);
    }

    private Outcome exchange(MajorUpgrade upgrade, QuorumRule rule, Lsn since, ControlSession next)
            throws NodeException {
        DeclaredFile declared = DeclaredFile.of(store, context.spec().name());
        StoredSpec left = declared.current().orElseThrow();
        int timeline =
                Integer.parseInt(
                        next.execute(
                                        "select ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int")
                                .singleText());
        String why =
                "switched to PostgreSQL %d by %s"
                        .formatted(upgrade.inactiveVersion(), upgrade.requesterDescription());
        Topology topology = Sealing.topology(context, rule, timeline, why);
        MajorUpgrade exchanged = upgrade.withSidesSwitched(left.yaml(), since, why);
        Journal opening =
                journalStore.switchUpgradeSides(
                        topology,
                        exchanged,
                        declared.changesToReplaceWith(
                                new StoredSpec(upgrade.file(), upgrade.author(), topology.since()),
                                other));
        next.close();
        return new Recovery(context.forOtherNodes(other), journalStore).resume(opening);
    }

    private Topology topology() {
        return journalStore.topology().orElseThrow(() -> new IllegalStateException("no topology"));
    }
}
