package io.pgbaton.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Fills an empty or missing data directory with a base backup. The directory itself is never
 * renamed: the backup is taken into a subdirectory, configured as a standby there, and then moved
 * up, {@code PG_VERSION} last, so that no server can start on an incomplete copy.
 */
final class FirstCopy {

    private static final String AUTO_CONF = "postgresql.auto.conf";
    private static final String SIGNAL = "standby.signal";

    private final Path data;
    private final DataRelocation inPlace;
    private final Path staging;
    private boolean created;

    FirstCopy(Path data) {
        this.data = data;
        this.inPlace = new DataRelocation(data, true);
        this.staging = inPlace.of("first-copy");
    }

    /**
     * Takes the base backup.
     *
     * @throws PreparationException if it fails; the data directory is then as it was before
     */
    void take(Clone clone) {
        boolean taken = false;
        try {
            if (!Files.exists(data)) {
                Files.createDirectory(data);
                created = true;
            }
            DataFiles.deleteRecursively(staging);
            taken = clone.into(staging, Volumes.NONE);
        } catch (IOException e) {
            throw failure(e);
        } finally {
            if (!taken) {
                discard();
            }
        }
        if (!taken) {
            throw new PreparationException(
                    "the base backup of %s failed, and %s is unchanged; correct the error that pg_basebackup reported, and run this again with --reclone"
                            .formatted(clone.source().name(), data));
        }
    }

    /** Deletes the backup, and the data directory if this run created it. */
    void discard() {
        DataFiles.deleteRecursively(staging);
        if (created) {
            DataFiles.deleteRecursively(data);
        }
    }

    /**
     * Makes the backup a standby with these settings, and moves it into place. It keeps the
     * source's other settings and its promise (I12).
     */
    void install(List<AutoConf.Setting> settings) {
        try {
            Path file = staging.resolve(AUTO_CONF);
            AutoConf source = Files.exists(file) ? AutoConf.read(file) : AutoConf.parse("");
            AutoConf conf = source.standbyOf(source);
            settings.forEach(setting -> conf.setText(setting.name(), setting.value()));
            DataFiles.writeAndSync(file, conf.content());
            DataFiles.writeAndSync(staging.resolve(SIGNAL), new byte[0]);
            DataFiles.sync(staging);
        } catch (IOException e) {
            throw failure(e);
        }
        finish();
    }

    /**
     * Returns whether an earlier run was interrupted while it moved a complete backup into place.
     */
    boolean wasInterrupted() {
        return Files.exists(staging.resolve("PG_VERSION"))
                && !Files.exists(data.resolve("PG_VERSION"))
                && (Files.exists(staging.resolve(SIGNAL)) || Files.exists(data.resolve(SIGNAL)));
    }

    /** Moves the configured backup, or the part of it that has not been moved yet, into place. */
    void finish() {
        try {
            // PostgreSQL refuses the permissions that mkdir gives a directory.
            if (Files.getOwner(data).equals(Files.getOwner(staging))) {
                Files.setPosixFilePermissions(data, Files.getPosixFilePermissions(staging));
            }
            inPlace.moveBack(staging);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private PreparationException failure(IOException e) {
        return new PreparationException(
                "cannot write to " + data + ": " + e + "; run the command as the user that owns it",
                e);
    }
}
