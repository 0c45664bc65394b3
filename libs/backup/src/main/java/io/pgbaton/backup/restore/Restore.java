package io.pgbaton.backup.restore;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.NoBackup;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.UsableBackups;
import io.pgbaton.backup.archive.ArchivedWal;
import io.pgbaton.backup.host.CopyOwner;
import io.pgbaton.backup.host.RestoreDirectories;
import io.pgbaton.backup.host.RestoreMarkerFile;
import io.pgbaton.backup.host.ServerPrograms;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.time.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Restores a separate copy of a cluster, using only the repository:
 *
 * <ol>
 *   <li>Unpacks the newest backup in the sealed timeline's history that ended before the recovery
 *       target. Tablespaces go next to the copy, never to their original location.
 *   <li>Gives the copy its own configuration.
 *   <li>Starts the copy in {@linkplain CopyServer isolation}, and replays the sealed timeline's
 *       WAL, which {@link WalSupply} provides.
 *   <li>Queries how far recovery got, and shuts the copy down.
 * </ol>
 *
 * @param timeline the cluster's sealed timeline; WAL outside its history is not part of the cluster
 * @param progress receives a message for each step
 * @param archiver consulted before a file is declared missing from the repository
 */
public record Restore(
        ClusterSpec spec, int timeline, Consumer<String> progress, Archiver archiver) {

    /** The archiver of a running primary, which may be about to deliver a file. */
    @FunctionalInterface
    public interface Archiver {
        /**
         * Waits until the primary has archived a WAL file.
         *
         * @param arrived checks whether the repository has the file
         * @return false if the archiver has stalled, or the primary is unreachable
         */
        boolean await(String file, BooleanSupplier arrived);
    }

    /**
     * Creates a restore that uses the repository's current contents, without waiting for a primary
     * to archive.
     */
    public Restore(ClusterSpec spec, int timeline, Consumer<String> progress) {
        this(spec, timeline, progress, (file, arrived) -> false);
    }

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private static final String TOO_EARLY =
            "recovery ended before configured recovery target was reached";

    private static final String STATE =
            "select pg_is_in_recovery(), to_char(pg_last_xact_replay_timestamp() at time zone 'UTC',"
                    + " 'YYYY-MM-DD\"T\"HH24:MI:SS.US\"Z\"'), ("
                    + Heartbeats.NEWEST
                    + "), (select rolname from pg_roles where oid = 10)";

    /**
     * Restores a copy from the first repository from which the recovery target can be reached.
     *
     * @param until the recovery target time, or null to recover to the end of the archived WAL
     * @throws BackupException if the restore fails; the directory is then kept for inspection
     */
    public Restored restoreTo(Path folder, @Nullable Instant until) {
        Path data = checkTargetDirectory(folder);
        List<BackupTool> repositories = repositories();
        for (BackupTool repository : repositories.subList(0, repositories.size() - 1)) {
            try {
                return restoreFrom(repository, data, until);
            } catch (BackupException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                progress.accept(repository.repository() + ": " + e.getMessage());
            }
        }
        return restoreFrom(repositories.getLast(), data, until);
    }

    /**
     * Returns the repositories to restore from.
     *
     * @throws BackupException if the backup tool or its configuration is missing on this host
     */
    public List<BackupTool> repositories() {
        BackupTool tool = BackupTool.of(Objects.requireNonNull(spec.backup()));
        tool.check();
        return tool.repositories();
    }

    /**
     * Returns the backup that an in-place restore would start from, in the first repository that
     * has a suitable one.
     *
     * @param until the recovery target time, or null for the end of the archived WAL
     * @throws TablespacesNotSupported if that backup has tablespaces
     * @throws NoBackup if all repositories are readable and none has a suitable backup
     * @throws BackupException if a repository is unreadable and no other has a suitable backup
     */
    public TakenBackup startingBackup(@Nullable Instant until) {
        BackupException trouble = null;
        for (BackupTool repository : repositories()) {
            try {
                TakenBackup first = UsableBackups.before(repository.list(), until).getFirst();
                if (!repository.tablespaces(first).isEmpty()) {
                    throw new TablespacesNotSupported();
                }
                return first;
            } catch (TablespacesNotSupported e) {
                throw e;
            } catch (BackupException e) {
                trouble = trouble == null || trouble instanceof NoBackup ? e : trouble;
            }
        }
        throw Objects.requireNonNull(trouble);
    }

    /** Restores a copy from the given repository only. */
    public Restored restoreFrom(BackupTool tool, Path data, @Nullable Instant until) {
        try {
            return restoreFrom(tool, data, until, Set.of(), true);
        } catch (PartlyDroppedDatabase within) {
            progress.accept(within.getMessage() + "; restoring again to one commit earlier");
            try {
                return restoreFrom(
                        tool, data, within.earlierTarget(), within.withMissingFiles(), true);
            } catch (PartlyDroppedDatabase before) {
                progress.accept(
                        "restoring to the original target, because these databases were already partly dropped before it: "
                                + String.join(", ", before.databases()));
                return restoreFrom(tool, data, until, Set.of(), false);
            }
        }
    }

    /**
     * Makes one attempt to restore a copy.
     *
     * @param dropped partly dropped databases to make valid again
     * @param strict whether a partly dropped database aborts the attempt
     */
    private Restored restoreFrom(
            BackupTool tool,
            Path data,
            @Nullable Instant until,
            Set<String> dropped,
            boolean strict) {
        long start = System.nanoTime();
        RestoreDirectories place = new RestoreDirectories(data);
        boolean again = place.requireReplaceable();
        CopyOwner.createPrivateDirectory(data);
        String useless = "";
        for (TakenBackup backup : UsableBackups.before(tool.list(), until)) {
            progress.accept(
                    "unpacking the backup %s, %d MB%s"
                            .formatted(
                                    backup.label(),
                                    backup.size() >> 20,
                                    backup.sound()
                                            ? ""
                                            : "; it has damaged pages, but no intact backup is available"));
            if (!again) {
                requireRoom(data, backup.size());
            }
            place.markUnpacking();
            tool.restore(backup.label(), data, place.tablespaces(), again);
            place.markUnpacked();
            ServerPrograms programs = ServerPrograms.of(data);
            ArchivedWal archived = listArchivedWal(tool, backup, data, programs.segmentSize(data));
            useless = unusableReason(backup, archived);
            if (useless.isEmpty()) {
                // Recovering on the backup's own timeline needs no history file.
                String goal = backup.timeline() == timeline ? "current" : "" + timeline;
                new CopySettings(data).configureRecovery(until, goal, archived.segmentSize());
                return opened(
                        tool, backup, data, until, archived, programs, start, dropped, strict);
            }
            progress.accept(useless);
            again = true;
        }
        throw new BackupException(
                "no backup can be restored: "
                        + useless
                        + "; take a new backup: pgbaton backup now");
    }

    /**
     * Lists the archived WAL, and lists it again after waiting for the archiver if there is a gap.
     * A tool that uploads segments in parallel leaves short-lived gaps.
     */
    private ArchivedWal listArchivedWal(
            BackupTool tool, TakenBackup backup, Path data, long segmentSize) {
        TimelineHistory line = fetchTimelineHistory(tool, backup, data);
        ArchivedWal listed = ArchivedWal.of(tool.segments(), line, segmentSize);
        if (listed.firstGap(backup.start()).isEmpty()
                || !archiver.await(listed.newest(), () -> false)) {
            return listed;
        }
        return ArchivedWal.of(tool.segments(), line, segmentSize).upTo(listed.newest());
    }

    /**
     * Returns the reason why a backup cannot be recovered to the cluster's current timeline, or an
     * empty string if it can.
     */
    private static String unusableReason(TakenBackup backup, ArchivedWal archived) {
        if (!archived.line().includesPosition(backup.timeline(), backup.end())) {
            return backup.label()
                    + " ends after the point where the cluster switched away from its timeline";
        }
        return archived.missing(backup.start(), backup.end())
                .map(
                        segment ->
                                backup.label()
                                        + " needs WAL segment "
                                        + segment
                                        + ", which is missing")
                .orElse("");
    }

    private Restored opened(
            BackupTool tool,
            TakenBackup backup,
            Path data,
            @Nullable Instant until,
            ArchivedWal archived,
            ServerPrograms programs,
            long start,
            Set<String> dropped,
            boolean strict) {
        boolean secluded = CopyServer.canIsolate();
        if (!secluded && hasTablespaces(data)) {
            throw new BackupException(
                    "the cluster has tablespaces, and without isolation the restored copy could write to the original ones;"
                            + " run the restore as root");
        }
        progress.accept("replaying the WAL of timeline " + timeline);
        setTablespacesWritable(data, secluded);
        Restored restored;
        try (WalSupply supply = new WalSupply(data, tool, archived);
                CopyServer server = CopyServer.start(data, programs, secluded)) {
            String[] state = awaitRecoveryState(server, supply, until);
            // Without a recovery target, never go back: all archived commits must be kept.
            PartlyDroppedDatabase.check(
                    server, state[3], dropped, strict && until != null ? time(state[1]) : null);
            restored =
                    new Restored(
                            data,
                            backup.label(),
                            timeline,
                            time(state[1]),
                            time(state[2]),
                            Duration.ofNanos(System.nanoTime() - start),
                            state[3],
                            programs.path("pg_ctl"));
        }
        setTablespacesWritable(data, true);
        new CopySettings(data).clearRecoverySettings();
        return restored;
    }

    /**
     * Makes {@code pg_tblspc} writable or read-only. WAL replay may create a tablespace that is not
     * in the backup, in the cluster's own tablespace directory. A read-only {@code pg_tblspc} stops
     * replay there; this is unnecessary for an isolated copy, which cannot write to that directory.
     */
    private static void setTablespacesWritable(Path data, boolean allowed) {
        Path links = data.resolve("pg_tblspc");
        try {
            Files.setPosixFilePermissions(
                    links, PosixFilePermissions.fromString(allowed ? "rwx------" : "r-x------"));
        } catch (IOException e) {
            throw new BackupException(
                    "cannot change the permissions of " + links + ": " + e.getMessage(), e);
        }
    }

    private static void requireRoom(Path data, long size) {
        long free = data.toFile().getUsableSpace();
        if (free < size) {
            throw new InsufficientSpace(data, free, size);
        }
    }

    /**
     * Checks that a directory can receive a copy: it must be absent, empty, or hold an earlier
     * copy, which will be replaced.
     *
     * @return the directory's path with symbolic links resolved
     * @throws BackupException if the directory contains anything else
     */
    public static Path checkTargetDirectory(Path folder) {
        Path data = RestoreDirectories.realPath(folder);
        new RestoreDirectories(data).requireReplaceable();
        return data;
    }

    /**
     * Returns whether a restore has already started in a directory, so that another one will reuse
     * its contents.
     */
    public static boolean hasStarted(Path folder) {
        return new RestoreDirectories(RestoreDirectories.realPath(folder)).containsCopy();
    }

    /**
     * Converts a restored copy into the data directory of a cluster node. Restores the cluster's
     * configuration and deletes the restore's own files. Also marks the new timeline's history file
     * for archiving, because the repository does not have it yet.
     */
    public static void convertToNode(Path data) {
        new CopySettings(data).restoreClusterSettings();
        try {
            RestoreMarkerFile.remove(data);
            Files.deleteIfExists(data.resolve(CopyServer.LOG));
            Files.deleteIfExists(data.resolve(WalSupply.NAME));
            archiveHistory(data.resolve("pg_wal"));
        } catch (IOException e) {
            throw new BackupException("cannot write to " + data + ": " + e.getMessage(), e);
        }
    }

    private static void archiveHistory(Path log) throws IOException {
        Optional<String> newest;
        try (Stream<Path> files = Files.list(log)) {
            newest =
                    files.map(file -> String.valueOf(file.getFileName()))
                            .filter(name -> name.endsWith(".history"))
                            .max(Comparator.naturalOrder());
        }
        if (newest.isPresent()) {
            Path status = Files.createDirectories(log.resolve("archive_status"));
            Files.write(status.resolve(newest.get() + ".ready"), new byte[0]);
        }
    }

    /**
     * Returns the newest timeline for which a repository has WAL or a backup. Only sealed timelines
     * are archived.
     */
    public static int newestTimeline(BackupTool tool) {
        return Stream.concat(
                        tool.segments().keySet().stream()
                                .map(
                                        segment ->
                                                Integer.parseUnsignedInt(
                                                        segment.substring(0, 8), 16)),
                        tool.list().stream().map(TakenBackup::timeline))
                .max(Comparator.naturalOrder())
                .orElseThrow(
                        () ->
                                new BackupException(
                                        "the repository has no backups or WAL of this cluster"));
    }

    /**
     * Fetches the history of the cluster's timeline. A repository created after the timeline began
     * never receives the history file, but then has only backups of that timeline.
     */
    private TimelineHistory fetchTimelineHistory(BackupTool tool, TakenBackup backup, Path data) {
        if (timeline == 1) {
            return new TimelineHistory(1, List.of());
        }
        Path fetched = data.resolve("history");
        String file = "%08X.history".formatted(timeline);
        BooleanSupplier arrived = () -> Files.exists(fetched) || tool.fetch(file, data, fetched);
        try {
            Files.deleteIfExists(fetched);
            if (!arrived.getAsBoolean()) {
                if (backup.timeline() == timeline) {
                    return new TimelineHistory(timeline, List.of());
                }
                progress.accept("waiting for the primary to archive " + file);
                archiver.await(file, arrived);
            }
            if (!arrived.getAsBoolean()) {
                throw new BackupException(
                        "%s, the history of the cluster's current timeline, is not in the repository; check why the primary does not archive: docs/operate/backups.md#archive-behind"
                                .formatted(file));
            }
            String text = Files.readString(fetched);
            Files.delete(fetched);
            return TimelineHistory.parse(timeline, text);
        } catch (IOException e) {
            throw new BackupException("cannot read " + fetched + ": " + e.getMessage(), e);
        }
    }

    private static boolean hasTablespaces(Path data) {
        try (Stream<Path> links = Files.list(data.resolve("pg_tblspc"))) {
            return links.findAny().isPresent();
        } catch (IOException e) {
            return true;
        }
    }

    /**
     * Waits for recovery to finish, and returns the columns of the query that shows how far it got.
     */
    private String[] awaitRecoveryState(
            CopyServer server, WalSupply supply, @Nullable Instant until) {
        String user = spec.credentials().control().user();
        while (true) {
            String trouble = supply.failure();
            if (trouble != null) {
                throw new BackupException(trouble);
            }
            if (!server.runs()) {
                throw ended(server, supply);
            }
            // The restored data may predate the control role.
            Optional<String> state =
                    server.tryQuery(user, "postgres", STATE)
                            .or(() -> server.tryQuery(CopyOwner.NAME, "postgres", STATE));
            if (state.isPresent() && state.get().startsWith("f")) {
                String hole = until == null ? supply.gapAtEndOfRecovery() : null;
                if (hole != null) {
                    throw ended(server, hole);
                }
                return state.get().split("\t", -1);
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new BackupException("the restore was interrupted");
            }
            Wait.sleep(POLL_INTERVAL);
        }
    }

    private static BackupException ended(CopyServer server, WalSupply supply) {
        String words = server.startupError();
        boolean early = words.contains(TOO_EARLY);
        String hole = early ? supply.gapAtEndOfRecovery() : supply.gapMessage();
        if (hole != null) {
            return ended(server, hole);
        }
        return new BackupException(
                early
                        ? "the archived WAL ends before the recovery target; use --latest to recover to the end of the archive"
                        : "the restored copy failed to start: " + words);
    }

    private static BackupException ended(CopyServer server, String hole) {
        return new BackupException(
                hole
                        + server.lastReplayedCommitTime()
                                .map(Restore::latestTargetHint)
                                .orElse("; take a backup: pgbaton backup now"));
    }

    /**
     * Returns a hint with the latest reachable recovery target. The target is just before the last
     * commit, because PostgreSQL needs to see a later commit to stop.
     */
    private static String latestTargetHint(Instant newest) {
        Instant last = newest.minus(1, ChronoUnit.MICROS).truncatedTo(ChronoUnit.MILLIS);
        return "; to recover to the latest time before that point: pgbaton restore --time " + last;
    }

    private static @Nullable Instant time(String text) {
        return text.isEmpty() ? null : Instant.parse(text);
    }
}
