package io.pgbaton.scheduler.work;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.backup.StandbyBackupException;
import io.pgbaton.backup.StandbyServer;
import io.pgbaton.backup.TakenBackup;
import io.pgbaton.backup.tool.BackupTool;
import io.pgbaton.cluster.domain.Lsn;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory backup tool and repository that copies no files. Every backup starts and ends in WAL
 * segment 8.
 */
final class MemoryRepository implements BackupTool {

    private static final String SEGMENT = "000000020000000000000008";

    private final List<TakenBackup> backups = new ArrayList<>();
    private boolean standbysAway;
    private @Nullable String refusal;

    /** Makes all later backups from a standby fail, as if it were unreachable. */
    void loseStandbys() {
        standbysAway = true;
    }

    /** Makes all later attempts to list the backups fail with this message. */
    void refuse(String why) {
        refusal = why;
    }

    /** Adds a backup to the repository, with or without damaged pages. */
    void add(String label, boolean sound, @Nullable String base) {
        backups.add(
                new TakenBackup(
                        label,
                        ArchivingCluster.NOON,
                        ArchivingCluster.NOON.plusSeconds(backups.size()),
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

    @Override
    public SortedMap<String, String> segments() {
        return new TreeMap<>(Map.of(SEGMENT, SEGMENT));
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
    public boolean verifySegment(String file) {
        return true;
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
