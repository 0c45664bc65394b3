package io.pgbaton.coordinator.upgrade;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.PromiseForbids;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.journal.JournalBook;
import io.pgbaton.coordinator.recovery.Confirmation;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.GivenUp;
import io.pgbaton.coordinator.recovery.Marking;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.Poll;
import io.pgbaton.coordinator.recovery.PoolPauses;
import io.pgbaton.coordinator.recovery.Recovery;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Sealing;
import io.pgbaton.coordinator.recovery.Standstill;
import io.pgbaton.coordinator.recovery.StepTimes;
import io.pgbaton.coordinator.recovery.Switchover;
import io.pgbaton.operations.upgrade.Difference;
import io.pgbaton.operations.upgrade.RowProof;
import io.pgbaton.operations.upgrade.SideDatabases;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jboss.logging.Logger;

/**
 * The two sides of a major upgrade change places (docs/failover.md, "Another major version").
 *
 * <ol>
 *   <li>while all goes on: both have the same schema, the other side is not far behind, and its
 *       primary has the rule that it will serve by; what it writes will be held for the way back;
 *   <li>a switchover's journal is opened: the pools pause, and the serving primary is brought to a
 *       standstill;
 *   <li>a mark is written there, after everything; once it has arrived, the other side has all;
 *   <li>the other side's voters have flushed it, too;
 *   <li>one transaction exchanges cluster file and topology, and opens the next epoch, in which the
 *       new primary takes the writes as one that is re-adopted does: the point of no return.
 * </ol>
 *
 * <p>What fails before that transaction is taken back as a switchover is.
 */
public final class SideChange {

    private static final Logger LOG = Logger.getLogger(SideChange.class);

    private final RecoveryContext context;
    private final ClusterSpec other;
    private final JournalBook book;
    private final PoolPauses pauses;
    private final Store store;
    private final StepTimes times;

    /**
     * One run.
     *
     * @param other the cluster file of the side that is to serve
     */
    public SideChange(
            RecoveryContext context,
            ClusterSpec other,
            JournalBook book,
            PoolPauses pauses,
            Store store) {
        this.context = context;
        this.other = other;
        this.book = book;
        this.pauses = pauses;
        this.store = store;
        this.times = new StepTimes(context.clock());
    }

    /**
     * All of it.
     *
     * @throws GivenUp why it cannot begin: nothing was touched, and nobody had to wait
     */
    public Outcome carryOut(MajorUpgrade order) throws GivenUp {
        Journal planned =
                book.succession()
                        .plan(
                                Journal.Kind.SWITCHOVER,
                                order.publisher(),
                                "to PostgreSQL " + order.other() + ", " + order.wish(),
                                context.clock().instant());
        DurabilityRule rule = rule(planned, order.first());
        NodeAccess access = context.access(planned.promise());
        NodeAccess there =
                new NodeAccess(
                        context.dialer(),
                        other,
                        planned.promise(),
                        context.guard(),
                        context.timing());
        try (SideDatabases from = open(context.spec(), order.publisher());
                SideDatabases to = open(other, order.first());
                ControlSession next = there.control(order.first());
                PoolPauses.Look look = pauses.look();
                Standstill standstill = new Standstill(access, order.publisher());
                WayBack back = new WayBack(to, order)) {
            next.setOnce("default_transaction_read_only", "off");
            requireOwnArchive(from, to);
            // First, so that what changes from here on is seen later.
            Map<String, String> catalogs = from.catalogs(to);
            requireNone(from.against(to, catalogs.keySet()), order);
            to.takeSequences(from);
            arm(there, next, rule);
            awaitMark(from, to, Deadline.after(context.timing().switchover().multipliedBy(5)));
            standstill.awaitTransactions(Deadline.after(context.timing().switchover()));
            times.ended("calm", null);
            Journal journal = book.succession().begin(planned, List.of());
            context.tellStarted(journal, false);
            try {
                standstill.prepare();
                journal = book.write(times.into(journal).in(RecoveryPhase.REVOKING));
                Deadline deadline = Deadline.after(context.timing().switchover());
                look.await(context.spec(), journal.epoch(), deadline);
                standstill.awaitTransactions(deadline);
                times.ended("pause", null);
                standstill.halt(topology().epoch(), deadline);
                times.ended("standstill", null);
                awaitMark(from, to, deadline);
                to.takeSequences(from);
                requireStillAlike(from, to, catalogs, order);
                requireNone(new RowProof(from, to).last(order.agreed()), order);
                to.lead(SideDatabases.wayBack(order));
                times.ended("followed", null);
                Lsn marker = new Marking(there).write(next, rule);
                if (!new Marking(there).acknowledged(next, rule, marker)) {
                    throw new GivenUp("too few standbys of " + order.first() + " have it all");
                }
            } catch (GivenUp | NodeException | PromiseForbids e) {
                return takeBack(journal, e);
            }
            return exchange(order, rule, back.keep(), next);
        } catch (NodeException | PromiseForbids e) {
            throw new GivenUp(String.valueOf(e.getMessage()));
        }
    }

    /**
     * What the new primary writes is held for the old side; until they change places, it follows.
     */
    private static final class WayBack implements AutoCloseable {

        private final SideDatabases side;
        private final String name;
        private boolean kept;

        WayBack(SideDatabases side, MajorUpgrade order) throws NodeException {
            this.side = side;
            this.name = SideDatabases.wayBack(order);
            // What others have written until now is noted; from here on nobody may.
            side.follow(name);
        }

        /** From where on. */
        Lsn keep() throws NodeException {
            Lsn since = side.held(name);
            kept = true;
            return since;
        }

        /** It follows on. */
        @Override
        public void close() {
            if (!kept) {
                try {
                    side.follow(name);
                } catch (NodeException e) {
                    LOG.warnf("major upgrade tries that again cause=%s", e.getMessage());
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

    /** As many as wait now, as far as there are so many. */
    private DurabilityRule rule(Journal planned, String primary) {
        Set<String> voters = new TreeSet<>();
        other.nodes().stream()
                .filter(ClusterSpec.Node::promotable)
                .map(ClusterSpec.Node::name)
                .filter(node -> !node.equals(primary))
                .forEach(voters::add);
        return new DurabilityRule(
                planned.epoch(),
                primary,
                new TreeSet<>(voters),
                Math.min(topology().rule().n(), voters.size()));
    }

    /** Segments of both have the same names: WAL-G would write over those of the other. */
    private void requireOwnArchive(SideDatabases from, SideDatabases to)
            throws NodeException, GivenUp {
        if (context.spec().backup() != null && to.archiveCommand().equals(from.archiveCommand())) {
            throw new GivenUp(
                    "both versions have the same archive_command, and need places of their own (major-upgrade.md#backups)");
        }
    }

    /** Clients wait meanwhile, so only the databases whose catalogs have changed are looked at. */
    private static void requireStillAlike(
            SideDatabases from, SideDatabases to, Map<String, String> before, MajorUpgrade order)
            throws NodeException, GivenUp {
        Map<String, String> changed = new TreeMap<>(from.catalogs(to));
        changed.entrySet().removeAll(before.entrySet());
        if (!changed.isEmpty()) {
            requireNone(from.against(to, changed.keySet()), order);
        }
    }

    private static void requireNone(List<Difference> found, MajorUpgrade order) throws GivenUp {
        Optional<String> against = Difference.told(found, order.agreed(), order.step());
        if (against.isPresent()) {
            throw new GivenUp(against.get());
        }
    }

    /** It is read-only still, and will be until it is re-adopted in the next epoch. */
    private void arm(NodeAccess there, ControlSession next, DurabilityRule rule)
            throws NodeException, GivenUp {
        next.raisePromise();
        next.set("synchronous_standby_names", rule.names().value());
        next.reload();
        String loaded =
                "select current_setting('synchronous_standby_names') = "
                        + Sql.literal(rule.names().value());
        if (!Poll.within(context.timing().step()).until(() -> next.execute(loaded).isTrue())) {
            throw new GivenUp(rule.primary() + " did not load its rule in time");
        }
        if (!new Confirmation(there).streaming(next, rule.voters())) {
            throw new GivenUp(
                    "not every standby streams from " + rule.primary() + ": " + rule.voters());
        }
    }

    private void awaitMark(SideDatabases from, SideDatabases to, Deadline deadline)
            throws NodeException, GivenUp {
        // No clock's: one that was set back could name a mark that has arrived long ago.
        long mark = UUID.randomUUID().getMostSignificantBits();
        from.mark(mark);
        if (!deadline.poll().until(() -> to.without(mark).isEmpty())) {
            throw new GivenUp(
                    "the other side is behind in "
                            + String.join(", ", to.without(mark))
                            + "; try again once it has caught up: pgbaton major-upgrade status");
        }
    }

    /** The serving side takes the writes back, as after a switchover that is given up. */
    private Outcome takeBack(Journal journal, Exception why) {
        times.ended(Journal.GIVEN_UP, String.valueOf(why.getMessage()));
        Journal told = book.write(times.into(journal));
        return new Switchover(context, book, pauses).resume(told);
    }

    private Outcome exchange(
            MajorUpgrade order, DurabilityRule rule, Lsn since, ControlSession next)
            throws NodeException {
        DeclaredFile declared = DeclaredFile.of(store, context.spec().name());
        StoredSpec left = declared.inForce().orElseThrow();
        int timeline =
                Integer.parseInt(
                        String.valueOf(
                                next.execute(
                                                "select ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int")
                                        .single()));
        String why = "moved to PostgreSQL %d by %s".formatted(order.other(), order.orderer());
        Topology topology = Sealing.topology(context, rule, timeline, why);
        MajorUpgrade exchanged = order.exchanged(left.yaml(), since, why);
        Journal opening =
                book.exchange(
                        topology,
                        exchanged,
                        declared.replacedBy(
                                new StoredSpec(order.file(), order.author(), topology.since()),
                                other));
        next.close();
        RecoveryContext there =
                new RecoveryContext(
                        other,
                        context.dialer(),
                        context.guard(),
                        context.timing(),
                        context.events(),
                        context.clock());
        return new Recovery(there, book).resume(opening);
    }

    private Topology topology() {
        return book.topology().orElseThrow(() -> new IllegalStateException("no topology"));
    }
}
