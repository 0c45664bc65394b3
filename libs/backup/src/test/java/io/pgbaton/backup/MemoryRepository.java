package io.pgbaton.backup;

import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.Lsn;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory backup tool and repository that copies no files. Every backup starts and ends in WAL
 * segment 8.
 */
public final class MemoryRepository implements BackupTool {

    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");
    private static final String SEGMENT = "000000020000000000000008";

    private final List<TakenBackup> backups = new ArrayList<>();
    private final List<ArchivedFile> archive =
            new ArrayList<>(List.of(new ArchivedFile(SEGMENT, SEGMENT, NOON)));
    private final List<String> verified = new ArrayList<>();
    private final Set<String> damaged = new HashSet<>();
    private boolean standbysAway;
    private @Nullable String refusal;

    /** Makes all later backups from a standby fail, as if it were unreachable. */
    public void loseStandbys() {
        standbysAway = true;
    }

    /**
     * Makes all later attempts to list the backups fail with this message, or succeed if it is
     * null.
     */
    public void refuse(@Nullable String why) {
        refusal = why;
    }

    /** Adds a backup to the repository, with or without damaged pages. */
    public void add(String label, boolean sound, @Nullable String base) {
        backups.add(
                new TakenBackup(
                        label,
                        NOON,
                        NOON.plusSeconds(backups.size()),
                        2,
                        Lsn.parse("0/800200"),
                        1,
                        1,
                        sound,
                        base == null,
                        Lsn.parse("0/800028"),
                        base));
    }

    @Override
    public void takeBackup(
            PrimaryServer primary, @Nullable StandbyServer standby, boolean incremental) {
        if (standby != null && standbysAway) {
            throw new StandbyBackupException(standby.node(), "no route");
        }
        add("b" + backups.size(), true, incremental ? backups.getLast().label() : null);
    }

    @Override
    public void removeBefore(TakenBackup oldest) {
        backups.subList(0, backups.indexOf(oldest)).clear();
    }

    @Override
    public List<TakenBackup> list() {
        if (refusal != null) {
            throw new BackupException(refusal);
        }
        return List.copyOf(backups);
    }

    /** Adds a WAL segment to the archive. */
    public void archive(String segment, Instant at) {
        archive.add(new ArchivedFile(segment, segment, at));
    }

    /** Makes a WAL segment fail its verification. */
    public void damage(String segment) {
        damaged.add(segment);
    }

    /** Returns the WAL segments that have been read, in order. */
    public List<String> verified() {
        return List.copyOf(verified);
    }

    @Override
    public Optional<String> systemIdentifier() {
        return Optional.of("7");
    }

    @Override
    public void listArchive(Consumer<ArchivedFile> each) {
        archive.forEach(each);
    }

    @Override
    public String readHistory(ArchivedFile file) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<String> damagedFiles(TakenBackup backup) {
        return List.of();
    }

    @Override
    public Set<String> tablespaces(TakenBackup backup) {
        return Set.of();
    }

    @Override
    public String program() {
        return "none";
    }

    @Override
    public void check() {}

    @Override
    public void prepare(PrimaryServer primary) {}

    @Override
    public boolean verifySegment(ArchivedFile file) {
        verified.add(file.name());
        return !damaged.contains(file.name());
    }

    @Override
    public void restore(String label, Path data, Path tablespaces, boolean again) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean fetch(String file, Path data, Path to) {
        return false;
    }
}
