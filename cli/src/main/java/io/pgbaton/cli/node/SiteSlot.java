package io.pgbaton.cli.node;

import io.pgbaton.cli.Trouble;
import io.pgbaton.cluster.domain.SlotNames;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;

/**
 * The slot by which a node keeps WAL for the other site, across a rewind. {@code pg_rewind} brings
 * the source's WAL and removes all slots, and a new slot cannot begin in the past. A slot is one
 * file with its own checksum (PostgreSQL, slot.c).
 */
final class SiteSlot {
    private final Path file;
    private final byte[] state;

    private SiteSlot(Path file, byte[] state) {
        this.file = file;
        this.state = state;
    }

    /** That of a server that does not run; empty where it has none that can be read. */
    static Optional<SiteSlot> of(Path data) {
        Path file = data.resolve("pg_replslot").resolve(SlotNames.OTHER_SITE).resolve("state");
        try {
            return Optional.of(new SiteSlot(file, Files.readAllBytes(file)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Whole or not at all: a server does not start with a torn one, and removes folders that end in
     * {@code .tmp}.
     */
    void putBack() {
        Path folder = Objects.requireNonNull(file.getParent());
        Path unfinished = folder.resolveSibling(folder.getFileName() + ".tmp");
        if (Files.exists(file)) {
            return;
        }
        try {
            Files.createDirectories(unfinished);
            Files.write(
                    unfinished.resolve("state"),
                    state,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.SYNC);
            try (FileChannel listing = FileChannel.open(unfinished, StandardOpenOption.READ)) {
                listing.force(true);
            }
            Files.move(unfinished, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new Trouble(
                    "cannot write " + file + ": " + e.getMessage() + "; run this again", e);
        }
    }
}
