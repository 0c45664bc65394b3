package io.pgbaton.node;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Rejoin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Limits the base backups that a node takes without an operator's request. A clone that cannot
 * succeed would otherwise load the primary for ever. The count starts over in a new epoch, and once
 * the node has streamed from the primary.
 *
 * @param file holds the scope and the count, separated by a space; the pods' start script reads it
 *     too
 * @param scope identifies the epoch and the node's last successful rejoin
 */
record CloneAttempts(Path file, String scope) {

    static final int MAX_ATTEMPTS = 2;

    /**
     * @param last the record of the node's latest rejoin in this epoch
     */
    static CloneAttempts of(Path file, Epoch epoch, Optional<Rejoin> last) {
        String prefix = epoch + "/";
        String stored = read(file).split(" ", 2)[0];
        // The decider marks the record when the node streams. A later rejoin replaces the record.
        return new CloneAttempts(
                file,
                last.filter(Rejoin::told)
                        .map(rejoin -> prefix + rejoin.at().toEpochMilli())
                        .orElse(stored.startsWith(prefix) ? stored : prefix));
    }

    /** Returns the number of base backups after which the node has not streamed. */
    int count() {
        String[] stored = read(file).split(" ", 2);
        return stored.length == 2 && stored[0].equals(scope) && stored[1].matches("\\d{1,9}")
                ? Integer.parseInt(stored[1])
                : 0;
    }

    boolean allowsOneMore() {
        return count() < MAX_ATTEMPTS;
    }

    /**
     * Checks that another base backup may be taken.
     *
     * @throws PreparationException if too many have failed
     */
    void requireOneMore() {
        if (!allowsOneMore()) {
            throw new PreparationException(
                    "automatic recloning has stopped, because the last %d base backups failed or could not follow the primary; correct the cause that this node's log shows, such as a low max_slot_wal_keep_size, and then run the command with --reclone, or delete %s"
                            .formatted(MAX_ATTEMPTS, file));
        }
    }

    /** Adds to the count; a negative number takes an attempt back. */
    void add(int attempts) {
        try {
            DataFiles.writeAndSync(
                    file,
                    (scope + " " + Math.min(MAX_ATTEMPTS, count() + attempts) + "\n")
                            .getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw DataFiles.failure("write", file, e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        } catch (NoSuchFileException e) {
            return "";
        } catch (IOException e) {
            throw DataFiles.failure("read", file, e);
        }
    }
}
