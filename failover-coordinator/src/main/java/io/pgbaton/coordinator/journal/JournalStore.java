package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.PatroniMembers;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.StepGuard;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores the topology, journal and epochs of one cluster in etcd. Each decision is one fenced
 * transaction (I1). Not thread-safe.
 *
 * @see FencedKeys
 */
public final class JournalStore {

    private final String cluster;
    private final FencedKeys keys;
    private final EpochRecords records;
    private final EpochSuccession succession;
    private final Requests requests;
    private final Notices notices;
    private final SiteStore site;

    public JournalStore(Store store, String cluster, LeaderGuard leaderGuard, StepGuard guard) {
        this(cluster, new FencedKeys(store, Key.clusterPrefix(cluster), leaderGuard, guard));
    }

    private JournalStore(String cluster, FencedKeys keys) {
        this.cluster = cluster;
        this.keys = keys;
        this.records = new EpochRecords(cluster, keys);
        this.succession = new EpochSuccession(cluster, keys, records);
        this.requests = new Requests(cluster, keys);
        this.notices = new Notices(cluster, keys);
        this.site = new SiteStore(cluster, keys, records, succession);
    }

    /** Returns a book for the same term with an empty cache, for use by another thread. */
    public JournalStore copyForOtherThread() {
        return new JournalStore(cluster, keys.emptyCopy());
    }

    /** Reloads all of the cluster's keys at a single etcd revision. */
    public void load() {
        keys.load();
    }

    /** Returns the decider's fencing token, which is also part of its promises. */
    public long token() {
        return keys.token();
    }

    public Optional<Topology> topology() {
        return keys.value(Key.topology(cluster));
    }

    /** Returns the journal of the recovery in progress, or empty if there is none. */
    public Optional<Journal> openJournal() {
        return keys.value(Key.recovery(cluster)).filter(j -> !j.phase().terminal());
    }

    /**
     * Returns the highest promise that a node can have made to any decider of this etcd. Tokens
     * increase from term to term, and an epoch is recorded before any node promises it.
     */
    public Promise highestPossiblePromise() {
        return new Promise(records.newest(), token());
    }

    /** Returns all recorded epochs, oldest first. */
    public List<EpochRecord> epochs() {
        return records.all();
    }

    /** Returns the operations that begin and abandon epochs. */
    public EpochSuccession succession() {
        return succession;
    }

    /** Returns the operators' requests and their results. */
    public Requests requests() {
        return requests;
    }

    /** Returns the stored state of a migration between Patroni and pgbaton. */
    public MigrationStore migration() {
        return new MigrationStore(cluster, keys, this);
    }

    /** Returns the stored state of a two-site cluster. */
    public SiteStore site() {
        return site;
    }

    /**
     * Restricts new epochs to those that belong to this cluster file's site, if it declares one.
     */
    public void restrictEpochsToSite(ClusterSpec spec) {
        records.setEpochAllocator(spec::epochAfter);
    }

    /** Returns the status information that the decider publishes through etcd. */
    public Notices notices() {
        return notices;
    }

    /**
     * Removes a node from the re-clone lists of the sealed epoch and all earlier ones (I13). Call
     * this method once the node's data is proven to be in the sealed epoch's WAL history.
     */
    public void removeFromRecloneLists(String node) {
        Epoch sealed = topology().map(Topology::epoch).orElse(Epoch.NONE);
        changesToUnlist(node, epoch -> epoch.compareTo(sealed) <= 0).forEach(keys::commit);
    }

    private List<Change<EpochRecord>> changesToUnlist(String node, Predicate<Epoch> which) {
        return epochs().stream()
                .filter(record -> which.test(record.epoch()) && record.toReclone().contains(node))
                .map(record ->
                        change(
                                Key.epoch(cluster, record.epoch()),
                                record.withoutNodeToReclone(node)))
                .toList();
    }

    /**
     * Records that these nodes have diverged from the WAL history of an epoch, sealed or not, and
     * may rejoin only by a re-clone (I13).
     */
    public void markForReclone(Epoch epoch, Collection<String> nodes) {
        if (nodes.isEmpty()) {
            return;
        }
        Key<EpochRecord> key = Key.epoch(cluster, epoch);
        keys.value(key)
                .filter(record -> !record.toReclone().containsAll(nodes))
                .ifPresent(record -> keys.commit(change(key, record.withNodesToReclone(nodes))));
    }

    /** Writes this decider's token into the open journal, unless the journal already has it. */
    public Journal takeOver(Journal open) {
        if (open.token() == token()) {
            return open;
        }
        return write(open.takenOverBy(token()));
    }

    /** Writes the journal. Call this method before the actions of the journal's phase (I10). */
    public Journal write(Journal journal) {
        EpochRecord.Outcome outcome =
                journal.phase() == RecoveryPhase.ABANDONED
                        ? EpochRecord.Outcome.ABANDONED
                        : EpochRecord.Outcome.BEGUN;
        boolean changed =
                journal.phase() == RecoveryPhase.PROMOTING
                        || journal.phase() == RecoveryPhase.READOPTING
                        || journal.phase().terminal();
        if (changed) {
            keys.commit(journalChange(journal), records.change(journal, outcome));
        } else {
            keys.commit(journalChange(journal));
        }
        return journal;
    }

    /**
     * Records that the old primary is being re-adopted although an earlier candidate is on record.
     * From now on and until the epoch is sealed, its quorum rule counts like any candidate's (I3).
     */
    public Journal readopt(Journal journal, QuorumRule rule) {
        Journal readopting = journal.withPhase(RecoveryPhase.READOPTING);
        EpochRecord record =
                new EpochRecord(journal.epoch(), EpochRecord.Outcome.BEGUN, rule, null, List.of());
        keys.commit(journalChange(readopting), change(Key.epoch(cluster, journal.epoch()), record));
        return readopting;
    }

    /**
     * Seals an epoch (step 9), which makes the decision final. One transaction writes the epoch's
     * topology, the finished journal, the epoch's record, and the hold that prevents a second
     * automatic failover. An existing hold that lasts longer is kept. The primary now defines the
     * WAL history, so it is also removed from the re-clone lists of earlier epochs (I13).
     */
    public void seal(
            Topology topology, Journal journal, EpochRecord.Outcome outcome, @Nullable Hold hold) {
        List<Change<?>> changes = new ArrayList<>();
        changes.add(change(Key.topology(cluster), topology));
        boolean leavesCommits =
                outcome == EpochRecord.Outcome.SEALED
                        && topology().filter(Topology::ruleWasEdited).isPresent();
        Journal ended =
                leavesCommits
                        ? journal.withStep(
                                new Journal.Step(
                                        Journal.UNCONFIRMED,
                                        topology.since(),
                                        0,
                                        journal.oldPrimary()
                                                + " may have commits that no other node has"))
                        : journal;
        changes.add(journalChange(ended));
        changes.add(records.change(ended, outcome));
        changes.addAll(
                changesToUnlist(
                        topology.primary(), epoch -> epoch.compareTo(topology.epoch()) < 0));
        if (hold != null && requests.hold().filter(known -> outlasts(known, hold)).isEmpty()) {
            changes.add(change(Key.hold(cluster), hold));
        }
        keys.commit(changes.toArray(Change<?>[]::new));
    }

    private static boolean outlasts(Hold known, Hold hold) {
        return known.until() == null
                || (hold.until() != null && known.until().isAfter(hold.until()));
    }

    /**
     * Writes a new topology within the same epoch, when a quorum rule becomes pending or takes
     * effect (I2).
     */
    public void write(Topology topology) {
        keys.commit(change(Key.topology(cluster), topology));
    }

    /** Stores the nodes of a cluster whose cluster file does not list them. */
    public void writeMembers(List<ClusterSpec.Node> nodes) {
        keys.put(Key.members(cluster), new PatroniMembers(nodes), 0);
    }

    /**
     * Writes the topology of an adoption: the cluster's first one, or the first after etcd has lost
     * data. Also deletes any journal, the operator's consent and the key {@code put-back}.
     */
    public void adopt(Topology topology) {
        adopt(topology, List.of(), List.of());
    }

    /**
     * Adopts the cluster after an in-place restore, and completes the restore request in the same
     * transaction. Nothing is written if the request was canceled in the meantime.
     *
     * @param without the nodes that still have the old data, and may rejoin only by a re-clone
     */
    public void adoptAfterRestore(
            Topology topology, Restoration restoration, Collection<String> without) {
        Restoration done =
                restoration.done(
                        "%s is the primary in epoch %s"
                                .formatted(topology.primary(), topology.epoch()),
                        topology.since());
        List<Change<?>> changes = new ArrayList<>(List.of(change(Key.restoration(cluster), done)));
        // The identities are read again, because another thread records the servers that have just
        // started.
        FencedKeys current = keys.emptyCopy();
        current.load();
        current.value(Key.identities(cluster))
                .filter(identities -> !restoration.applyTo(identities).equals(identities))
                .ifPresent(identities ->
                        changes.add(
                                current.change(
                                        Key.identities(cluster), restoration.applyTo(identities))));
        adopt(topology, without, changes);
    }

    void adopt(Topology topology, Collection<String> toReclone, List<Change<?>> additional) {
        EpochRecord first =
                new EpochRecord(
                        topology.epoch(),
                        EpochRecord.Outcome.SEALED,
                        topology.rule(),
                        null,
                        List.copyOf(toReclone));
        List<Change<?>> changes = new ArrayList<>(additional);
        changes.add(change(Key.topology(cluster), topology));
        changes.add(change(Key.epoch(cluster, topology.epoch()), first));
        Stream.of(Key.recovery(cluster), Key.consent(cluster), Key.putBack(cluster))
                .filter(keys::has)
                .forEach(key -> changes.add(change(key, null)));
        keys.commit(changes.toArray(Change<?>[]::new));
    }

    /**
     * Switches a major upgrade to its other side. One transaction replaces the cluster file and the
     * topology, and opens the next epoch, in which the new primary is opened for writes. Clients
     * wait until that epoch is sealed.
     *
     * @param file the changes to the cluster file
     * @return the journal of the new epoch
     */
    public Journal switchUpgradeSides(
            Topology topology, MajorUpgrade upgrade, List<Change<?>> file) {
        Journal opening =
                Journal.begin(
                                topology.epoch().next(),
                                token(),
                                Journal.Kind.SWITCHOVER,
                                topology.primary(),
                                topology.why(),
                                topology.since())
                        .withPhase(RecoveryPhase.REVOKING)
                        .withPhase(RecoveryPhase.READOPTING);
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
        changes.add(change(Key.majorUpgrade(cluster), upgrade));
        keys.commit(changes.toArray(Change<?>[]::new));
        return opening;
    }

    /**
     * Returns the change that writes the journal.
     *
     * @throws IllegalStateException if the phase stored in etcd cannot lead to this phase, whatever
     *     the caller's copy of the journal allows
     */
    private Change<Journal> journalChange(Journal journal) {
        keys.value(Key.recovery(cluster))
                .filter(stands -> stands.epoch().equals(journal.epoch()))
                .map(Journal::phase)
                .filter(stands -> stands != journal.phase())
                .filter(stands -> !stands.canReach(journal.phase()))
                .ifPresent(stands -> {
                    throw new IllegalStateException(
                            "epoch %s: phase %s cannot follow %s"
                                    .formatted(journal.epoch(), journal.phase(), stands));
                });
        return change(Key.recovery(cluster), journal);
    }

    private <T> Change<T> change(Key<T> key, @Nullable T value) {
        return keys.change(key, value);
    }
}
