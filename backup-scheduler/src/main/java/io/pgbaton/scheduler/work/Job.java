package io.pgbaton.scheduler.work;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.function.Consumer;

/** Executes one kind of run (backup or drill) and reports its result. */
interface Job {

    /**
     * Executes the run. Interrupting the thread aborts it.
     *
     * @param run the run's record at its start
     * @param progress receives a description of the current step, for display to a waiting user
     * @return the record of the completed run
     * @throws io.pgbaton.backup.BackupException if the run fails
     */
    BackupRun run(ClusterSpec spec, Topology topology, BackupRun run, Consumer<String> progress);

    /** Reports that the run has failed and will not be retried. */
    void reportFailure(BackupRun run, String why);
}
