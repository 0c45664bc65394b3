package io.pgbaton.backup.plan;

import io.pgbaton.backup.ArchivedFile;
import io.pgbaton.backup.MemoryArchive;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.archive.ArchiveListing;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A cluster whose data is a list of commits, with a repository. The n-th commit of a history fills
 * WAL segment n and has transaction ID n + 100. The simulation remembers the data that clients saw
 * at each time, which is what a restore must return.
 */
final class SimulatedCluster {

    static final String SYSTEM = "7";

    private static final long SEGMENT = 1 << 20;
    private static final Instant START = Instant.parse("2026-12-20T12:00:00Z");

    /** A commit, which its time identifies. */
    record Commit(Instant time) {}

    private final Map<Integer, List<Commit>> wal = new HashMap<>(Map.of(1, new ArrayList<>()));
    private final Map<Integer, String> histories = new HashMap<>(Map.of(1, ""));
    private final Map<Commit, Integer> writers = new HashMap<>();
    private final List<ArchivedFile> archive = new ArrayList<>();
    private final List<TakenBackup> backups = new ArrayList<>();
    private final Map<String, List<Commit>> backedUp = new HashMap<>();
    private final NavigableMap<Instant, List<Commit>> seen = new TreeMap<>();
    private Instant now = START;
    private Instant archiverResumes = START;
    private int timeline = 1;
    private int restores;

    SimulatedCluster() {
        commit();
        backUp();
    }

    int timeline() {
        return timeline;
    }

    int restores() {
        return restores;
    }

    List<Commit> data() {
        return walOf(timeline);
    }

    /** Returns the data that clients saw after each commit. */
    NavigableMap<Instant, List<Commit>> seen() {
        return seen;
    }

    private List<Commit> walOf(int of) {
        return Objects.requireNonNull(wal.get(of));
    }

    void commit() {
        now = now.plusSeconds(10);
        Commit commit = new Commit(now);
        archive(MemoryArchive.segment(timeline, data().size()));
        data().add(commit);
        writers.put(commit, timeline);
        seen.put(now, List.copyOf(data()));
    }

    private void archive(String name) {
        archive.add(
                new ArchivedFile(
                        name, name, now.isBefore(archiverResumes) ? archiverResumes : now));
    }

    void backUp() {
        now = now.isBefore(archiverResumes) ? archiverResumes : now;
        commit();
        String label = "b" + backedUp.size();
        backups.add(
                new TakenBackup(
                        label,
                        now.plusSeconds(3),
                        now.plusSeconds(4),
                        timeline,
                        end(data().size()),
                        1,
                        1,
                        true,
                        true,
                        end(data().size() - 1),
                        null));
        backedUp.put(label, List.copyOf(data()));
    }

    /**
     * Deletes the oldest backup and, as the backup tools do, the files whose names sort before the
     * next one's WAL.
     */
    void expire() {
        if (backups.size() > 1) {
            backups.removeFirst();
            TakenBackup oldest = backups.getFirst();
            String first =
                    MemoryArchive.segment(oldest.timeline(), oldest.start().bytes() / SEGMENT);
            archive.removeIf(file ->
                    file.isHistory()
                            ? ArchivedFile.timelineOf(file.name()) < oldest.timeline()
                            : file.name().compareTo(first) < 0);
        }
    }

    /** Fails over to a primary whose archiver starts after the given delay. */
    void failOver(int seconds) {
        archiverResumes =
                now.plusSeconds(seconds).isAfter(archiverResumes)
                        ? now.plusSeconds(seconds)
                        : archiverResumes;
        startTimeline(data(), "no recovery target specified");
    }

    /** Restores the cluster in place to data that clients once saw. */
    void restore(List<Commit> data) {
        // The heartbeats continue until the cluster stops, and a restore waits for the archiver.
        commit();
        now = (now.isBefore(archiverResumes) ? archiverResumes : now).plusSeconds(600);
        restores++;
        startTimeline(data, "before " + data.getLast().time().plusSeconds(10));
    }

    private void startTimeline(List<Commit> data, String reason) {
        int parent = Objects.requireNonNull(writers.get(data.getLast()));
        timeline++;
        wal.put(timeline, new ArrayList<>(data));
        histories.put(
                timeline,
                histories.get(parent)
                        + "%d\t%s\t%s%n%n".formatted(parent, end(data.size()), reason));
        now = now.plusSeconds(5);
        archive(ArchivedFile.historyName(timeline));
        commit();
    }

    /** Returns the WAL position after the given number of commits. */
    static Lsn end(int commits) {
        return new Lsn(commits * SEGMENT);
    }

    RepositoryContents repository() {
        ArchiveListing listing = new ArchiveListing();
        archive.forEach(listing::add);
        return new RepositoryContents(
                SYSTEM,
                List.copyOf(backups),
                listing,
                file ->
                        Objects.requireNonNull(
                                histories.get(ArchivedFile.timelineOf(file.name()))));
    }

    /** Returns the newest retained backup from which the given data can be reached. */
    Optional<String> newestBackupOf(List<Commit> data, Instant before) {
        return backups.reversed().stream()
                .filter(backup -> backup.ended().isBefore(before))
                .map(TakenBackup::label)
                .filter(label -> precedes(label, data))
                .findFirst();
    }

    private boolean precedes(String backup, List<Commit> data) {
        List<Commit> copied = Objects.requireNonNull(backedUp.get(backup));
        return copied.size() <= data.size() && data.subList(0, copied.size()).equals(copied);
    }

    /** Carries out a plan as PostgreSQL would, and returns the data, or empty if recovery fails. */
    Optional<List<Commit>> recover(RestorePlan plan) {
        List<Commit> commits = walOf(plan.timeline());
        RecoveryTarget target = plan.target();
        int stop = commits.size();
        Instant time = target.time();
        if (time != null) {
            stop = (int) commits.stream().filter(commit -> !commit.time().isAfter(time)).count();
        } else if (target.lsn() != null) {
            stop = (int) (target.lsn().bytes() / SEGMENT);
        } else if (target.beforeXid() != null) {
            stop = target.beforeXid().intValue() - 100;
        }
        if (!target.latest() && stop >= commits.size()) {
            return Optional.empty();
        }
        List<Commit> data = commits.subList(0, stop);
        List<TakenBackup> tried =
                target.foundOnlyByReplay() ? plan.backups() : List.of(plan.backup());
        return tried.stream().anyMatch(backup -> precedes(backup.label(), data))
                ? Optional.of(data)
                : Optional.empty();
    }
}
