package io.pgbaton.node;

import io.pgbaton.cluster.domain.Fork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Detects and undoes the interrupted promotion of a standby that was killed. Started unchanged, the
 * node would accept writes on its old timeline [T10]. Recreating {@code standby.signal} makes it a
 * standby again.
 *
 * <p>PostgreSQL removes {@code standby.signal}, writes the new timeline's history file, and then
 * writes the end-of-recovery record and notes its timeline in the control file. Only then can other
 * servers read that timeline (xlog.c, StartupXLOG and CreateEndOfRecoveryRecord). Until the control
 * file is updated the promotion has had no effect; after that, the next start completes it.
 */
final class InterruptedPromotion {

    private static final String RECOVERING = "in archive recovery";

    private final DataDirectory directory;
    private final Fork fork;

    /**
     * @param fork the node's WAL position when it was chosen as candidate; it has not replicated
     *     since
     */
    InterruptedPromotion(DataDirectory directory, Fork fork) {
        this.directory = directory;
        this.fork = fork;
    }

    /** Returns whether a promotion had started but had not yet taken effect. */
    boolean isDetected(PostgresTools tools) {
        if (directory.isStandby() || !Files.exists(directory.data().resolve("PG_VERSION"))) {
            return false;
        }
        ControlFile control = tools.readControlFile(directory.data());
        return control.state().equals(RECOVERING) && control.timeline() <= fork.timeline();
    }

    /** Makes the node a standby again. */
    void undo() {
        try {
            // The interrupted promotion wrote these history files. A standby that finds one would
            // try to follow a timeline that no node has.
            for (Path history : histories()) {
                Files.delete(history);
            }
            directory.createStandbySignal();
        } catch (IOException e) {
            throw new PreparationException(
                    "cannot make "
                            + directory.data()
                            + " a standby again: "
                            + e
                            + "; run the command as the user that owns it",
                    e);
        }
    }

    private List<Path> histories() throws IOException {
        try (Stream<Path> files = Files.list(directory.data().resolve("pg_wal"))) {
            return files.filter(file ->
                            String.valueOf(file.getFileName()).matches("[0-9A-F]{8}\\.history"))
                    .filter(file -> timeline(file) > fork.timeline())
                    .toList();
        }
    }

    private static int timeline(Path history) {
        return Integer.parseUnsignedInt(String.valueOf(history.getFileName()).substring(0, 8), 16);
    }
}
