package io.pgbaton.events;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Published once an entry of the audit log has its final result.
 *
 * @param cluster the cluster's name, or {@code _global} for an operation that belongs to no cluster
 * @param id the ID of the entry
 * @param operation the type of the operation, such as {@code switchover} or {@code apply}
 * @param authentication how the author was identified: {@code oidc}, {@code token} or {@code
 *     self-declared}
 * @param summary the operation's options, or what it changed
 * @param result {@code SUCCEEDED}, {@code UNCHANGED}, {@code REFUSED}, {@code FAILED}, {@code
 *     CANCELED} or {@code UNKNOWN}
 * @param detail the explanation of the result
 * @param at when the operation was requested
 */
public record OperationRecorded(
        String cluster,
        String id,
        String operation,
        String author,
        String authentication,
        @Nullable String reason,
        String summary,
        String result,
        @Nullable String detail,
        Instant at)
        implements Event {

    @Override
    public String subject() {
        return operation;
    }
}
