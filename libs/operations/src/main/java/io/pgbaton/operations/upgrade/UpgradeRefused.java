package io.pgbaton.operations.upgrade;

import io.pgbaton.backup.BackupException;
import java.io.Serial;

/**
 * Thrown when pg_upgrade rejects a copy, with pg_upgrade's own message. Another copy of the same
 * data would be rejected too.
 */
public final class UpgradeRefused extends BackupException {

    @Serial private static final long serialVersionUID = 1;

    UpgradeRefused(String why) {
        super(why);
    }
}
