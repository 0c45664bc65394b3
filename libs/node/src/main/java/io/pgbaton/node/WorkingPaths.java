package io.pgbaton.node;

import io.pgbaton.cluster.domain.Epoch;
import java.nio.file.Path;

/**
 * The paths of pgbaton's working files and directories for one data directory. No method creates or
 * deletes anything. An interrupted run is resumed from these paths, possibly by another version of
 * pgbaton, so their names must not change.
 *
 * @param relocation determines whether the paths are next to the data directory or inside it
 */
record WorkingPaths(DataRelocation relocation) {

    /** Returns the path to which the data directory is moved while it is modified. */
    Path work() {
        return relocation.of("work");
    }

    /** Returns the path at which the node's own files and settings are saved in the meantime. */
    Path ownFiles() {
        return relocation.of("kept");
    }

    /** Returns the path at which a new copy is created while the existing data stays untouched. */
    Path staging() {
        return relocation.of("copy");
    }

    /** Returns the path at which the old data is kept after a copy has replaced it. */
    Path previousData() {
        return relocation.of("before");
    }

    /** Returns the path for the output of {@code pg_upgrade}. */
    Path upgradeOutput() {
        return relocation.of("made");
    }

    /** Returns the path for a copy of the data that the node had before it followed this epoch. */
    Path divergedCopy(Epoch epoch) {
        return relocation.of("kept-" + epoch);
    }

    /** Returns the path of the file that counts failed clones. */
    Path cloneAttempts() {
        return relocation.of("clones");
    }

    /** Returns the path of the lock file. */
    Path lockFile() {
        return relocation.of("lock");
    }
}
