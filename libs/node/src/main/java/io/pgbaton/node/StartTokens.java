package io.pgbaton.node;

import io.pgbaton.cluster.domain.StartToken;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Writes a new {@link StartToken} to a data directory and to etcd, just before its server starts.
 * The decider then recognizes that server even at a new address (docs/design/failover.md, I16).
 */
final class StartTokens {

    private StartTokens() {}

    /**
     * Issues a token. A failure is only reported, because a server that starts at its previous
     * address needs none.
     */
    static void issue(
            Store store,
            Supplier<String> clusterName,
            String node,
            Path data,
            Instant now,
            Consumer<String> report) {
        StartToken token = new StartToken(UUID.randomUUID().toString(), now);
        try {
            String cluster = clusterName.get();
            Key<StartToken> key = Key.startToken(cluster, node);
            if (store.get(Key.topology(cluster)).isPresent()) {
                write(data.resolve("postgresql.auto.conf"), token.token());
                ConfirmedWrite.put(store, key, store.get(key), token);
            }
        } catch (IOException | StoreUnavailable e) {
            report.accept(
                    "could not record its start token (%s); at a new address it may need pgbaton apply --trust"
                            .formatted(e.getMessage()));
        }
    }

    /**
     * Writes the token to {@code postgresql.auto.conf}. Replaces the file by a rename, and keeps
     * all its other lines byte for byte.
     */
    private static void write(Path place, String token) throws IOException {
        Path file = Files.exists(place) ? place.toRealPath() : place;
        String others =
                Files.exists(file)
                        ? Files.readString(file, StandardCharsets.ISO_8859_1)
                                .replaceAll(
                                        "(?m)^" + Pattern.quote(StartToken.SETTING) + " .*\\R?", "")
                        : "";
        String separator = others.isEmpty() || others.endsWith("\n") ? "" : "\n";
        // PostgreSQL ignores this name, and leaves it out of base backups.
        Path next = file.resolveSibling("postgresql.auto.conf.tmp");
        try {
            Files.writeString(
                    next,
                    "%s%s%s = '%s'\n".formatted(others, separator, StartToken.SETTING, token),
                    StandardCharsets.ISO_8859_1);
            Files.setPosixFilePermissions(
                    next,
                    Files.exists(file)
                            ? Files.getPosixFilePermissions(file)
                            : PosixFilePermissions.fromString("rw-------"));
            try (FileChannel channel = FileChannel.open(next, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
    }
}
