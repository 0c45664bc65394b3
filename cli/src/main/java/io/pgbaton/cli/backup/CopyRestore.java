package io.pgbaton.cli.backup;

import io.pgbaton.backup.plan.RunningCluster;
import io.pgbaton.backup.restore.Restore;
import io.pgbaton.backup.restore.RestoreGoal;
import io.pgbaton.backup.restore.Restored;
import io.pgbaton.backup.tool.DeclaredBackup;
import io.pgbaton.cli.NodeQueries;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Times;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** {@code pgbaton restore --to}: restores a copy into a directory on this host. */
record CopyRestore(Pgbaton root, Path folder, RecoveryTarget target) {

    /**
     * Restores a copy of a cluster that is declared in etcd, including its primary's latest WAL.
     */
    int run(Store store, String cluster) {
        DeclaredBackup declared = DeclaredBackup.of(store, cluster);
        Restore.checkTargetDirectory(folder);
        Instant time = target.time();
        Optional<DeclaredBackup> previous =
                DeclaredBackup.beforeLastUpgrade(store, cluster)
                        .filter(_ -> time != null && !declared.canRecoverTo(time));
        if (previous.isPresent()) {
            print(
                    "using the backups from before the major upgrade, which cover the recovery target");
            return run(previous.get().spec());
        }
        return run(
                declared.spec(),
                store.get(Key.topology(cluster))
                        .map(Versioned::value)
                        .map(topology -> withLatestWal(declared.spec(), topology))
                        .orElse(RunningCluster.NONE));
    }

    /** Restores a copy from the repository alone. */
    int run(ClusterSpec spec) {
        return run(spec, RunningCluster.NONE);
    }

    private RunningCluster withLatestWal(ClusterSpec spec, Topology topology) {
        RunningCluster cluster = NodeQueries.identify(spec, topology);
        print("waiting for " + topology.primary() + " to archive its latest WAL");
        if (!NodeQueries.archiveLatestWal(spec, topology.primary())) {
            root.err()
                    .println(
                            "pgbaton: "
                                    + topology.primary()
                                    + " did not archive its latest WAL; the copy contains only the WAL that was archived earlier");
        }
        return cluster;
    }

    private int run(ClusterSpec spec, RunningCluster cluster) {
        Restored copy =
                new Restore(spec, RestoreGoal.copy(target, cluster), this::print).restoreTo(folder);
        if (root.json()) {
            root.printJson(copy);
        } else {
            root.out().println(summary(spec.name(), copy));
        }
        return 0;
    }

    private void print(String activity) {
        if (!root.json()) {
            root.out().println("  " + activity);
            root.out().flush();
        }
    }

    private static String summary(String cluster, Restored copy) {
        Instant newest = copy.newest();
        return """
        a copy of %s was restored to %s in %s
        backup: %s, timeline: %d%s
        last transaction: %s
        to start the copy and connect to it:
          %s
          psql -h %s -U %s postgres\
        """
                .formatted(
                        cluster,
                        copy.data(),
                        RunOutput.seconds(copy.took()),
                        copy.backup(),
                        copy.timeline(),
                        copy.deviations().isEmpty()
                                ? ""
                                : " (" + String.join("; ", copy.deviations()) + ")",
                        newest == null ? "in backup " + copy.backup() : Times.millis(newest),
                        copy.startCommand(),
                        copy.data(),
                        copy.superuser());
    }
}
