package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.domain.site.SiteReport;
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
 * Stores the state of a two-site cluster in this site's etcd. Each change is one fenced transaction
 * (I1). Not thread-safe.
 *
 * @see JournalStore#site()
 */
public final class SiteStore {
    private final String cluster;
    private final FencedKeys keys;
    private final EpochRecords records;
    private final EpochSuccession succession;

    SiteStore(String cluster, FencedKeys keys, EpochRecords records, EpochSuccession succession) {
        this.records = records;
        this.cluster = cluster;
        this.keys = keys;
        this.succession = succession;
    }

    /**
     * Returns this site's stored state, or empty if the site has never been active or standby in a
     * two-site cluster.
     */
    public Optional<SiteRecord> record() {
        return keys.value(Key.site(cluster));
    }

    /** Updates this site's stored state. Writes nothing if the state is unchanged. */
    public void record(UnaryOperator<SiteRecord> change) {
        SiteRecord next = change.apply(record().orElse(SiteRecord.NONE));
        if (record().filter(next::equals).isEmpty()) {
            keys.put(Key.site(cluster), next, 0);
        }
    }

    /** Returns the latest request to make this site active, with its result. */
    public Optional<SiteActivationRequest> takeRequest() {
        return keys.value(Key.siteTake(cluster));
    }

    public void answer(SiteActivationRequest request) {
        keys.put(Key.siteTake(cluster), request, 0);
    }

    /** Returns the latest stored status report on both sites. */
    public Optional<SiteReport> report() {
        return keys.value(Key.siteReport(cluster));
    }

    public void report(SiteReport report) {
        keys.put(Key.siteReport(cluster), report, 0);
    }

    /** Returns the records of how nodes rejoined, oldest first. */
    public List<Rejoin> rejoins() {
        return keys.values(Key.rejoinsPrefix(cluster), Rejoin.class).stream()
                .sorted(Comparator.comparing(Rejoin::at))
                .toList();
    }

    /**
     * Makes the other site's topology the current one, so that the pools route to its primary and
     * the nodes start according to it. Abandons any open journal, and deletes this site's status
     * keys about its own primary.
     */
    public void adoptOtherSitesTopology(Topology theirs, SiteRecord record) {
        List<Change<?>> changes = new ArrayList<>();
        changes.add(keys.change(Key.topology(cluster), theirs));
        changes.add(keys.change(Key.site(cluster), record));
        keys.value(Key.recovery(cluster))
                .filter(journal -> !journal.phase().terminal())
                .ifPresent(open -> changes.add(records.abandoned(open)));
        Stream.of(
                        Key.recovery(cluster),
                        Key.consent(cluster),
                        Key.putBack(cluster),
                        Key.suspicion(cluster),
                        Key.verdict(cluster),
                        Key.refusal(cluster),
                        Key.forecast(cluster))
                .filter(keys::has)
                .forEach(key -> changes.add(keys.change(key, null)));
        keys.commit(changes.toArray(Change<?>[]::new));
    }

    /**
     * Begins an epoch, replacing any open journal.
     *
     * @param nodes the nodes of this site
     * @param base the topology on which the recovery is based, or null to keep the current one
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

    /**
     * Turns the journal that was waiting for the baton into a recovery that is based on the given
     * topology.
     */
    public Journal beginTakeover(Journal taking, Topology base) {
        keys.commit(
                keys.change(Key.recovery(cluster), taking),
                keys.change(Key.topology(cluster), base));
        return taking;
    }

    /**
     * Deletes a journal that was only waiting for the baton. Its epoch stays on record as
     * abandoned.
     */
    public void deleteBatonWait() {
        keys.value(Key.recovery(cluster))
                .filter(Journal::awaitingBaton)
                .ifPresent(open ->
                        keys.commit(
                                keys.change(Key.recovery(cluster), null), records.abandoned(open)));
    }
}
