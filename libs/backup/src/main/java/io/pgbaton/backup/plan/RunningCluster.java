package io.pgbaton.backup.plan;

import org.jspecify.annotations.Nullable;

/**
 * What is known about the cluster for which a restore is made.
 *
 * @param timeline its sealed timeline; 0 if it is unknown
 * @param system the system identifier of its database; null if it is unknown
 */
public record RunningCluster(int timeline, @Nullable String system) {

    /** No cluster is known, so the repository alone decides. */
    public static final RunningCluster NONE = new RunningCluster(0, null);

    /**
     * Returns whether the cluster's timeline is known and applies to a repository. It does not if
     * the cluster has another database, such as an empty one on new servers.
     */
    public boolean owns(RepositoryContents contents) {
        return timeline > 0
                && (system == null
                        || contents.system() == null
                        || system.equals(contents.system()));
    }
}
