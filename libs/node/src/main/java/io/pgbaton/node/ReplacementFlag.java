package io.pgbaton.node;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Rejoin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A file that tells a later run how far the replacement of a node's data has got. While it exists,
 * the data must not be rewound: an interrupted rewind leaves a mix of both nodes' data (PostgreSQL
 * manual, pg_rewind), and an interrupted deletion or base backup a part of one.
 *
 * @param work the directory whose data is replaced
 */
record ReplacementFlag(Path work) {

    private static final String CLONING = "cloning";

    boolean exists() {
        return Files.exists(file());
    }

    void markRewinding() {
        write("");
    }

    /** Records that the data is being deleted, so that a later run needs no approval for that. */
    void markCloning() {
        write(CLONING);
    }

    boolean isCloning() {
        return has(CLONING);
    }

    /** Records that the data is a complete copy of this epoch's primary. */
    void markComplete(Rejoin.How how, Epoch epoch) {
        write(how.name() + " " + epoch);
    }

    /** Returns how the data became a complete copy of this epoch's primary, if it is one. */
    Optional<Rejoin.How> completed(Epoch epoch) {
        return Stream.of(Rejoin.How.values())
                .filter(how -> has(how.name() + " " + epoch))
                .findAny();
    }

    void remove() {
        try {
            Files.deleteIfExists(file());
        } catch (IOException e) {
            throw DataFiles.failure("delete", file(), e);
        }
    }

    private boolean has(String content) {
        try {
            return exists()
                    && Files.readString(file(), StandardCharsets.ISO_8859_1).equals(content);
        } catch (IOException e) {
            throw DataFiles.failure("read", file(), e);
        }
    }

    private void write(String content) {
        try {
            DataFiles.writeAndSync(file(), content.getBytes(StandardCharsets.ISO_8859_1));
            DataFiles.sync(Objects.requireNonNull(file().toAbsolutePath().getParent()));
        } catch (IOException e) {
            throw DataFiles.failure("write", file(), e);
        }
    }

    private Path file() {
        return work.resolveSibling(work.getFileName() + "-rewinding");
    }
}
