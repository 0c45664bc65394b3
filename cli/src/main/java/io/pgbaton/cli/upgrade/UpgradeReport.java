package io.pgbaton.cli.upgrade;

import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.operations.upgrade.InactiveSideStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code pgbaton major-upgrade status}, also used as its JSON.
 *
 * @param serves the active major version
 * @param text a description of the upgrade's progress
 * @param behind the replication lag of the inactive side, in bytes of WAL; null if unknown
 * @param step the command that makes the inactive side active: {@code switchover} or {@code
 *     switchback}
 * @param possible whether that command can be run now
 * @param against the blockers of that command, apart from the upgrade's state
 * @param compared how many tables are known to have identical rows; null if unknown
 * @param nodes the nodes of the inactive side
 */
record UpgradeReport(
        String cluster,
        int from,
        int to,
        int serves,
        State state,
        String text,
        @Nullable Long behind,
        String step,
        boolean possible,
        List<String> against,
        InactiveSideStatus.@Nullable Compared compared,
        List<NodeLine> nodes) {

    /** The states in which both sides have servers that are meant to hold the same data. */
    static final Set<State> PAIRED =
            Set.of(State.BUILDING, State.FOLLOWING, State.ASKED, State.EXCHANGED);

    /**
     * The status of one node of the inactive side.
     *
     * @param percent the progress of its base backup; null if none is running
     */
    record NodeLine(String node, String doing, @Nullable Integer percent) {}

    /**
     * @param reported the progress that the nodes have reported, by node name
     * @param status the replication status queried from the servers
     */
    static UpgradeReport of(
            String cluster,
            MajorUpgrade upgrade,
            Map<String, UpgradeProgress> reported,
            InactiveSideStatus status) {
        List<NodeLine> nodes =
                upgrade.hasEnded()
                        ? List.of()
                        : ClusterSpecReader.readStored(upgrade.file()).nodes().stream()
                                .map(ClusterSpec.Node::name)
                                .map(node -> line(node, upgrade, reported.get(node), status))
                                .toList();
        return new UpgradeReport(
                cluster,
                upgrade.from(),
                upgrade.to(),
                upgrade.activeVersion(),
                upgrade.state(),
                text(upgrade, reported, nodes),
                status.behind(),
                upgrade.switchCommand(),
                upgrade.state() == State.FOLLOWING && status.against().isEmpty(),
                status.against(),
                status.compared(),
                nodes);
    }

    /**
     * Returns the description of the upgrade's progress. Omits which node the upgrade is waiting
     * for if every node's own line shows that.
     */
    private static String text(
            MajorUpgrade upgrade, Map<String, UpgradeProgress> reported, List<NodeLine> nodes) {
        String answer = String.valueOf(upgrade.answer());
        boolean same =
                upgrade.state() == State.BUILDING
                        && nodes.stream().allMatch(line -> reported.containsKey(line.node()))
                        && nodes.stream().anyMatch(line -> answer.startsWith(line.node() + " "));
        return (same ? upgrade.withState(upgrade.state(), null) : upgrade).describe();
    }

    private static NodeLine line(
            String node,
            MajorUpgrade upgrade,
            @Nullable UpgradeProgress reported,
            InactiveSideStatus status) {
        return switch (upgrade.state()) {
            case BUILDING ->
                    reported == null
                            ? new NodeLine(node, "has not started", null)
                            : new NodeLine(node, reported.doing(), reported.percent());
            case REMOVING, OVER ->
                    new NodeLine(
                            node,
                            reported != null && reported.step() != UpgradeProgress.Step.READY
                                    ? reported.doing()
                                    : "still has its data",
                            null);
            case LOST -> new NodeLine(node, "is no longer usable", null);
            case FOLLOWING, ASKED, EXCHANGED ->
                    new NodeLine(node, follows(node, upgrade, status), null);
        };
    }

    private static String follows(String node, MajorUpgrade upgrade, InactiveSideStatus status) {
        return (status.following().contains(node)
                        ? "replicates from "
                        : "is not confirmed to replicate from ")
                + (node.equals(upgrade.first()) ? upgrade.publisher() : upgrade.first());
    }
}
