package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Restoration;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Fence;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Members;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.StepGuard;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The decider's hand on the store: topology, journal and epochs of one cluster, each decision one
 * fenced transaction (I1). Used by one thread.
 *
 * @see FencedKeys
 */
public final class JournalBook {

    private final String cluster;
    private final FencedKeys keys;
    private final EpochRecords records;
    private final EpochSuccession succession;
    private final Requests requests;
    private final Notices notices;
    private final SiteBook site;

    public JournalBook(Store store, String cluster, Fence fence, StepGuard guard) {
        this(cluster, new FencedKeys(store, Key.clusterPrefix(cluster), fence, guard));
    }

    private JournalBook(String cluster, FencedKeys keys) {
        this.cluster = cluster;
        this.keys = keys;
        this.records = new EpochRecords(cluster, keys);
        this.succession = new EpochSuccession(cluster, keys, records);
        this.requests = new Requests(cluster, keys);
        this.notices = new Notices(cluster, keys);
        this.site = new SiteBook(cluster, keys, records, succession);
    }

    /** One of the same term for another thread, which has read nothing yet. */
    public JournalBook another() {
        return new JournalBook(cluster, keys.unread());
    }

    /** Reads everything anew, in one revision. */
    public void load() {
        keys.load();
    }

    /** The fencing token, which also goes into promises. */
    public long token() {
        return keys.token();
    }

    public Optional<Topology> topology() {
        return keys.value(Key.topology(cluster));
    }

    /** The journal of a recovery that is not over. */
    public Optional<Journal> open() {
        return keys.value(Key.recovery(cluster)).filter(j -> !j.phase().terminal());
    }

    /**
     * The highest promise that a node can have made to any decider of this store: tokens rise from
     * term to term, and nothing is promised of an epoch before that is on record.
     */
    public Promise newest() {
        return new Promise(records.newest(), token());
    }

    /** Every epoch on record. */
    public List<EpochRecord> epochs() {
        return records.all();
    }

    /** How an epoch is begun, and given up for the next. */
    public EpochSuccession succession() {
        return succession;
    }

    /** What people ask for, and what became of it. */
    public Requests requests() {
        return requests;
    }

    /** What is decided of two sites. */
    public SiteBook site() {
        return site;
    }

    /** From now on only epochs are begun that belong to this file's site, if it has one. */
    public void under(ClusterSpec spec) {
        records.owning(spec::epochAfter);
    }

    /** What is told through the store. */
    public Notices notices() {
        return notices;
    }

    /**
     * A node is on the line of the sealed epoch, which its data prove: neither that epoch nor one
     * before stands against it any more (I13).
     */
    public void recloned(String node) {
        Epoch sealed = topology().map(Topology::epoch).orElse(Epoch.NONE);
        for (EpochRecord record : epochs()) {
            if (record.epoch().compareTo(sealed) <= 0 && record.toReclone().contains(node)) {
                keys.commit(change(Key.epoch(cluster, record.epoch()), record.recloned(node)));
            }
        }
    }

    /** These have left the line of an epoch, sealed or not: they may only be recloned (I13). */
    public void toReclone(Epoch epoch, Collection<String> nodes) {
        if (nodes.isEmpty()) {
            return;
        }
        Key<EpochRecord> key = Key.epoch(cluster, epoch);
        keys.value(key)
                .filter(record -> !record.toReclone().containsAll(nodes))
                .ifPresent(record -> keys.commit(change(key, record.toReclone(nodes))));
    }

    /** Takes the open journal into our hands, or finds it there. */
    public Journal takeOver(Journal open) {
        if (open.token() == token()) {
            return open;
        }
        return write(open.takenOverBy(token()));
    }

    /** Writes the journal before the actions that its phase names (I10). */
    public Journal write(Journal journal) {
        EpochRecord.Outcome outcome =
                journal.phase() == RecoveryPhase.ABANDONED
                        ? EpochRecord.Outcome.ABANDONED
                        : EpochRecord.Outcome.BEGUN;
        boolean news =
                journal.phase() == RecoveryPhase.PROMOTING
                        || journal.phase() == RecoveryPhase.READOPTING
                        || journal.phase().terminal();
        if (news) {
            keys.commit(journalChange(journal), records.change(journal, outcome));
        } else {
            keys.commit(journalChange(journal));
        }
        return journal;
    }

    /**
     * The old primary is to take the role back although a candidate stands on record: its rule
     * counts as any candidate's from now on (I3), until the epoch is sealed.
     */
    public Journal readopt(Journal journal, DurabilityRule rule) {
        Journal readopting = journal.in(RecoveryPhase.READOPTING);
        EpochRecord record =
                new EpochRecord(journal.epoch(), EpochRecord.Outcome.BEGUN, rule, null, List.of());
        keys.commit(journalChange(readopting), change(Key.epoch(cluster, journal.epoch()), record));
        return readopting;
    }

    /**
     * Step 9, the decision itself: the topology of this epoch, the journal done, the epoch sealed,
     * no suspicion left, and the hold that keeps a second automatic failover away. A hold that
     * lasts longer, which somebody wrote meanwhile, stays.
     */
    public void seal(
            Topology topology, Journal journal, EpochRecord.Outcome outcome, @Nullable Hold hold) {
        List<Change<?>> changes = new ArrayList<>();
        changes.add(change(Key.topology(cluster), topology));
        changes.add(journalChange(journal));
        changes.add(records.change(journal, outcome));
        if (hold != null && requests.hold().filter(known -> outlasts(known, hold)).isEmpty()) {
            changes.add(change(Key.hold(cluster), hold));
        }
        keys.commit(changes.toArray(Change<?>[]::new));
    }

    private static boolean outlasts(Hold known, Hold hold) {
        return known.until() == null
                || (hold.until() != null && known.until().isAfter(hold.until()));
    }

    /** A new topology of the same epoch: a rule that is pending, or is in force now (I2). */
    public void write(Topology topology) {
        keys.commit(change(Key.topology(cluster), topology));
    }

    /** The nodes of a cluster whose file does not list them. */
    public void members(List<ClusterSpec.Node> nodes) {
        keys.put(Key.members(cluster), new Members(nodes), 0);
    }

    /**
     * Adoption: the first topology there is, or the first after the store has lost others. What it
     * has of a recovery, and the consent that this rests on, is over.
     */
    public void adopt(Topology topology) {
        adopt(topology, List.of(), List.of());
    }

    /**
     * Adoption with restored data, which ends the order for them; nothing is written where that was
     * taken back before.
     *
     * @param without the nodes that have older data still: they may only be recloned
     */
    public void restored(Topology topology, Restoration order, Collection<String> without) {
        Restoration done =
                order.done(
                        "%s takes the writes in epoch %s"
                                .formatted(topology.primary(), topology.epoch()),
                        topology.since());
        adopt(topology, without, List.of(change(Key.restoration(cluster), done)));
    }

    private void adopt(Topology topology, Collection<String> toReclone, List<Change<?>> besides) {
        EpochRecord first =
                new EpochRecord(
                        topology.epoch(),
                        EpochRecord.Outcome.SEALED,
                        topology.rule(),
                        null,
                        List.copyOf(toReclone));
        List<Change<?>> changes = new ArrayList<>(besides);
        changes.add(change(Key.topology(cluster), topology));
        changes.add(change(Key.epoch(cluster, topology.epoch()), first));
        Stream.of(Key.recovery(cluster), Key.consent(cluster), Key.putBack(cluster))
                .filter(keys::has)
                .forEach(key -> changes.add(change(key, null)));
        keys.commit(changes.toArray(Change<?>[]::new));
    }

    /**
     * The sides of a major upgrade change places: another cluster file and its topology take the
     * place of those in force, and the next epoch is open, in which its primary takes the writes.
     * Clients wait until that is sealed.
     *
     * @param file the changes of the cluster file
     * @return the journal of that epoch
     */
    public Journal exchange(Topology topology, MajorUpgrade order, List<Change<?>> file) {
        Journal opening =
                Journal.begin(
                                topology.epoch().next(),
                                token(),
                                Journal.Kind.SWITCHOVER,
                                topology.primary(),
                                topology.why(),
                                topology.since())
                        .in(RecoveryPhase.REVOKING)
                        .in(RecoveryPhase.READOPTING);
        List<Change<?>> changes = new ArrayList<>(file);
        changes.add(change(Key.topology(cluster), topology));
        changes.add(
                change(
                        Key.epoch(cluster, topology.epoch()),
                        new EpochRecord(
                                topology.epoch(),
                                EpochRecord.Outcome.SEALED,
                                topology.rule(),
                                null,
                                List.of())));
        changes.add(change(Key.recovery(cluster), opening));
        changes.add(records.change(opening, EpochRecord.Outcome.BEGUN));
        changes.add(change(Key.majorUpgrade(cluster), order));
        keys.commit(changes.toArray(Change<?>[]::new));
        return opening;
    }

    /**
     * @throws IllegalStateException when the epoch cannot come to this phase any more from what
     *     stands in the store, whatever it may follow in the caller's hands
     */
    private Change<Journal> journalChange(Journal journal) {
        keys.value(Key.recovery(cluster))
                .filter(stands -> stands.epoch().equals(journal.epoch()))
                .map(Journal::phase)
                .filter(stands -> stands != journal.phase())
                .filter(stands -> !stands.leadsTo(journal.phase()))
                .ifPresent(
                        stands -> {
                            throw new IllegalStateException(
                                    "epoch %s: %s after %s"
                                            .formatted(journal.epoch(), journal.phase(), stands));
                        });
        return change(Key.recovery(cluster), journal);
    }

    private <T> Change<T> change(Key<T> key, @Nullable T value) {
        return keys.change(key, value);
    }
}
