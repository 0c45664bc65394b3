package io.pgbaton.backup;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects the backups that a restore can start from. */
public final class UsableBackups {

    private UsableBackups() {}

    /**
     * Returns the backups that were complete by the recovery target, newest first. Backups with
     * damaged pages come last, because an older intact backup reaches the same target by replaying
     * WAL. Backups whose base is missing are omitted.
     *
     * @param backups all backups in one repository
     * @param until the recovery target time, or null for the end of the archived WAL
     * @throws UnreachableTarget if there is none; the message gives the earliest possible target
     */
    public static List<TakenBackup> before(List<TakenBackup> backups, @Nullable Instant until) {
        BackupChains chains = new BackupChains(backups);
        List<TakenBackup> newestFirst =
                backups.stream()
                        .filter(chains::isComplete)
                        .sorted(Comparator.comparing(TakenBackup::ended).reversed())
                        .toList();
        if (newestFirst.isEmpty()) {
            throw new UnreachableTarget(
                    (backups.isEmpty()
                                    ? "the repository has no backup of this cluster"
                                    : "the repository no longer has a full backup of this cluster")
                            + "; take one: pgbaton backup now");
        }
        List<TakenBackup> complete =
                newestFirst.stream()
                        .filter(backup -> until == null || !backup.earliestTarget().isAfter(until))
                        .sorted(Comparator.comparing(backup -> !chains.isIntact(backup)))
                        .toList();
        if (complete.isEmpty()) {
            throw new UnreachableTarget(
                    "the oldest backup ended at "
                            + newestFirst.getLast().ended()
                            + "; the earliest possible recovery target is "
                            + newestFirst.getLast().earliestTarget()
                            + ", which is later than the requested "
                            + until);
        }
        return complete;
    }
}
