package io.pgbaton.cli.backup;

import io.pgbaton.cli.UsageException;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that specify a recovery target. */
public final class TargetOptions {

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description = "Recover to this target time, for example 2026-11-22T02:57:00+01:00.")
    private @Nullable Instant time;

    @Option(
            names = "--lsn",
            paramLabel = "LSN",
            description = "Recover the WAL before this position, for example 16/B374D848.")
    private @Nullable String lsn;

    @Option(
            names = "--before-xid",
            paramLabel = "XID",
            description = "Stop recovery just before the transaction with this ID commits.")
    private @Nullable Long beforeXid;

    @Option(
            names = "--restore-point",
            paramLabel = "NAME",
            description = "Recover to the point that pg_create_restore_point gave this name.")
    private @Nullable String restorePoint;

    @Option(
            names = "--timeline",
            paramLabel = "NUMBER",
            description =
                    "Recover along this timeline (default: the one that the cluster had at --time, otherwise the newest).")
    private @Nullable Integer timeline;

    /**
     * Returns the target, which is the end of the WAL archive if no option names another.
     *
     * @throws UsageException if the options are invalid
     */
    public RecoveryTarget target() {
        try {
            return new RecoveryTarget(
                    time,
                    lsn == null ? null : Lsn.parse(lsn.strip()),
                    beforeXid,
                    restorePoint,
                    timeline);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e.getMessage() + "; see: pgbaton restore --help");
        }
    }
}
