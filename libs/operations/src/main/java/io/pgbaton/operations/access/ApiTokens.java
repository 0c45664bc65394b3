package io.pgbaton.operations.access;

import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates, verifies and revokes named tokens. A secret has 256 random bits, so a plain hash
 * protects it.
 */
public record ApiTokens(Store store) {

    /** The beginning of every secret, by which secret scanners can find one. */
    public static final String PREFIX = "pgbaton_";

    private static final String KEYS = Key.ROOT + "tokens/";
    private static final int SECRET_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    private static Key<ApiToken> key(String name) {
        return new Key<>(KEYS + name, ApiToken.class);
    }

    /** Stores a token, and returns its new secret; empty if the name is taken. */
    public Optional<String> add(ApiToken token, Requester requester) {
        byte[] random = new byte[SECRET_BYTES];
        RANDOM.nextBytes(random);
        String secret = PREFIX + HexFormat.of().formatHex(random);
        String summary =
                "name=%s role=%s clusters=%s%s"
                        .formatted(
                                token.name(),
                                token.role(),
                                String.join(",", token.clusters()),
                                token.expires() == null ? "" : " expires=" + token.expires());
        boolean stored =
                new AuditLog(store, AuditLog.GLOBAL)
                        .commit(
                                OperationRecord.of(
                                        OperationType.TOKEN_ADD,
                                        requester,
                                        token.created(),
                                        summary),
                                requester,
                                List.of(
                                        Change.create(
                                                key(token.name()),
                                                token.withHash(Sha256.of(secret)))));
        return stored ? Optional.of(secret) : Optional.empty();
    }

    /** Deletes a token, and returns false if there is none of that name. */
    public boolean revoke(String name, Requester requester, Instant now) {
        return store.get(key(name))
                .filter(found ->
                        new AuditLog(store, AuditLog.GLOBAL)
                                .commit(
                                        OperationRecord.of(
                                                OperationType.TOKEN_REVOKE,
                                                requester,
                                                now,
                                                "name=" + name),
                                        requester,
                                        List.of(Change.delete(key(name), found))))
                .isPresent();
    }

    /** Returns all tokens without their hashes, sorted by name. */
    public List<ApiToken> list() {
        return stored().map(token -> token.withHash(null)).toList();
    }

    /** Returns the token with this secret; empty if there is none, or it has expired. */
    public Optional<ApiToken> verify(String secret, Instant now) {
        String hash = Sha256.of(secret);
        return stored().filter(token -> hash.equals(token.sha256()) && token.isValidAt(now))
                .findFirst();
    }

    /** Skips unreadable keys, so that one of them does not lock out the other tokens. */
    private Stream<ApiToken> stored() {
        return store.list(KEYS).entries().stream()
                .flatMap(entry -> {
                    try {
                        return Stream.of(store.read(entry, ApiToken.class).value());
                    } catch (IllegalArgumentException e) {
                        return Stream.empty();
                    }
                });
    }
}
