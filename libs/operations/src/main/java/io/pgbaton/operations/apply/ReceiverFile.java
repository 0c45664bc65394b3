package io.pgbaton.operations.apply;

import io.pgbaton.cluster.spec.NormalizedFile;
import io.pgbaton.cluster.spec.ReceiverSpec;
import io.pgbaton.cluster.spec.ReceiverSpecReader;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationResult;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.receivers.ReceiverKeys;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A file that declares an alert receiver, to which the gateway sends notifications. */
public final class ReceiverFile {

    private final String yaml;
    private final ReceiverSpec spec;
    private final Key<StoredSpec> key;

    /** The effect that storing the file has, or would have, on the receiver. */
    public enum Outcome {
        UNCHANGED,
        STORED,
        CHANGED
    }

    private ReceiverFile(String yaml, ReceiverSpec spec) {
        this.yaml = yaml;
        this.spec = spec;
        this.key = ReceiverKeys.declared(spec.name());
    }

    /**
     * Parses and validates a receiver file.
     *
     * @param source the file's name in error messages
     * @throws io.pgbaton.cluster.spec.InvalidSpec with all errors in the file
     */
    public static ReceiverFile read(String yaml, String source) {
        NormalizedFile<ReceiverSpec> plain =
                NormalizedFile.read(yaml, text -> ReceiverSpecReader.read(text, source));
        return new ReceiverFile(plain.yaml(), plain.spec());
    }

    /** Returns the receiver that the file declares. */
    public ReceiverSpec spec() {
        return spec;
    }

    /** Returns the effect that storing the file would have, without writing anything. */
    public Outcome preview(Store store) {
        return outcome(store.get(key));
    }

    /**
     * Stores the receiver file in etcd.
     *
     * @return the outcome, or empty if the receiver was changed concurrently
     */
    public Optional<Outcome> store(Store store, Requester requester, Instant now) {
        Optional<Versioned<StoredSpec>> before = store.get(key);
        Outcome outcome = outcome(before);
        boolean same = outcome == Outcome.UNCHANGED;
        OperationRecord operation =
                OperationRecord.of(OperationType.APPLY, requester, now, "receiver=" + spec.name())
                        .withResult(
                                same ? OperationResult.UNCHANGED : OperationResult.SUCCEEDED, null);
        List<Change<StoredSpec>> changes =
                same
                        ? List.of()
                        : List.of(
                                Change.put(
                                        key,
                                        before,
                                        new StoredSpec(yaml, requester.author(), now)));
        return new AuditLog(store, AuditLog.GLOBAL).commit(operation, requester, changes)
                ? Optional.of(outcome)
                : Optional.empty();
    }

    private Outcome outcome(Optional<Versioned<StoredSpec>> before) {
        if (before.isEmpty()) {
            return Outcome.STORED;
        }
        return before.get().value().yaml().equals(yaml) ? Outcome.UNCHANGED : Outcome.CHANGED;
    }
}
