package io.pgbaton.backup;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The dependencies between the backups in one repository. An incremental backup contains only the
 * changes since its base, which may itself be incremental.
 */
public final class BackupChains {

    private final Map<String, TakenBackup> backups = new HashMap<>();

    /**
     * Indexes the backups by label.
     *
     * @param backups all backups in the repository
     */
    public BackupChains(List<TakenBackup> backups) {
        backups.forEach(backup -> this.backups.put(backup.label(), backup));
    }

    /** Returns whether all backups that the given one depends on exist. */
    public boolean isComplete(TakenBackup backup) {
        return !chainOf(backup).isEmpty();
    }

    /** Returns whether all backups in the given one's chain exist and have no damaged pages. */
    public boolean isIntact(TakenBackup backup) {
        return isComplete(backup) && chainOf(backup).stream().allMatch(TakenBackup::sound);
    }

    /**
     * Returns the backup and all that it depends on, back to the full backup, or an empty list if
     * one of them is missing.
     */
    public List<TakenBackup> chainOf(TakenBackup backup) {
        List<TakenBackup> chain = new ArrayList<>(List.of(backup));
        for (String base = backup.base(); base != null; base = chain.getLast().base()) {
            TakenBackup next = backups.get(base);
            if (next == null || chain.contains(next)) {
                return List.of();
            }
            chain.add(next);
        }
        return chain;
    }
}
