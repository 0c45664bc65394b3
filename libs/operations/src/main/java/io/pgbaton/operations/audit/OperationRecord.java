package io.pgbaton.operations.audit;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.request.OperatorRequest;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An operation, as the audit log and the API show it.
 *
 * @param time when the operation was requested
 * @param type the label of an {@link OperationType}
 * @param authentication how the author was identified
 * @param summary the operation's options, or what it changed; never a secret
 * @param detail the explanation of the result
 * @param details the request and its report; omitted in lists
 * @param progress set only while the operation is pending
 */
public record OperationRecord(
        String id,
        Instant time,
        String type,
        boolean dryRun,
        String author,
        String authentication,
        @Nullable String reason,
        String summary,
        OperationResult result,
        @Nullable String detail,
        @Nullable OperationDetails details,
        @Nullable OperationProgress progress) {

    public OperationRecord {
        Objects.requireNonNull(id);
        Objects.requireNonNull(time);
        Objects.requireNonNull(result);
    }

    /** Returns the record of an operation that succeeds by being stored. */
    public static OperationRecord of(
            OperationType type, Requester requester, Instant now, String summary) {
        return new OperationRecord(
                requester.id(),
                now,
                type.label(),
                false,
                requester.author(),
                requester.authentication(),
                requester.reason(),
                summary,
                OperationResult.SUCCEEDED,
                null,
                null,
                null);
    }

    public OperationRecord asDryRun(boolean dry) {
        return new OperationRecord(
                id,
                time,
                type,
                dry,
                author,
                authentication,
                reason,
                summary,
                result,
                detail,
                details,
                progress);
    }

    public OperationRecord withResult(OperationResult next, @Nullable String explanation) {
        return new OperationRecord(
                id,
                time,
                type,
                dryRun,
                author,
                authentication,
                reason,
                summary,
                next,
                explanation,
                details,
                progress);
    }

    public OperationRecord withDetails(@Nullable OperationDetails next) {
        return new OperationRecord(
                id,
                time,
                type,
                dryRun,
                author,
                authentication,
                reason,
                summary,
                result,
                detail,
                next,
                progress);
    }

    public OperationRecord withProgress(OperationProgress next) {
        return new OperationRecord(
                id,
                time,
                type,
                dryRun,
                author,
                authentication,
                reason,
                summary,
                result,
                detail,
                details,
                next);
    }

    public boolean hasEnded() {
        return result != OperationResult.PENDING;
    }

    /** Returns whether the operation is of this type. */
    public boolean is(OperationType other) {
        return other.label().equals(type);
    }

    /**
     * Returns the operation's request in its latest state.
     *
     * @throws java.util.NoSuchElementException if the operation has no request of this type
     */
    public <T extends OperatorRequest> T request(Class<T> requestType) {
        return Optional.ofNullable(details)
                .flatMap(known -> known.request(requestType))
                .orElseThrow();
    }

    /** Returns the cluster's latest journal while the operation is pending. */
    public Optional<Journal> journal() {
        return Optional.ofNullable(progress).map(OperationProgress::recovery);
    }
}
