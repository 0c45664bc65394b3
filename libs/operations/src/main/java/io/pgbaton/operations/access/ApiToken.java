package io.pgbaton.operations.access;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A named token as etcd stores it.
 *
 * @param clusters the clusters for which the role applies, or only {@link #ALL_CLUSTERS}
 * @param expires null if the token is valid until it is revoked
 * @param sha256 the hash of the secret; null in listings
 */
public record ApiToken(
        String name,
        AccessRole role,
        List<String> clusters,
        String author,
        Instant created,
        @Nullable Instant expires,
        @Nullable String sha256) {

    /** Stands for all present and future clusters. */
    public static final String ALL_CLUSTERS = "*";

    public ApiToken {
        clusters = List.copyOf(clusters);
    }

    /** Returns whether the token has not expired. */
    public boolean isValidAt(Instant now) {
        return expires == null || now.isBefore(expires);
    }

    ApiToken withHash(@Nullable String hash) {
        return new ApiToken(name, role, clusters, author, created, expires, hash);
    }
}
