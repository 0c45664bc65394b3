package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import java.time.Instant;

/** The etcd keys for backups and restore drills. Each key belongs to one cluster. */
public final class BackupKeys {

    private BackupKeys() {}

    /** The latest due time of a schedule that has been handled. */
    public record Served(Instant due) {}

    /** Returns the prefix of all backup keys of one cluster. */
    public static String prefix(String cluster) {
        return Key.ROOT + "backups/" + cluster + "/";
    }

    /** Returns the leased key that names the cluster's active backup-scheduler. */
    public static Key<Member> scheduler(String cluster) {
        return new Key<>(prefix(cluster) + "scheduler", Member.class);
    }

    /** Returns the key of the latest backup or restore drill. */
    public static Key<BackupRun> run(String cluster, RunKind kind) {
        return new Key<>(prefix(cluster) + kind.label(), BackupRun.class);
    }

    /**
     * Returns the key of the latest successful backup or restore drill, which later failures do not
     * overwrite.
     */
    public static Key<BackupRun> succeeded(String cluster, RunKind kind) {
        return new Key<>(prefix(cluster) + kind.label() + "-succeeded", BackupRun.class);
    }

    /**
     * Returns the key of the latest due time that was handled, or skipped in favor of a later one.
     */
    public static Key<Served> lastHandledDueTime(String cluster, RunKind kind) {
        return new Key<>(prefix(cluster) + kind.label() + "-served", Served.class);
    }
}
