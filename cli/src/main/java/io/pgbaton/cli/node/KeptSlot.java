package io.pgbaton.cli.node;

import io.pgbaton.cli.Trouble;
import io.pgbaton.cluster.domain.SlotNames;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A slot by which a node keeps WAL for the other site or a delayed standby, across a rewind. {@code
 * pg_rewind} brings the source's WAL and removes all slots, and a new slot cannot begin in the
 * past. A slot is one file with its own checksum (PostgreSQL, slot.c).
 */
final class KeptSlot {
    private final Path file;
    private final byte[] state;

    private KeptSlot(Path file, byte[] state) {
        this.file = file;
        this.state = state;
    }

    /** Those of a server that does not run, as far as they can be read. */
    static List<KeptSlot> of(Path data) {
        String glob = "{%s,%s*}".formatted(SlotNames.OTHER_SITE, SlotNames.DELAYED);
        List<KeptSlot> slots = new ArrayList<>();
        try (DirectoryStream<Path> all =
                Files.newDirectoryStream(data.resolve("pg_replslot"), glob)) {
            for (Path slot : all) {
                if (!slot.toString().endsWith(".tmp")) {
                    slots.add(
                            new KeptSlot(
                                    slot.resolve("state"),
                                    Files.readAllBytes(slot.resolve("state"))));
                }
            }
            return slots;
        } catch (IOException e) {
            return slots;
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
