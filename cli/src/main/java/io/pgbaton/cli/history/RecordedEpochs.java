package io.pgbaton.cli.history;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the history of a cluster from etcd. */
public final class RecordedEpochs {

    private RecordedEpochs() {}

    /**
     * Returns the recorded epochs in ascending order, each with the latest version of its journal.
     */
    public static List<EpochRecord> read(Store store, String cluster) {
        TreeMap<Long, EpochRecord> epochs = new TreeMap<>();
        for (Store.RawEntry entry : store.list(Key.epochsPrefix(cluster)).entries()) {
            EpochRecord record = store.read(entry, EpochRecord.class).value();
            epochs.put(record.epoch().number(), record);
        }
        store.get(Key.recovery(cluster))
                .ifPresent(current -> {
                    Journal journal = current.value();
                    epochs.compute(
                            journal.epoch().number(),
                            (number, record) -> withJournal(record, journal));
                });
        return List.copyOf(epochs.values());
    }

    private static EpochRecord withJournal(@Nullable EpochRecord record, Journal journal) {
        Journal.Candidate candidate = journal.candidate();
        if (record == null) {
            return new EpochRecord(
                    journal.epoch(),
                    EpochRecord.Outcome.BEGUN,
                    candidate == null ? null : candidate.rule(),
                    journal,
                    List.of());
        }
        Journal recorded = record.journal();
        boolean newer = recorded == null || recorded.steps().size() < journal.steps().size();
        return newer
                ? new EpochRecord(
                        record.epoch(),
                        record.outcome(),
                        record.rule(),
                        journal,
                        record.toReclone())
                : record;
    }
}
