package io.pgbaton.coordinator.upgrade;

import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress.Step;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.host.NodeRestart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Manages the nodes of the inactive side of a major upgrade. Each node does its part of the upgrade
 * in {@code pgbaton node prepare}, before its server starts, so it is restarted until it has done
 * so.
 */
final class InactiveSideNodes {

    private static final Logger LOG = Logger.getLogger(InactiveSideNodes.class);

    /**
     * How long a node may send no progress report before it is restarted. A working node reports
     * every few seconds.
     */
    private static final Duration SILENT = Duration.ofSeconds(30);

    /**
     * How long to wait after a failed restart before giving up on a node. A final report from the
     * node has been read by then.
     */
    private static final Duration TOLD = Duration.ofSeconds(10);

    /** How long a new pod may take to make its first report, which includes pulling its image. */
    private static final Duration POD_START = Duration.ofMinutes(5);

    private final Timers since;
    private final Function<ClusterSpec, NodeRestart> restarts;
    private final Executor beside;
    private final Map<Object, String> troubles = new ConcurrentHashMap<>();

    /** Identifies the restart that one node needs in one state of an upgrade. */
    private record Turn(String node, String order, MajorUpgrade.State state) {}

    /**
     * Creates the manager.
     *
     * @param restarts returns the way to restart nodes, given a side's cluster file
     * @param beside runs the restarts, which take a long time
     */
    InactiveSideNodes(Timers since, Function<ClusterSpec, NodeRestart> restarts, Executor beside) {
        this.since = since;
        this.restarts = restarts;
        this.beside = beside;
    }

    /**
     * Restarts nodes as needed, and describes those that have not reached the given step. Returns
     * an empty string if all have.
     */
    String restartAndDescribePending(
            MajorUpgrade order, ClusterSpec other, Map<String, UpgradeProgress> told, Step step) {
        List<String> waits = new ArrayList<>();
        boolean pods = restarts.apply(other).replacesPod();
        // A new pod does its part by itself, and Kubernetes restarts one that has failed.
        boolean awaited = pods && step == Step.READY;
        for (ClusterSpec.Node node : other.nodes()) {
            UpgradeProgress its = told.get(node.name());
            if (its != null && its.step() == step
                    || step == Step.REMOVED && reasonToStopWaiting(order, node, its).isPresent()) {
                continue;
            }
            boolean turned = needsRestart(its, step);
            Duration silent = since.track(node.name(), its == null ? order.id() : its.at());
            if (!awaited && (turned || (!pods && silent.compareTo(SILENT) > 0))) {
                restart(other, node, order, pods ? POD_START : SILENT);
            }
            String trouble = troubles.get(turn(order, node));
            waits.add(
                    node.name()
                            + (its != null && !turned
                                    ? " " + its.doing()
                                    : trouble == null
                                            ? (awaited
                                                    ? " has not started yet"
                                                    : " is waiting to be restarted")
                                            : " cannot be restarted: " + trouble));
        }
        return String.join("; ", waits);
    }

    /**
     * Describes the nodes whose data could not be deleted, with the reasons. Returns an empty
     * string if there are none.
     */
    String describeUndeletedData(
            MajorUpgrade order, ClusterSpec other, Map<String, UpgradeProgress> told) {
        List<String> keep = new ArrayList<>();
        for (ClusterSpec.Node node : other.nodes()) {
            reasonToStopWaiting(order, node, told.get(node.name()))
                    .filter(why -> !why.isEmpty())
                    .ifPresent(
                            why ->
                                    keep.add(
                                            "the data of %s was not deleted, delete it manually on %s: %s"
                                                    .formatted(node.name(), node.host(), why)));
        }
        return String.join("; ", keep);
    }

    /**
     * Returns why the removal no longer waits for a node to delete its data, or empty if it still
     * waits. The reason is an empty string if the node has no data. A node that ever starts again
     * deletes its data itself.
     */
    private Optional<String> reasonToStopWaiting(
            MajorUpgrade order, ClusterSpec.Node node, @Nullable UpgradeProgress its) {
        if (its == null && !order.moved()) {
            return Optional.of("");
        }
        String trouble = needsRestart(its, Step.REMOVED) ? troubles.get(turn(order, node)) : null;
        return since.track(turn(order, node), trouble).compareTo(TOLD) > 0
                ? Optional.ofNullable(trouble)
                : Optional.empty();
    }

    /**
     * Returns whether only a restart makes the node do its part, because it has not reported
     * anything, or because its server is running and is to be removed.
     */
    private static boolean needsRestart(@Nullable UpgradeProgress its, Step step) {
        return its == null || step == Step.REMOVED && its.step() == Step.READY;
    }

    private void restart(
            ClusterSpec other, ClusterSpec.Node node, MajorUpgrade order, Duration interval) {
        Turn turn = turn(order, node);
        if (!since.claimIfDue(turn, interval)) {
            return;
        }
        beside.execute(
                () -> {
                    Optional<String> trouble = restarts.apply(other).run(node);
                    LOG.infof(
                            "restart attempted for a major upgrade node=%s error=%s",
                            node.name(), trouble.orElse("none"));
                    trouble.ifPresentOrElse(
                            why -> troubles.put(turn, why), () -> troubles.remove(turn));
                });
    }

    private static Turn turn(MajorUpgrade order, ClusterSpec.Node node) {
        return new Turn(node.name(), order.id(), order.state());
    }
}
