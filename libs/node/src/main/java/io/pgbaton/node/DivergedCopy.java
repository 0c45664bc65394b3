package io.pgbaton.node;

import io.pgbaton.cluster.domain.Epoch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.function.Consumer;

/** Saves a data directory whose acknowledged commits a rewind or reclone would discard. */
record DivergedCopy(
        String node, DataDirectory directory, PostgresTools tools, Consumer<String> report) {

    /**
     * Saves a copy of the moved-aside data directory. A copy from an earlier run is kept.
     *
     * @param epoch the epoch whose primary lacks the commits
     * @param needed whether to create the copy if there is none yet
     * @return the path of the copy, if there is one
     * @throws PreparationException if the copy cannot be created
     */
    Optional<Path> save(Epoch epoch, boolean needed) {
        Path kept = directory.paths().divergedCopy(epoch);
        if (Files.exists(kept)) {
            return Optional.of(kept);
        }
        if (!needed) {
            return Optional.empty();
        }
        report.accept(
                "has commits that the new primary may lack; saving a copy of its data directory in "
                        + kept);
        Path copy = directory.replacement().clearStagingDirectory();
        try {
            if (tools.copy(directory.paths().work(), copy)) {
                Files.move(copy, kept, StandardCopyOption.ATOMIC_MOVE);
                return Optional.of(kept);
            }
        } catch (IOException e) {
            report.accept("cannot rename " + copy + ": " + e.getMessage());
        }
        DataFiles.deleteRecursively(copy);
        throw new PreparationException(
                "%s may have commits that no other node has, and saving a copy in %s failed; free up disk space, or save %s elsewhere and run again with --discard"
                        .formatted(node, kept, directory.paths().work()));
    }
}
