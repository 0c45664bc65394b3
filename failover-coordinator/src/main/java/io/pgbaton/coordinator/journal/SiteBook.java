package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.SiteRecord;
import io.pgbaton.cluster.domain.SiteReport;
import io.pgbaton.cluster.domain.SiteTake;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The decider's hand on what the store has of two sites; each change is one fenced transaction
 * (I1). Used by one thread.
 *
 * @see JournalBook#site()
 */
public final class SiteBook {
    private final String cluster;
    private final FencedKeys keys;
    private final EpochRecords records;
    private final EpochSuccession succession;

    SiteBook(String cluster, FencedKeys keys, EpochRecords records, EpochSuccession succession) {
        this.records = records;
        this.cluster = cluster;
        this.keys = keys;
        this.succession = succession;
    }

    /** What was found out; empty before this site has served or followed beside another. */
    public Optional<SiteRecord> record() {
        return keys.value(Key.site(cluster));
    }

    /** Changes it; nothing is written where it stays the same. */
    public void record(UnaryOperator<SiteRecord> change) {
        SiteRecord next = change.apply(record().orElse(SiteRecord.NONE));
        if (record().filter(next::equals).isEmpty()) {
            keys.put(Key.site(cluster), next, 0);
        }
    }

    /** The newest order that this site is to serve, with what became of it. */
    public Optional<SiteTake> order() {
        return keys.value(Key.siteTake(cluster));
    }

    public void answer(SiteTake order) {
        keys.put(Key.siteTake(cluster), order, 0);
    }

    /** What people were told last. */
    public Optional<SiteReport> report() {
        return keys.value(Key.siteReport(cluster));
    }

    public void report(SiteReport report) {
        keys.put(Key.siteReport(cluster), report, 0);
    }

    /** How nodes came back, the oldest first. */
    public List<Rejoin> rejoins() {
        return keys.values(Key.rejoinsPrefix(cluster), Rejoin.class).stream()
                .sorted(Comparator.comparing(Rejoin::at))
                .toList();
    }

    /**
     * Takes the other site's topology for the one in force: pools lead there, and nodes start by
     * it. Whatever this site had begun, found or was told of its own primary is over.
     */
    public void follow(Topology theirs, SiteRecord record) {
        List<Change<?>> changes = new ArrayList<>();
        changes.add(keys.change(Key.topology(cluster), theirs));
        changes.add(keys.change(Key.site(cluster), record));
        keys.value(Key.recovery(cluster))
                .filter(journal -> !journal.phase().terminal())
                .ifPresent(open -> changes.add(records.left(open)));
        Stream.of(
                        Key.recovery(cluster),
                        Key.consent(cluster),
                        Key.putBack(cluster),
                        Key.suspicion(cluster),
                        Key.verdict(cluster),
                        Key.refusal(cluster),
                        Key.outlook(cluster))
                .filter(keys::has)
                .forEach(key -> changes.add(keys.change(key, null)));
        keys.commit(changes.toArray(Change<?>[]::new));
    }

    /**
     * Owns an epoch in the place of whatever is open.
     *
     * @param nodes of this site
     * @param base the topology that its recovery goes by; null: the one in force
     */
    public Journal begin(
            Journal next,
            @Nullable Journal open,
            Collection<String> nodes,
            @Nullable Topology base) {
        return succession.replace(
                open,
                next,
                nodes,
                base == null ? List.of() : List.of(keys.change(Key.topology(cluster), base)));
    }

    /** The journal that has waited goes on as a recovery, by this topology. */
    public Journal take(Journal taking, Topology base) {
        keys.commit(
                keys.change(Key.recovery(cluster), taking),
                keys.change(Key.topology(cluster), base));
        return taking;
    }

    /** Ends a journal in which nothing was done but to wait; its epoch stays on record. */
    public void stopAwaiting() {
        keys.value(Key.recovery(cluster))
                .filter(Journal::awaits)
                .ifPresent(
                        open ->
                                keys.commit(
                                        keys.change(Key.recovery(cluster), null),
                                        records.left(open)));
    }
}
