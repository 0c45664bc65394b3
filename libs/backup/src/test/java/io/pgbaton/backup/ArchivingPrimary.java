package io.pgbaton.backup;

import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.Rows;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fake session to a primary whose archiving settings a test chooses. The primary has 1 MB WAL
 * segments, and left timeline 1 at 0/500000.
 */
public final class ArchivingPrimary extends FakeSession {

    private static final String COMMAND = "pgbaton-archive \"%p\" wal-g wal-push";

    private final String mode;
    private final boolean waits;
    private final String command;
    private final @Nullable String refused;

    private ArchivingPrimary(String mode, boolean waits, String command, @Nullable String refused) {
        this.mode = mode;
        this.waits = waits;
        this.command = command;
        this.refused = refused;
    }

    /** Returns a primary that archives successfully with WAL-G. */
    public static ArchivingPrimary good() {
        return with(COMMAND);
    }

    /** Returns a primary with the given {@code archive_command}. */
    public static ArchivingPrimary with(String command) {
        return new ArchivingPrimary("on", false, command, null);
    }

    /** Returns a primary on which WAL-G fails to archive the given file. */
    public static ArchivingPrimary refusing(String file) {
        return new ArchivingPrimary("on", false, COMMAND, file);
    }

    /**
     * Returns a primary with {@code archive_mode} off, in which case PostgreSQL does not show the
     * command.
     *
     * @param waits whether a pending restart will turn it on
     */
    public static ArchivingPrimary off(boolean waits) {
        return new ArchivingPrimary("off", waits, "(disabled)", null);
    }

    @Override
    public Rows query(String sql, Duration timeout) {
        if (sql.contains("archive_mode")) {
            return row("mode,waits,command,keeps,granted", mode, bool(waits), command, "f", "t");
        }
        if (sql.contains("pg_stat_archiver")) {
            return row(
                    "refused,command,size,sent,tablespaces",
                    refused,
                    command,
                    "1048576",
                    null,
                    null);
        }
        if (sql.startsWith("TIMELINE_HISTORY")) {
            return row("content", "1\t0/500000\tno recovery target specified\n");
        }
        if (sql.contains("data_directory")) {
            return row("data,sockets,system,standby", "/data", "/run/postgresql", "7", "f");
        }
        throw new AssertionError("not expected: " + sql);
    }

    private static String bool(boolean value) {
        return value ? "t" : "f";
    }

    private static Rows row(String columns, @Nullable String... values) {
        return new Rows(List.of(columns.split(",")), List.of(Arrays.asList(values)));
    }
}
