package io.pgbaton.cli;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.PrimaryServer;
import io.pgbaton.backup.archive.ArchivingRequirements;
import io.pgbaton.backup.plan.RunningCluster;
import io.pgbaton.backup.restore.ArchiverWait;
import io.pgbaton.backup.restore.LastSegment;
import io.pgbaton.backup.restore.Restore;
import io.pgbaton.backup.restore.TablespacesNotSupported;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.operations.adoption.AdoptionPlan;
import io.pgbaton.operations.apply.NodeSurvey;
import io.pgbaton.operations.upgrade.InactiveSideStatus;
import io.pgbaton.operations.upgrade.UpgradeSurvey;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Queries the PostgreSQL nodes directly, as the control role of the cluster file. */
public final class NodeQueries {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** The timeout for catalog queries, which are slow in databases with very many tables. */
    private static final Duration CATALOG_TIMEOUT = Duration.ofSeconds(60);

    private NodeQueries() {}

    /**
     * Returns what adopting the nodes would change.
     *
     * @param lost the highest epoch that remains in etcd after it lost data; null for a new cluster
     */
    static AdoptionPlan previewAdoption(ClusterSpec spec, @Nullable Epoch lost) {
        return ask(dialer -> new NodeSurvey(dialer).plan(spec, lost));
    }

    /** Returns the prerequisites for WAL archiving that the nodes do not meet. */
    public static List<String> missingPrerequisites(ClusterSpec spec) {
        return ask(dialer -> ArchivingRequirements.unmetRequirements(dialer, spec, TIMEOUT));
    }

    /** Makes the primary archive the WAL that it has written so far, and returns whether it did. */
    public static boolean archiveLatestWal(ClusterSpec spec, String primary) {
        return ask(dialer -> LastSegment.archive(dialer, spec, primary, TIMEOUT));
    }

    /** Returns the cluster's timeline and, if its primary responds, its system identifier. */
    public static RunningCluster identify(ClusterSpec spec, Topology topology) {
        String system = null;
        if (spec.node(topology.primary()).isPresent()) {
            try {
                system =
                        ask(dialer ->
                                        PrimaryServer.query(
                                                dialer, spec, topology.primary(), TIMEOUT))
                                .system();
            } catch (BackupException e) {
                // The restore then assumes that the repository is this cluster's.
            }
        }
        return new RunningCluster(topology.timeline(), system);
    }

    /**
     * Returns the archiver of a primary, or one that never delivers a file if there is no primary.
     */
    public static Restore.Archiver archiver(ClusterSpec spec, Optional<String> primary) {
        return (file, arrived) ->
                primary.filter(node -> spec.node(node).isPresent())
                        .map(node ->
                                ask(dialer ->
                                        new ArchiverWait(dialer, spec, node, TIMEOUT)
                                                .await(file, arrived)))
                        .orElse(false);
    }

    /** Returns whether the node reports any tablespaces; false if it does not respond. */
    public static boolean hasTablespaces(ClusterSpec spec, String node) {
        return ask(dialer -> TablespacesNotSupported.existOn(dialer, spec, node, TIMEOUT));
    }

    /**
     * Runs the pre-flight checks of a major upgrade on the primary.
     *
     * @throws CommandException if the primary does not respond
     */
    public static UpgradeSurvey runUpgradePrechecks(ClusterSpec spec, String primary) {
        return answered(
                primary,
                dialer ->
                        UpgradeSurvey.of(dialer, spec, spec.nodeOrThrow(primary), CATALOG_TIMEOUT));
    }

    /**
     * Returns the script that a superuser runs before a major upgrade, with the grants for each
     * database of the primary.
     */
    public static String upgradeGrants(ClusterSpec spec, String primary) {
        return answered(
                primary,
                dialer ->
                        UpgradeSurvey.grantScript(
                                dialer, spec, spec.nodeOrThrow(primary), CATALOG_TIMEOUT));
    }

    /** Returns the replication status of the inactive side of a major upgrade. */
    static InactiveSideStatus queryInactiveSide(ClusterSpec serving, MajorUpgrade upgrade) {
        return ask(dialer -> InactiveSideStatus.of(dialer, serving, upgrade, TIMEOUT));
    }

    /** A query that fails the command if the node does not respond. */
    @FunctionalInterface
    private interface Question<T> {
        T ask(NodeDialer dialer) throws NodeException;
    }

    private static <T> T answered(String node, Question<T> question) {
        return ask(dialer -> {
            try {
                return question.ask(dialer);
            } catch (NodeException e) {
                throw new CommandException(
                        "cannot query %s: %s; see: pgbaton status".formatted(node, e.getMessage()),
                        e);
            }
        });
    }

    static <T> T ask(Function<NodeDialer, T> question) {
        Vertx vertx = Vertx.vertx();
        try {
            return question.apply(new PgDialer(vertx));
        } finally {
            vertx.close();
        }
    }
}
