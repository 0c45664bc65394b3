package io.pgbaton.backup;

import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.spec.ClusterSpec;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a copy of a cluster beside it, from the repository alone:
 *
 * <ol>
 *   <li>the newest backup of the sealed line that ended before the wanted moment is unpacked,
 *       tablespaces beside it and never where they were;
 *   <li>it gets settings of its own;
 *   <li>it is opened in {@linkplain CopyServer seclusion}, and replays the log of the sealed
 *       timeline, as it is {@linkplain WalSupply handed} to it;
 *   <li>it is asked how far it came, and shut down.
 * </ol>
 *
 * @param timeline the cluster's sealed one: what another has written is not of the cluster
 * @param progress told of each step
 * @param archiver asked before a file is declared missing in the repository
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

    /** From the repository as it is, without waiting for a primary. */
    public Restore(ClusterSpec spec, int timeline, Consumer<String> progress) {
        this(spec, timeline, progress, (file, arrived) -> false);
    }

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final String TOO_EARLY =
            "recovery ended before configured recovery target was reached";

    private static final String STATE =
            "select pg_is_in_recovery(), to_char(pg_last_xact_replay_timestamp() at time zone 'UTC',"
                    + " 'YYYY-MM-DD\"T\"HH24:MI:SS.US\"Z\"'), ("
                    + Heartbeats.NEWEST
                    + "), (select rolname from pg_roles where oid = 10)";

    /**
     * Makes it, from the first repository that leads there.
     *
     * @param until the last commits that it is to have are of then; null: all that there are
     * @throws BackupTrouble where it cannot be done; the folder is left for a look then
     */
    public Restored to(Path folder, @Nullable Instant until) {
        Path data = free(folder);
        List<BackupTool> repositories = repositories();
        for (BackupTool repository : repositories.subList(0, repositories.size() - 1)) {
            try {
                return from(repository, data, until);
            } catch (BackupTrouble e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                progress.accept(repository.repository() + ": " + e.getMessage());
            }
        }
        return from(repositories.getLast(), data, until);
    }

    /**
     * Where it can come from.
     *
     * @throws BackupTrouble where this host lacks anything to read them with
     */
    public List<BackupTool> repositories() {
        BackupTool tool = BackupTool.of(Objects.requireNonNull(spec.backup()));
        tool.check();
        return tool.repositories();
    }

    /**
     * The backup that a restore in place would begin with, of the first repository that has one.
     *
     * @param until null: the log's end
     * @throws Tablespaces where it has any
     * @throws NoBackup where all of them can be read, and none has one
     * @throws BackupTrouble where one cannot be read, and no other has one
     */
    public TakenBackup first(@Nullable Instant until) {
        BackupTrouble trouble = null;
        for (BackupTool repository : repositories()) {
            try {
                TakenBackup first = UsableBackups.before(repository.list(), until).getFirst();
                if (!repository.tablespaces(first).isEmpty()) {
                    throw new Tablespaces();
                }
                return first;
            } catch (Tablespaces e) {
                throw e;
            } catch (BackupTrouble e) {
                trouble = trouble == null || trouble instanceof NoBackup ? e : trouble;
            }
        }
        throw Objects.requireNonNull(trouble);
    }

    /** Makes the copy from this repository alone. */
    public Restored from(BackupTool tool, Path data, @Nullable Instant until) {
        try {
            return from(tool, data, until, Set.of(), true);
        } catch (HalfDropped within) {
            progress.accept(within.getMessage() + "; going back by one commit more");
            try {
                return from(tool, data, within.before(), within.databases(), true);
            } catch (HalfDropped before) {
                progress.accept("given up longer ago: " + String.join(", ", before.databases()));
                return from(tool, data, until, Set.of(), false);
            }
        }
    }

    /**
     * @param dropped databases that are to be there again
     * @param strict whether one that has lost files ends it
     */
    private Restored from(
            BackupTool tool,
            Path data,
            @Nullable Instant until,
            Set<String> dropped,
            boolean strict) {
        long start = System.nanoTime();
        CopyPlace place = new CopyPlace(data);
        boolean again = place.free();
        CopyOwner.folder(data);
        String useless = "";
        for (TakenBackup backup : UsableBackups.before(tool.list(), until)) {
            progress.accept(
                    "unpacking the backup %s, %d MB%s"
                            .formatted(
                                    backup.label(),
                                    backup.size() >> 20,
                                    backup.sound()
                                            ? ""
                                            : "; some of its pages are damaged, and there is none without"));
            if (!again) {
                requireRoom(data, backup.size());
            }
            place.unpack();
            tool.restore(backup.label(), data, place.tablespaces(), again);
            place.unpacked();
            ServerPrograms programs = ServerPrograms.of(data);
            ArchivedWal archived = archived(tool, backup, data, programs.segmentSize(data));
            useless = useless(backup, archived);
            if (useless.isEmpty()) {
                // That of the backup needs no history.
                String goal = backup.timeline() == timeline ? "current" : "" + timeline;
                new CopySettings(data).recover(until, goal, archived.segmentSize());
                return opened(
                        tool, backup, data, until, archived, programs, start, dropped, strict);
            }
            progress.accept(useless);
            again = true;
        }
        throw new BackupTrouble(
                "no backup can be restored: " + useless + "; take one: pgbaton backup now");
    }

    /** A tool that uploads several segments at once leaves gaps, which close within moments. */
    private ArchivedWal archived(BackupTool tool, TakenBackup backup, Path data, long segmentSize) {
        TimelineHistory line = line(tool, backup, data);
        ArchivedWal listed = ArchivedWal.of(tool.segments(), line, segmentSize);
        if (listed.firstGap(backup.start()).isEmpty()
                || !archiver.await(listed.newest(), () -> false)) {
            return listed;
        }
        return ArchivedWal.of(tool.segments(), line, segmentSize).upTo(listed.newest());
    }

    /** Why a backup does not lead to the cluster's present line; empty where it does. */
    private static String useless(TakenBackup backup, ArchivedWal archived) {
        if (!archived.line().reaches(backup.timeline(), backup.end())) {
            return backup.label() + " ends past the point where the cluster left its timeline";
        }
        return archived.missing(backup.start(), backup.end())
                .map(segment -> backup.label() + " needs " + segment + ", which is missing")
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
        boolean secluded = CopyServer.secludes();
        if (!secluded && hasTablespaces(data)) {
            throw new BackupTrouble(
                    "the cluster has tablespaces, and a copy that is opened could reach the original ones:"
                            + " run this as root");
        }
        progress.accept("replaying the log of timeline " + timeline);
        allowTablespaces(data, secluded);
        Restored restored;
        try (WalSupply supply = new WalSupply(data, tool, archived);
                CopyServer server = CopyServer.start(data, programs, secluded)) {
            String[] state = state(server, supply, until);
            // Nothing is lost of all that there is.
            HalfDropped.check(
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
        allowTablespaces(data, true);
        new CopySettings(data).recovered();
        return restored;
    }

    /**
     * The log may make a tablespace that the backup does not have, where the cluster has it: the
     * replay ends there, unless the copy cannot write to that folder anyway.
     */
    private static void allowTablespaces(Path data, boolean allowed) {
        Path links = data.resolve("pg_tblspc");
        try {
            Files.setPosixFilePermissions(
                    links, PosixFilePermissions.fromString(allowed ? "rwx------" : "r-x------"));
        } catch (IOException e) {
            throw new BackupTrouble("cannot close " + links + ": " + e.getMessage(), e);
        }
    }

    private static void requireRoom(Path data, long size) {
        long free = data.toFile().getUsableSpace();
        if (free < size) {
            throw new NoRoom(data, free, size);
        }
    }

    /**
     * Looks whether a copy may go there: nothing is there, or an older copy, which is replaced.
     *
     * @return the same folder, without links on the way
     * @throws BackupTrouble where there is anything else
     */
    public static Path free(Path folder) {
        Path data = CopyPlace.real(folder);
        new CopyPlace(data).free();
        return data;
    }

    /** Whether a restore has begun in a folder, so that another one goes on with what is there. */
    public static boolean begun(Path folder) {
        return new CopyPlace(CopyPlace.real(folder)).begun();
    }

    /**
     * Makes a copy what a node of the cluster starts with: the settings are the cluster's again,
     * and nothing of the restore is left. The repository has yet to get the history of its
     * timeline, which nobody has archived.
     */
    public static void handOver(Path data) {
        new CopySettings(data).ofTheCluster();
        try {
            CopyMark.remove(data);
            Files.deleteIfExists(data.resolve(CopyServer.LOG));
            Files.deleteIfExists(data.resolve(WalSupply.NAME));
            archiveHistory(data.resolve("pg_wal"));
        } catch (IOException e) {
            throw new BackupTrouble("cannot write to " + data + ": " + e.getMessage(), e);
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

    /** The newest timeline that a repository has any log of: only sealed ones are archived. */
    public static int newestTimeline(BackupTool tool) {
        return Stream.concat(
                        tool.segments().keySet().stream()
                                .map(
                                        segment ->
                                                Integer.parseUnsignedInt(
                                                        segment.substring(0, 8), 16)),
                        tool.list().stream().map(TakenBackup::timeline))
                .max(Comparator.naturalOrder())
                .orElseThrow(() -> new BackupTrouble("the repository has nothing of this cluster"));
    }

    /**
     * The history of the cluster's timeline. A repository that is younger than the timeline never
     * gets it, and has backups of that timeline only.
     */
    private TimelineHistory line(BackupTool tool, TakenBackup backup, Path data) {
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
                throw new BackupTrouble(
                        "%s, the history of the cluster's current timeline, is not in the repository; check why the primary does not archive: docs/backups.md#archive-behind"
                                .formatted(file));
            }
            String text = Files.readString(fetched);
            Files.delete(fetched);
            return TimelineHistory.parse(timeline, text);
        } catch (IOException e) {
            throw new BackupTrouble("cannot read " + fetched + ": " + e.getMessage(), e);
        }
    }

    private static boolean hasTablespaces(Path data) {
        try (Stream<Path> links = Files.list(data.resolve("pg_tblspc"))) {
            return links.findAny().isPresent();
        } catch (IOException e) {
            return true;
        }
    }

    /** How far it came, once it has opened. */
    private String[] state(CopyServer server, WalSupply supply, @Nullable Instant until) {
        String user = spec.credentials().control().user();
        while (true) {
            String trouble = supply.trouble();
            if (trouble != null) {
                throw new BackupTrouble(trouble);
            }
            if (!server.runs()) {
                throw ended(server, supply);
            }
            // The data may be older than the role.
            Optional<String> state =
                    server.ask(user, "postgres", STATE)
                            .or(() -> server.ask(CopyOwner.NAME, "postgres", STATE));
            if (state.isPresent() && state.get().startsWith("f")) {
                String hole = until == null ? supply.brokenOff() : null;
                if (hole != null) {
                    throw ended(server, hole);
                }
                return state.get().split("\t", -1);
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new BackupTrouble("the restore was ended: it is not to go on");
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    private static BackupTrouble ended(CopyServer server, WalSupply supply) {
        String words = server.lastWords();
        boolean early = words.contains(TOO_EARLY);
        String hole = early ? supply.brokenOff() : supply.hole();
        if (hole != null) {
            return ended(server, hole);
        }
        return new BackupTrouble(
                early
                        ? "the log in the repository ends before that moment; --latest has all there is"
                        : "the copy does not open: " + words);
    }

    private static BackupTrouble ended(CopyServer server, String hole) {
        return new BackupTrouble(
                hole
                        + server.newest()
                                .map(Restore::before)
                                .orElse("; take a backup: pgbaton backup now"));
    }

    /** PostgreSQL stops before the first commit that is later, so there must be one. */
    private static String before(Instant newest) {
        Instant last = newest.minus(1, ChronoUnit.MICROS).truncatedTo(ChronoUnit.MILLIS);
        return "; the last moment before it: pgbaton restore --time " + last;
    }

    private static @Nullable Instant time(String text) {
        return text.isEmpty() ? null : Instant.parse(text);
    }
}
