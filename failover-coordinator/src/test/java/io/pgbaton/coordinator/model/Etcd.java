package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The simulated etcd: keys with revisions, and the decider's lease. Immutable.
 *
 * <p>The production code only checks whether a revision is the one that it read, and which of two
 * tokens is higher. Revisions are therefore renumbered whenever no task holds one, so that equal
 * contents are the same state, however they were reached.
 */
final class Etcd {

    private static final Map<String, Object> PARSED = new ConcurrentHashMap<>();
    private static final Map<Object, String> WRITTEN = new ConcurrentHashMap<>();

    /** The size at which each of the two caches above is cleared. */
    private static final int REMEMBERED = 50_000;

    /** The journal steps on which decisions depend. */
    private static final Set<String> DECISIVE =
            Set.of(
                    Journal.GIVEN_UP,
                    Journal.UNFOLLOWED,
                    Journal.GIVING,
                    Journal.KEPT,
                    Journal.AWAITING,
                    Journal.TAKING);

    /**
     * A key and its value.
     *
     * @param text the hash of the value
     * @param leased whether the key is attached to the decider's lease
     */
    private record Entry(Store.RawEntry raw, long text, boolean leased) {

        static Entry of(Store.RawEntry raw, boolean leased) {
            return new Entry(raw, StateHash.of(StateHash.SEED, raw.json()), leased);
        }

        Entry at(long revision) {
            Store.RawEntry anew = new Store.RawEntry(raw.path(), raw.json(), revision, revision);
            return new Entry(anew, text, leased);
        }
    }

    private final SortedMap<String, Entry> entries;
    private final long revision;
    private final long token;
    private final Topology topology;
    private final boolean adopted;
    private final Optional<Journal> open;
    private final List<EpochRecord> epochs;
    private final int highestEpoch;
    private final long hash;

    private Etcd(SortedMap<String, Entry> entries, long revision, long token, Topology otherwise) {
        this.entries = entries;
        this.revision = revision;
        this.token = token;
        long h = StateHash.of(revision, token);
        List<EpochRecord> records = new ArrayList<>();
        for (Entry entry : entries.values()) {
            h = StateHash.of(StateHash.of(h, entry.text()), entry.raw().modRevision());
            if (entry.raw().path().startsWith(Key.epochsPrefix(WorldSetup.CLUSTER))) {
                records.add(value(entry.raw().json(), EpochRecord.class));
            }
        }
        this.hash = h;
        this.epochs = List.copyOf(records);
        this.highestEpoch =
                (int) records.stream().mapToLong(e -> e.epoch().number()).max().orElse(1);
        Optional<Topology> sealed = read(Key.topology(WorldSetup.CLUSTER));
        this.topology = sealed.orElse(otherwise);
        this.adopted = sealed.isPresent();
        this.open = read(Key.recovery(WorldSetup.CLUSTER)).filter(j -> !j.phase().terminal());
    }

    /** Returns the etcd of an adopted cluster with its first decider. */
    static Etcd adopted(Topology topology) {
        EpochRecord first =
                new EpochRecord(
                        topology.epoch(),
                        EpochRecord.Outcome.SEALED,
                        topology.rule(),
                        null,
                        List.of());
        SortedMap<String, Entry> entries = new TreeMap<>();
        put(entries, write(Key.topology(WorldSetup.CLUSTER), topology), 1);
        put(entries, write(Key.epoch(WorldSetup.CLUSTER, topology.epoch()), first), 1);
        return new Etcd(entries, 2, 2, topology);
    }

    /**
     * Returns the etcd of a site that has never been active, which has a copy of the other site's
     * topology.
     */
    static Etcd following(Topology topology) {
        SortedMap<String, Entry> entries = new TreeMap<>();
        put(entries, write(Key.topology(WorldSetup.CLUSTER), topology), 1);
        return new Etcd(entries, 2, 2, topology);
    }

    /**
     * Returns the etcd of a cluster that is not yet adopted.
     *
     * @param planned the topology that the adoption will write
     */
    static Etcd empty(Topology planned) {
        return new Etcd(new TreeMap<>(), 2, 2, planned);
    }

    private static <T> Call.Write write(Key<T> key, T value) {
        return new Call.Write(key.path(), 0, json(value), false);
    }

    /**
     * Returns the state after the lease and its attached keys have expired, and the next decider
     * was elected.
     */
    Etcd elected() {
        SortedMap<String, Entry> left = new TreeMap<>(entries);
        left.values().removeIf(Entry::leased);
        return countedAnew(left, token + 1, topology);
    }

    /**
     * Returns the same contents with all revisions reset. Valid only if no task holds a revision,
     * except tasks whose decider has lost the lease.
     */
    Etcd countedAnew() {
        return revision == token ? this : countedAnew(new TreeMap<>(entries), token, topology);
    }

    private static Etcd countedAnew(
            SortedMap<String, Entry> anew, long decider, Topology otherwise) {
        anew.replaceAll((path, entry) -> entry.at(1));
        return new Etcd(anew, decider, decider, otherwise);
    }

    Store.Snapshot list(String prefix) {
        List<Store.RawEntry> listed = new ArrayList<>(entries.size());
        for (Entry entry : entries.values()) {
            if (entry.raw().path().startsWith(prefix)) {
                listed.add(entry.raw());
            }
        }
        return new Store.Snapshot(revision, listed);
    }

    /**
     * Returns the state after a transaction, or empty if one of its conditions fails (I1).
     *
     * @param fence the token of the decider that must hold the lease, or 0 if no lease is needed
     */
    Optional<Etcd> commit(long fence, List<Call.Write> writes) {
        if (fence != 0 && fence != token) {
            return Optional.empty();
        }
        for (Call.Write write : writes) {
            Entry known = entries.get(write.path());
            if ((known == null ? 0 : known.raw().modRevision()) != write.expected()) {
                return Optional.empty();
            }
        }
        SortedMap<String, Entry> next = new TreeMap<>(entries);
        for (Call.Write write : writes) {
            put(next, write, revision + 1);
        }
        return Optional.of(new Etcd(next, revision + 1, token, topology));
    }

    private static void put(SortedMap<String, Entry> entries, Call.Write write, long at) {
        String json = write.json();
        Entry old = entries.get(write.path());
        if (json == null) {
            entries.remove(write.path());
        } else {
            long created = old == null ? at : old.raw().createRevision();
            Store.RawEntry raw = new Store.RawEntry(write.path(), json, created, at);
            entries.put(write.path(), Entry.of(raw, write.leased()));
        }
    }

    /** Returns the stored suspicion, which makes the pools pause. */
    Optional<Suspicion> suspicion() {
        return read(Key.suspicion(WorldSetup.CLUSTER));
    }

    /** Returns the decider's latest refusal. */
    Optional<Refusal> refusal() {
        return read(Key.refusal(WorldSetup.CLUSTER));
    }

    /** Returns the decider's record of the state of the two sites. */
    SiteRecord site() {
        return read(Key.site(WorldSetup.CLUSTER)).orElse(SiteRecord.NONE);
    }

    private <T> Optional<T> read(Key<T> key) {
        return Optional.ofNullable(entries.get(key.path()))
                .map(e -> value(e.raw().json(), key.type()));
    }

    long revision() {
        return revision;
    }

    /** Returns the create revision of the decider's key, which identifies the current decider. */
    long token() {
        return token;
    }

    /**
     * Returns the sealed topology or, before the adoption, the one that the adoption will write.
     */
    Topology topology() {
        return topology;
    }

    boolean adopted() {
        return adopted;
    }

    /** Returns the journal of the recovery in progress. */
    Optional<Journal> open() {
        return open;
    }

    List<EpochRecord> epochs() {
        return epochs;
    }

    /** Returns the highest epoch that was ever started. */
    int highestEpoch() {
        return highestEpoch;
    }

    long hash() {
        return hash;
    }

    /** Returns the JSON to store for a value, without the durations of journal steps. */
    static String json(Object value) {
        Object timeless =
                switch (value) {
                    case Journal journal -> timeless(journal);
                    case EpochRecord record ->
                            new EpochRecord(
                                    record.epoch(),
                                    record.outcome(),
                                    record.rule(),
                                    record.journal() == null ? null : timeless(record.journal()),
                                    record.toReclone());
                    default -> value;
                };
        String known = WRITTEN.get(timeless);
        if (known == null) {
            known = Json.write(timeless);
            remember(WRITTEN, timeless, known);
        }
        return known;
    }

    private static <K, V> void remember(Map<K, V> all, K key, V value) {
        if (all.size() > REMEMBERED) {
            all.clear();
        }
        all.put(key, value);
    }

    private static Journal timeless(Journal journal) {
        return only(DECISIVE::contains, journal);
    }

    /** Returns a copy of the journal that has only the matching steps, without their times. */
    static Journal only(Predicate<String> steps, Journal journal) {
        List<Journal.Step> reported = new ArrayList<>();
        for (Journal.Step step : journal.steps()) {
            if (steps.test(step.name())) {
                reported.add(new Journal.Step(step.name(), WorldSetup.NOW, 0, step.detail()));
            }
        }
        return new Journal(
                journal.epoch(),
                journal.token(),
                journal.kind(),
                journal.phase(),
                journal.oldPrimary(),
                journal.reason(),
                journal.candidate(),
                journal.restoreCommands(),
                journal.began(),
                reported);
    }

    static <T> T value(String json, Class<T> type) {
        Object known = PARSED.get(json);
        if (!type.isInstance(known)) {
            known = Json.read(json, type);
            remember(PARSED, json, known);
        }
        return type.cast(known);
    }

    /** Describes a write for a trace. */
    static String describe(String path, @Nullable String json) {
        if (json != null && path.equals(Key.recovery(WorldSetup.CLUSTER).path())) {
            Journal journal = value(json, Journal.class);
            Journal.Candidate candidate = journal.candidate();
            RecoveryPhase phase = journal.phase();
            return "journal "
                    + journal.epoch()
                    + " "
                    + phase
                    + (journal.handingOverSite() ? " gives" : "")
                    + (journal.awaitingBaton() ? " awaits" : "")
                    + (candidate == null ? "" : " " + candidate.rule());
        }
        if (json != null && path.equals(Key.topology(WorldSetup.CLUSTER).path())) {
            Topology topology = value(json, Topology.class);
            return "TOPOLOGY " + topology.rule() + " pending " + topology.pending();
        }
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
