package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.archive.ArchiveListing;
import io.pgbaton.backup.archive.ArchivedWal;
import io.pgbaton.backup.archive.SegmentNames;
import io.pgbaton.backup.host.CopyOwner;
import io.pgbaton.backup.host.RestoreDirectories;
import io.pgbaton.backup.host.ServerPrograms;
import io.pgbaton.backup.plan.RestorePlan;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.time.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a plan in a directory:
 *
 * <ol>
 *   <li>Unpacks the backup. Tablespaces go next to the copy, never to their original location.
 *   <li>Gives the copy its own configuration.
 *   <li>Starts the copy in {@linkplain CopyServer isolation}, and replays the WAL that {@link
 *       WalSupply} provides.
 *   <li>Queries how far recovery got, and shuts the copy down.
 * </ol>
 */
record Recovery(Restore restore, BackupTool tool, Path data) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private static final String TOO_EARLY =
            "recovery ended before configured recovery target was reached";

    private static final String WITHIN_BACKUP =
            "requested recovery stop point is before consistent recovery point";

    private static final String STATE =
            "select rolname, to_char(pg_last_xact_replay_timestamp() at time zone 'UTC', 'YYYY-MM-DD\"T\"HH24:MI:SS.US\"Z\"') from pg_roles where oid = 10";

    /**
     * Makes one attempt to restore a copy.
     *
     * @param dropped partly dropped databases to make valid again
     * @param strict whether a partly dropped database aborts the attempt
     * @param searchedFrom the number of the segment from which the WAL is known to lack the target
     * @throws TargetNotFound if an earlier backup may precede the target
     */
    Restored run(RestorePlan plan, Set<String> dropped, boolean strict, long searchedFrom) {
        unpack(plan);
        ServerPrograms programs = ServerPrograms.of(data);
        ArchivedWal archived = archivedWal(plan, programs.segmentSize(data)).upTo(searchedFrom);
        requireWalOfBackup(plan.backup(), archived);
        boolean isolated = CopyServer.canIsolate();
        if (!isolated && hasTablespaces()) {
            throw new BackupException(
                    "the cluster has tablespaces, and without isolation the restored copy could write to the original ones; run the restore as root");
        }
        // Recovering on the backup's own timeline needs no history file.
        boolean hasHistory = plan.contents().archive().history(plan.timeline()).isPresent();
        new CopySettings(data)
                .configureRecovery(
                        plan.target(),
                        hasHistory ? Integer.toString(plan.timeline()) : "current",
                        archived.names().segmentSize());
        restore.progress().accept("replaying the WAL of timeline " + plan.timeline());
        setTablespacesWritable(isolated);
        Restored restored;
        try (WalSupply supply =
                        new WalSupply(
                                data,
                                tool,
                                archived,
                                plan.backup().start(),
                                plan.target().time() != null,
                                highestTimeline(plan));
                CopyServer server = CopyServer.start(data, programs, isolated)) {
            awaitEnd(server, supply, plan, archived);
            restored = describe(server, plan, programs);
            // Without a recovery target, never go back: all archived commits must be kept.
            PartlyDroppedDatabase.check(
                    server,
                    restored.superuser(),
                    dropped,
                    strict && !plan.target().latest() ? restored.newest() : null);
        }
        setTablespacesWritable(true);
        new CopySettings(data).clearRecoverySettings();
        return restored;
    }

    private void unpack(RestorePlan plan) {
        TakenBackup backup = plan.backup();
        RestoreDirectories place = new RestoreDirectories(data);
        boolean again = place.requireReplaceable();
        CopyOwner.createPrivateDirectory(data);
        restore.progress()
                .accept(
                        "unpacking the backup %s, %d MB%s"
                                .formatted(
                                        backup.label(),
                                        backup.size() >> 20,
                                        plan.intact()
                                                ? ""
                                                : "; it has damaged pages, but no intact backup is available"));
        long free = data.toFile().getUsableSpace();
        if (!again && free < backup.size()) {
            throw new InsufficientSpace(data, free, backup.size());
        }
        place.markUnpacking();
        tool.restore(backup.label(), data, place.tablespaces(), again);
        place.markUnpacked();
    }

    /**
     * Returns the plan's WAL. Lists the archive again if it had a gap, because a tool that uploads
     * segments in parallel leaves short-lived ones.
     */
    private ArchivedWal archivedWal(RestorePlan plan, long segmentSize) {
        SegmentNames names = new SegmentNames(plan.history(), segmentSize);
        ArchivedWal listed = ArchivedWal.of(plan.contents().archive(), names);
        if (listed.firstGap(plan.backup().start()).isEmpty()) {
            return listed;
        }
        var _ = restore.archiver().await(names.name(listed.last()), () -> false);
        return ArchivedWal.of(ArchiveListing.read(tool), names).upTo(listed.last());
    }

    /**
     * An earlier backup is no alternative, because recovery from it would need the same segment.
     */
    private static void requireWalOfBackup(TakenBackup backup, ArchivedWal archived) {
        Optional<String> missing = archived.missing(backup.start(), backup.end());
        if (missing.isPresent()) {
            throw new BackupException(
                    "backup %s needs WAL segment %s, which is missing from the repository; recover to a time before %s, or take a new backup: pgbaton backup now"
                            .formatted(backup.label(), missing.get(), backup.began()));
        }
    }

    /**
     * Returns the highest timeline that the cluster has used, which the copy's new one must exceed.
     */
    private int highestTimeline(RestorePlan plan) {
        return Math.max(
                plan.contents().timelines().last(),
                restore.goal().cluster().owns(plan.contents())
                        ? restore.goal().cluster().timeline()
                        : 0);
    }

    /**
     * Makes {@code pg_tblspc} writable or read-only. WAL replay may create a tablespace that is not
     * in the backup, in the cluster's own tablespace directory. A read-only {@code pg_tblspc} stops
     * replay there; this is unnecessary for an isolated copy, which cannot write to that directory.
     */
    private void setTablespacesWritable(boolean allowed) {
        Path links = data.resolve("pg_tblspc");
        try {
            Files.setPosixFilePermissions(
                    links, PosixFilePermissions.fromString(allowed ? "rwx------" : "r-x------"));
        } catch (IOException e) {
            throw new BackupException(
                    "cannot change the permissions of " + links + ": " + e.getMessage(), e);
        }
    }

    private boolean hasTablespaces() {
        try (Stream<Path> links = Files.list(data.resolve("pg_tblspc"))) {
            return links.findAny().isPresent();
        } catch (IOException e) {
            return true;
        }
    }

    /** Waits until recovery has reached its target. */
    private void awaitEnd(
            CopyServer server, WalSupply supply, RestorePlan plan, ArchivedWal archived) {
        while (!server.isReady()) {
            supply.requireNoFailure();
            if (!server.runs()) {
                throw failure(supply, plan, archived);
            }
            if (!Wait.sleep(POLL_INTERVAL)) {
                throw new BackupException("the restore was interrupted");
            }
        }
        String gap = plan.target().latest() ? supply.gapAtEndOfRecovery() : null;
        if (gap != null) {
            throw gapFailure(gap);
        }
    }

    private Restored describe(CopyServer server, RestorePlan plan, ServerPrograms programs) {
        String control = restore.spec().credentials().control().user();
        // The restored data may predate the control role.
        String[] state =
                server.tryQuery(control, "postgres", STATE)
                        .or(() -> server.tryQuery(CopyOwner.NAME, "postgres", STATE))
                        .orElseThrow(() ->
                                new BackupException(
                                        "the restored copy accepts neither role %s nor role %s; see %s"
                                                .formatted(
                                                        control,
                                                        CopyOwner.NAME,
                                                        data.resolve(CopyLog.NAME))))
                        .split("\t", -1);
        return new Restored(
                data,
                plan.backup().label(),
                plan.timeline(),
                state.length > 1 ? time(state[1]) : null,
                time(server.tryQuery(state[0], "postgres", Heartbeats.NEWEST).orElse("")),
                Duration.ZERO,
                state[0],
                programs.path("pg_ctl"),
                List.of());
    }

    private BackupException failure(WalSupply supply, RestorePlan plan, ArchivedWal archived) {
        String error = new CopyLog(data).startupError();
        boolean early = error.contains(TOO_EARLY);
        String gap = early ? supply.gapAtEndOfRecovery() : supply.gapMessage();
        if (gap != null) {
            return gapFailure(gap);
        }
        if (plan.target().foundOnlyByReplay() && (early || error.contains(WITHIN_BACKUP))) {
            return new TargetNotFound(
                    "%s is not in the archived WAL of timeline %d that follows a backup; check the target, or choose another timeline with --timeline"
                            .formatted(plan.target().describe(), plan.timeline()),
                    archived.names().number(plan.backup().end()) + 1);
        }
        if (!early) {
            return new BackupException("the restored copy failed to start: " + error);
        }
        int newest = plan.contents().timelines().last();
        return new BackupException(
                "the archived WAL ends before the recovery target%s; use --latest to recover to the end of the archive%s"
                        .formatted(
                                new CopyLog(data)
                                        .lastReplayedCommitTime()
                                        .map(last -> " (last commit: " + last + ")")
                                        .orElse(""),
                                newest > plan.timeline()
                                        ? ", or --timeline %d to follow the cluster's later history"
                                                .formatted(newest)
                                        : ""));
    }

    /**
     * Adds the latest reachable recovery target to the description of a gap. That target is just
     * before the last commit, because PostgreSQL needs to see a later commit to stop.
     */
    private BackupException gapFailure(String gap) {
        return new BackupException(
                gap
                        + new CopyLog(data)
                                .lastReplayedCommitTime()
                                .map(last ->
                                        "; to recover to the latest time before that point: pgbaton restore --time "
                                                + last.minus(1, ChronoUnit.MICROS)
                                                        .truncatedTo(ChronoUnit.MILLIS))
                                .orElse("; take a backup: pgbaton backup now"));
    }

    private static @Nullable Instant time(String text) {
        return text.isEmpty() ? null : Instant.parse(text);
    }
}
