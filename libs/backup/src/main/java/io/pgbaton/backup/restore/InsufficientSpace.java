package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import java.nio.file.Path;

/** Thrown when a disk has too little free space for a restored copy. */
public final class InsufficientSpace extends BackupException {
    private static final long serialVersionUID = 1L;

    private static final int MEGABYTE = 20;

    InsufficientSpace(Path data, long free, long size) {
        super(
                "%s has %d MB free, but the restored copy needs %d MB; choose a directory with more free space"
                        .formatted(data, free >> MEGABYTE, size >> MEGABYTE));
    }
}
