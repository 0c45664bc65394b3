package io.pgbaton.operations.audit;

import io.pgbaton.cluster.store.Key;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The etcd keys of the audit log
 * (docs/design/decisions/0133-the-audit-log-is-written-with-the-request.md).
 */
public final class AuditKeys {

    /** The prefix of all entries. It is outside {@link Key#ROOT}, which gateways keep in memory. */
    public static final String ENTRIES = "/pgbaton/audit/v1/";

    /** The prefix of the keys that name the entries that have not been published yet. */
    public static final String QUEUE = Key.ROOT + "audit-queue/";

    private AuditKeys() {}

    /**
     * The value of an entry.
     *
     * @param requestId the ID of the request that provides the result; null if there is none
     * @param fingerprint see {@link Requester#fingerprint}
     */
    record Stored(
            OperationRecord operation, @Nullable String requestId, @Nullable String fingerprint) {
        Stored {
            Objects.requireNonNull(operation);
        }
    }

    /** The value of a key in the queue. */
    public record Queued(String cluster, String id) {}

    static Key<Stored> entry(String cluster, String id) {
        return new Key<>(ENTRIES + cluster + "/" + id, Stored.class);
    }

    static Key<Queued> queued(String cluster, String id) {
        return new Key<>(QUEUE + cluster + "/" + id, Queued.class);
    }
}
