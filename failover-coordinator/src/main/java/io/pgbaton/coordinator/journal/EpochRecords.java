package io.pgbaton.coordinator.journal;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Provides a cluster's epoch records as last read from etcd, and builds the changes to them that
 * callers commit together with other changes. Not thread-safe.
 */
final class EpochRecords {

    private final String cluster;
    private final FencedKeys keys;
    private UnaryOperator<Epoch> after = Epoch::next;

    EpochRecords(String cluster, FencedKeys keys) {
        this.cluster = cluster;
        this.keys = keys;
    }

    /** Returns all recorded epochs, oldest first. */
    List<EpochRecord> all() {
        return keys.values(Key.epochsPrefix(cluster), EpochRecord.class).stream()
                .sorted(Comparator.comparing(EpochRecord::epoch))
                .toList();
    }

    /** Returns the next epoch, which is above every epoch that was ever begun. */
    Epoch next() {
        return after.apply(newest());
    }

    /**
     * @param own returns the first epoch above a given one that this site's deciders may begin
     */
    void setEpochAllocator(UnaryOperator<Epoch> own) {
        after = own;
    }

    /** Returns the newest epoch that was ever begun. */
    Epoch newest() {
        Epoch highest =
                all().stream()
                        .map(EpochRecord::epoch)
                        .max(Comparator.naturalOrder())
                        .orElse(Epoch.NONE);
        Epoch sealed = keys.value(Key.topology(cluster)).map(Topology::epoch).orElse(Epoch.NONE);
        return sealed.compareTo(highest) > 0 ? sealed : highest;
    }

    /**
     * Returns the change that records an open journal's epoch as abandoned, because no decider will
     * continue it.
     */
    Change<EpochRecord> abandoned(Journal open) {
        return change(open.abandonedFromAnyPhase(), EpochRecord.Outcome.ABANDONED);
    }

    /** Returns the change that updates an epoch's record from its journal. */
    Change<EpochRecord> change(Journal journal, EpochRecord.Outcome outcome) {
        return change(journal, outcome, List.of());
    }

    /**
     * Returns the change that updates an epoch's record from its journal and adds nodes to
     * re-clone. If the journal has no candidate, the recorded quorum rule is kept.
     *
     * @param toReclone the nodes that may from now on rejoin only by a re-clone (I13)
     */
    Change<EpochRecord> change(
            Journal journal, EpochRecord.Outcome outcome, Collection<String> toReclone) {
        Key<EpochRecord> key = Key.epoch(cluster, journal.epoch());
        EpochRecord known = keys.value(key).orElse(null);
        QuorumRule before = known == null ? null : known.rule();
        QuorumRule rule = journal.candidate() == null ? before : journal.candidate().rule();
        Journal ended = journal.phase().terminal() ? journal : null;
        EpochRecord record =
                new EpochRecord(
                        journal.epoch(),
                        outcome,
                        rule,
                        ended,
                        known == null ? List.of() : known.toReclone());
        return keys.change(key, record.withNodesToReclone(toReclone));
    }
}
