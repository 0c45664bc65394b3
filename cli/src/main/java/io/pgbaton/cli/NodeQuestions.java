package io.pgbaton.cli;

import io.pgbaton.backup.ArchiveNeeds;
import io.pgbaton.backup.LastSegment;
import io.pgbaton.backup.Tablespaces;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.operations.adoption.AdoptionPlan;
import io.pgbaton.operations.apply.NodeSurvey;
import io.pgbaton.operations.upgrade.SideLook;
import io.pgbaton.operations.upgrade.UpgradeSurvey;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Asks the nodes themselves, with the control role of the cluster file. */
public final class NodeQuestions {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** For a catalog with very many tables. */
    private static final Duration LONG_LOOK = Duration.ofSeconds(60);

    private NodeQuestions() {}

    /**
     * What their adoption would change.
     *
     * @param lost the highest epoch that etcd has, where it has lost others; null: a new cluster
     */
    static AdoptionPlan adoption(ClusterSpec spec, @Nullable Epoch lost) {
        return ask(dialer -> new NodeSurvey(dialer).plan(spec, lost));
    }

    /** What they lack to archive. */
    public static List<String> needs(ClusterSpec spec) {
        return ask(dialer -> ArchiveNeeds.of(dialer, spec, TIMEOUT));
    }

    /** Whether the primary has archived what it has written until now. */
    public static boolean newestArchived(ClusterSpec spec, String primary) {
        return ask(dialer -> LastSegment.send(dialer, spec, primary, TIMEOUT));
    }

    /** Whether the cluster has tablespaces, as far as a node answers. */
    public static boolean tablespaces(ClusterSpec spec, String node) {
        return ask(dialer -> Tablespaces.on(dialer, spec, node, TIMEOUT));
    }

    /**
     * What stands against another major version.
     *
     * @throws Trouble where the primary does not answer
     */
    public static UpgradeSurvey upgrade(ClusterSpec spec, String primary) {
        return answered(
                primary,
                dialer -> UpgradeSurvey.of(dialer, spec, spec.nodeOrThrow(primary), LONG_LOOK));
    }

    /** What a superuser runs before a major upgrade, for the databases that a primary has. */
    public static String upgradeGrants(ClusterSpec spec, String primary) {
        return answered(
                primary,
                dialer -> UpgradeSurvey.grants(dialer, spec, spec.nodeOrThrow(primary), LONG_LOOK));
    }

    /** How the side of a major upgrade that does not serve keeps up. */
    static SideLook sides(ClusterSpec serving, MajorUpgrade order) {
        return ask(dialer -> SideLook.of(dialer, serving, order, TIMEOUT));
    }

    /** A question that a node has to answer. */
    @FunctionalInterface
    private interface Question<T> {
        T ask(NodeDialer dialer) throws NodeException;
    }

    private static <T> T answered(String node, Question<T> question) {
        return ask(
                dialer -> {
                    try {
                        return question.ask(dialer);
                    } catch (NodeException e) {
                        throw new Trouble(
                                "%s cannot be asked: %s; see: pgbaton status"
                                        .formatted(node, e.getMessage()),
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
