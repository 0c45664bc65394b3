package io.pgbaton.operations.migration;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Key;
import java.util.Map;

/**
 * The state of a cluster that is or was migrated from Patroni (docs/design/failover.md,
 * "Migration"). Only the decider writes it. The record outlives the migration, because the guard
 * must be maintained, and the way back needs Patroni's cluster file.
 *
 * @param target the engine that was last requested
 * @param finished whether the target manages the cluster and nothing is left to clean up
 * @param status the current step, or what the migration is waiting for
 */
public record Migration(
        ClusterSpec.Engine target,
        Phase phase,
        boolean finished,
        String status,
        String author,
        String patroniFile,
        String streamingFile,
        Origin origin) {

    /** The phases, which a migration passes one at a time in either direction. */
    public enum Phase {
        /** Patroni may promote a node. */
        PATRONI,
        /** Patroni is paused, and promotes a node only on request. */
        PAUSED,
        /** The guard is set, and neither manager can promote a node. */
        GUARDED,
        /** pgbaton may promote a node, and the guard remains set. */
        PGBATON;

        /** Returns the engine that the stored cluster file has in this phase. */
        public ClusterSpec.Engine engine() {
            return this == PGBATON ? ClusterSpec.Engine.STREAMING : ClusterSpec.Engine.PATRONI;
        }

        /** Returns whether a failed primary is replaced automatically in this phase. */
        public boolean failsOver() {
            return this == PATRONI || this == PGBATON;
        }
    }

    /**
     * Facts about the cluster from the time at which it left Patroni.
     *
     * @param system the system identifier, which the guard replaces in Patroni's key {@code
     *     initialize}
     * @param unusedEpoch the lowest epoch in which the cluster may be adopted
     * @param configFiles the configuration file that Patroni writes, by node name
     */
    public record Origin(String system, Epoch unusedEpoch, Map<String, String> configFiles) {}

    public static Key<Migration> key(String cluster) {
        return new Key<>(Key.clusterPrefix(cluster) + "migration", Migration.class);
    }

    /** Returns the command that migrates a cluster to the given engine. */
    public static String command(String cluster, ClusterSpec.Engine target) {
        return "pgbaton migrate %s -c %s"
                .formatted(
                        target == ClusterSpec.Engine.PATRONI ? "to-patroni" : "from-patroni",
                        cluster);
    }

    /** Returns whether the target has taken over the failovers; a cleanup may remain. */
    public boolean targetInControl() {
        return phase.failsOver() && phase.engine() == target;
    }

    /** Returns the cluster file that was recorded for an engine. */
    public String fileOf(ClusterSpec.Engine engine) {
        return engine == ClusterSpec.Engine.PATRONI ? patroniFile : streamingFile;
    }

    public Migration inPhase(Phase next) {
        return new Migration(
                target, next, finished, status, author, patroniFile, streamingFile, origin);
    }

    public Migration withStatus(String next) {
        return new Migration(
                target, phase, finished, next, author, patroniFile, streamingFile, origin);
    }

    public Migration withFile(ClusterSpec.Engine engine, String yaml) {
        boolean patroni = engine == ClusterSpec.Engine.PATRONI;
        return new Migration(
                target,
                phase,
                finished,
                status,
                author,
                patroni ? yaml : patroniFile,
                patroni ? streamingFile : yaml,
                origin);
    }

    /** Returns this migration, continuing from its current phase toward the given engine. */
    public Migration toward(ClusterSpec.Engine engine, String by) {
        return new Migration(engine, phase, false, "", by, patroniFile, streamingFile, origin);
    }

    public Migration asFinished() {
        return new Migration(target, phase, true, "", author, patroniFile, streamingFile, origin);
    }

    /**
     * Returns this migration with an epoch that no later adoption may use, because its marker may
     * exist.
     */
    public Migration withUsedEpoch(Epoch used) {
        return new Migration(
                target,
                phase,
                finished,
                status,
                author,
                patroniFile,
                streamingFile,
                new Origin(origin.system(), used.next(), origin.configFiles()));
    }
}
