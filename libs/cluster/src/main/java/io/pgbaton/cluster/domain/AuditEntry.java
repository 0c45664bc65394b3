package io.pgbaton.cluster.domain;

import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One operation in a cluster's audit log.
 *
 * @param id the id of the request, if the operation has one
 * @param authentication how the author was identified
 * @param summary the operation's options, or what it changed; never a secret
 * @param detail the explanation of the result
 */
public record AuditEntry(
        String id,
        Instant time,
        String operation,
        String author,
        String authentication,
        @Nullable String reason,
        String summary,
        Result result,
        @Nullable String detail) {
    /** The result of an operation. */
    public enum Result {
        PENDING,
        SUCCEEDED,
        REFUSED,
        FAILED,
        CANCELED,
        /** The request was replaced or deleted before its result was recorded. */
        UNKNOWN
    }

    public AuditEntry {
        Objects.requireNonNull(id);
        Objects.requireNonNull(time);
        Objects.requireNonNull(operation);
        Objects.requireNonNull(author);
        Objects.requireNonNull(summary);
        Objects.requireNonNull(result);
    }

    /** Returns a pending entry whose author is the name that the caller has stated. */
    public static AuditEntry pending(
            String id,
            Instant time,
            String operation,
            String author,
            @Nullable String reason,
            String summary) {
        return new AuditEntry(
                id,
                time,
                operation,
                author,
                "self-declared",
                reason,
                summary,
                Result.PENDING,
                null);
    }

    /** Returns an entry with a new id for an operation that has already succeeded. */
    public static AuditEntry succeeded(
            Instant time,
            String operation,
            String author,
            @Nullable String reason,
            String summary) {
        return pending(UUID.randomUUID().toString(), time, operation, author, reason, summary)
                .withResult(Result.SUCCEEDED, null);
    }

    public AuditEntry withResult(Result next, @Nullable String explanation) {
        return new AuditEntry(
                id, time, operation, author, authentication, reason, summary, next, explanation);
    }
}
