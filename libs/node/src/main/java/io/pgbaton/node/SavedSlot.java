package io.pgbaton.node;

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
 * A saved replication slot that is restored after a rewind. A node uses such slots to retain WAL
 * for the other site or a delayed standby. {@code pg_rewind} copies the source's WAL but removes
 * all slots, and a new slot cannot start in the past. A slot is a single file with its own checksum
 * (PostgreSQL, slot.c).
 */
final class SavedSlot {
    private final Path file;
    private final byte[] state;

    private SavedSlot(Path file, byte[] state) {
        this.file = file;
        this.state = state;
    }

    /**
     * Reads these slots from a stopped server's data directory. On an I/O error, returns those read
     * so far.
     */
    static List<SavedSlot> of(Path data) {
        String glob = "{%s,%s*}".formatted(SlotNames.OTHER_SITE, SlotNames.DELAYED);
        List<SavedSlot> slots = new ArrayList<>();
        try (DirectoryStream<Path> all =
                Files.newDirectoryStream(data.resolve("pg_replslot"), glob)) {
            for (Path slot : all) {
                if (!slot.toString().endsWith(".tmp")) {
                    slots.add(
                            new SavedSlot(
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
     * Leaves only these slots in a data directory. If pg_rewind finds nothing to rewind, it keeps
     * all slots, and they would retain WAL for ever.
     */
    static void replaceAll(Path data, List<SavedSlot> saved) {
        DataFiles.list(data.resolve("pg_replslot")).forEach(DataFiles::deleteRecursively);
        saved.forEach(SavedSlot::restore);
    }

    /**
     * Restores the slot atomically, by way of a directory that ends in {@code .tmp}. A server does
     * not start with a partly written slot, but removes such directories.
     */
    private void restore() {
        Path directory = Objects.requireNonNull(file.getParent());
        Path unfinished = directory.resolveSibling(directory.getFileName() + ".tmp");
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
            Files.move(unfinished, directory, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new PreparationException(
                    "cannot write " + file + ": " + e.getMessage() + "; run this again", e);
        }
    }
}
