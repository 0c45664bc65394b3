package io.pgbaton.cli.upgrade;

import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.NodeQueries;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.UpgradeClusterFile;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.requests.RunByPatroni;
import io.pgbaton.operations.requests.SiteRequests;
import io.pgbaton.operations.upgrade.UpgradeSurvey;

/**
 * The current state of a cluster that is to be upgraded to a later major version.
 *
 * @param yaml the current cluster file
 * @param primary the primary of the latest sealed epoch
 * @param survey the results of the pre-flight checks on that primary
 */
record ActiveSide(ClusterSpec spec, String yaml, String primary, UpgradeSurvey survey) {

    private static final String ALTERNATIVE = "pg_upgrade, as described in Patroni's manual";

    /**
     * Reads the cluster from etcd and runs the pre-flight checks on its primary.
     *
     * @param to the target major version
     * @throws CommandException if the primary cannot be queried, or already runs that version or a
     *     later one
     */
    static ActiveSide of(Store store, String cluster, int to) {
        DeclaredFile declared = DeclaredFile.of(store, cluster);
        ClusterSpec spec =
                declared.read()
                        .orElseThrow(() ->
                                new CommandException(
                                        "cluster " + cluster + " has no cluster file in etcd"));
        RunByPatroni.refuseIfPatroni(spec, ALTERNATIVE);
        SiteRequests.refuseIfTwoSites(spec, "a major upgrade");
        String primary =
                store.get(Key.topology(cluster))
                        .map(Versioned::value)
                        .map(Topology::primary)
                        .orElseThrow(() ->
                                new CommandException(
                                        "cluster "
                                                + cluster
                                                + " is not adopted yet; see: pgbaton status"));
        UpgradeSurvey survey = NodeQueries.runUpgradePrechecks(spec, primary);
        if (to <= survey.major()) {
            throw new CommandException(
                    "cluster %s runs PostgreSQL %s; --to must be a later major version"
                            .formatted(cluster, survey.version()));
        }
        return new ActiveSide(spec, declared.current().orElseThrow().yaml(), primary, survey);
    }

    /**
     * Returns the cluster file for the new servers, placing them on the same hosts as the old ones.
     */
    String newClusterFile(int to) {
        return new UpgradeClusterFile(survey.major(), to).file(yaml);
    }
}
