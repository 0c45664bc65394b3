package io.pgbaton.coordinator.upgrade;

import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress.Step;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.host.NodeRestart;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Need;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Manages the nodes of the inactive side of a major upgrade. Each node does its part of the upgrade
 * in {@code pgbaton node prepare}, before its server starts, so it is restarted until it has done
 * so.
 */
final class InactiveSideNodes {

    /**
     * How long a node may send no progress report before it is restarted. A working node reports
     * every few seconds.
     */
    private static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(30);

    /**
     * How long to wait after a failed restart before giving up on a node. A final report from the
     * node has been read by then.
     */
    private static final Duration REPORT_WAIT = Duration.ofSeconds(10);

    /** How long a new pod may take to make its first report, which includes pulling its image. */
    private static final Duration POD_START = Duration.ofMinutes(5);

    private final Timers timers;
    private final Function<ClusterSpec, NodeRestart> methods;
    private final NodeRestarts restarts;

    /** The failure of each turn's last restart. It still holds while that restart is repeated. */
    private final Map<Turn, String> problems = new ConcurrentHashMap<>();

    /** Identifies the restart that one node needs in one state of an upgrade. */
    private record Turn(String node, String order, MajorUpgrade.State state) {}

    /**
     * Creates the manager.
     *
     * @param methods returns the way to restart nodes, given a side's cluster file
     */
    InactiveSideNodes(
            Timers timers, Function<ClusterSpec, NodeRestart> methods, NodeRestarts restarts) {
        this.timers = timers;
        this.restarts = restarts;
        this.methods = methods;
    }

    /**
     * Restarts nodes as needed, and describes those that have not reached the given step. Returns
     * an empty string if all have.
     */
    String restartAndDescribePending(
            MajorUpgrade upgrade,
            ClusterSpec other,
            Map<String, UpgradeProgress> reported,
            Step step) {
        List<String> waits = new ArrayList<>();
        boolean pods = methods.apply(other).replacesPod();
        // A new pod does its part by itself, and Kubernetes restarts one that has failed.
        boolean awaited = pods && step == Step.READY;
        for (ClusterSpec.Node node : other.nodes()) {
            UpgradeProgress progress = reported.get(node.name());
            if (progress != null && progress.step() == step
                    || step == Step.REMOVED
                            && reasonToStopWaiting(upgrade, node, progress).isPresent()) {
                continue;
            }
            boolean turned = needsRestart(progress, step);
            Duration silent =
                    timers.track(node.name(), progress == null ? upgrade.id() : progress.at());
            if (!awaited && (turned || (!pods && silent.compareTo(PROGRESS_TIMEOUT) > 0))) {
                restart(other, node, upgrade, pods ? POD_START : PROGRESS_TIMEOUT);
            }
            String problem = problems.get(turn(upgrade, node));
            waits.add(
                    node.name()
                            + (progress != null && !turned
                                    ? " " + progress.doing()
                                    : problem == null
                                            ? (awaited
                                                    ? " has not started yet"
                                                    : " is waiting to be restarted")
                                            : " cannot be restarted: " + problem));
        }
        return String.join("; ", waits);
    }

    /**
     * Describes the nodes whose data could not be deleted, with the reasons. Returns an empty
     * string if there are none.
     */
    String describeUndeletedData(
            MajorUpgrade upgrade, ClusterSpec other, Map<String, UpgradeProgress> reported) {
        List<String> keep = new ArrayList<>();
        for (ClusterSpec.Node node : other.nodes()) {
            reasonToStopWaiting(upgrade, node, reported.get(node.name()))
                    .filter(why -> !why.isEmpty())
                    .ifPresent(why ->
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
            MajorUpgrade upgrade, ClusterSpec.Node node, @Nullable UpgradeProgress progress) {
        if (progress == null && !upgrade.moved()) {
            return Optional.of("");
        }
        String problem =
                needsRestart(progress, Step.REMOVED) ? problems.get(turn(upgrade, node)) : null;
        return timers.track(turn(upgrade, node), problem).compareTo(REPORT_WAIT) > 0
                ? Optional.ofNullable(problem)
                : Optional.empty();
    }

    /**
     * Returns whether only a restart makes the node do its part, because it has not reported
     * anything, or because its server is running and is to be removed.
     */
    private static boolean needsRestart(@Nullable UpgradeProgress progress, Step step) {
        return progress == null || step == Step.REMOVED && progress.step() == Step.READY;
    }

    private void restart(
            ClusterSpec other, ClusterSpec.Node node, MajorUpgrade upgrade, Duration interval) {
        Turn turn = turn(upgrade, node);
        restarts.startIfDue(
                new Need(node, Purpose.MAJOR_UPGRADE, turn),
                methods.apply(other),
                interval,
                () -> {},
                problem ->
                        problem.ifPresentOrElse(
                                why -> problems.put(turn, why), () -> problems.remove(turn)));
    }

    private static Turn turn(MajorUpgrade upgrade, ClusterSpec.Node node) {
        return new Turn(node.name(), upgrade.id(), upgrade.state());
    }
}
