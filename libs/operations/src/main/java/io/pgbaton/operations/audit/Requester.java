package io.pgbaton.operations.audit;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Who requests one operation, and why.
 *
 * @param id the ID that the operation gets
 * @param authentication how the author was identified
 * @param fingerprint a hash of the HTTP request, by which a retry is recognized; null if the
 *     operation was not requested over HTTP
 */
public record Requester(
        String id,
        String author,
        String authentication,
        @Nullable String reason,
        @Nullable String fingerprint) {

    /** Returns a requester with direct access to etcd, whose name cannot be verified. */
    public static Requester selfDeclared(String author, @Nullable String reason) {
        return new Requester(UUID.randomUUID().toString(), author, "self-declared", reason, null);
    }
}
