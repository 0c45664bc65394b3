package io.pgbaton.coordinator.upgrade;

import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress.Step;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.upgrade.SideSlots;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the inactive side of a major upgrade is still replicating from the active side. If it
 * is not, the active primary retains WAL until its disk is full.
 */
final class InactiveSideWatch {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * How long apply errors must persist before the alert is raised, so that an error that the next
     * attempt fixes raises none.
     */
    private static final Duration ERROR_THRESHOLD = Duration.ofSeconds(10);

    private static final Duration STUCK_THRESHOLD = Duration.ofMinutes(1);

    /**
     * How long the inactive side may lag without progress before the alert is raised. Applying a
     * large transaction takes a long time.
     */
    private static final Duration STALL_THRESHOLD = Duration.ofMinutes(10);

    /**
     * How long a node may send no progress report before it counts as stuck. A working node reports
     * every few seconds.
     */
    private static final Duration PROGRESS_TIMEOUT = Duration.ofMinutes(2);

    private static final long LAG_THRESHOLD_BYTES = 64L << 20;

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final Timers timers;
    private final Alert alert;

    /** The reason why the latest attempt to build the inactive side made no progress. */
    private volatile String stuck = "";

    /** Whether the last check found a change that the inactive side could not apply. */
    private volatile boolean complained;

    InactiveSideWatch(DeciderContext decider, RecoveryContext context, Timers timers) {
        this.decider = decider;
        this.context = context;
        this.timers = timers;
        this.alert = Alert.ofCluster(context, AlertKind.UPGRADE_BEHIND);
    }

    /**
     * Raises the alert if building the inactive side is stuck while the slots for it are retaining
     * WAL.
     */
    void alertIfBuildStuck(MajorUpgrade upgrade, Collection<UpgradeProgress> reported) {
        String now = stuck(upgrade, reported);
        if (!now.isEmpty()) {
            stuck = now;
            // Remember the failure for a while: the build is retried constantly, and appears
            // healthy between failures.
            timers.postpone("stuck lately", PROGRESS_TIMEOUT);
        }
        boolean recently = !timers.isDue("stuck lately");
        if (timers.track("stuck", recently ? upgrade.id() : null).compareTo(STUCK_THRESHOLD) > 0) {
            open(stuck, upgrade.publisher(), "a growing amount");
        } else {
            alert.clear();
        }
    }

    private String stuck(MajorUpgrade upgrade, Collection<UpgradeProgress> reported) {
        if (upgrade.copy() == null) {
            return "";
        }

        return Stream.concat(
                        upgrade.retriedFailure().stream(),
                        reported.stream().map(this::stuck).filter(output -> !output.isEmpty()))
                .collect(Collectors.joining("; "));
    }

    private String stuck(UpgradeProgress progress) {
        boolean works = progress.step() == Step.WORKING || progress.step() == Step.COPIED;
        Duration silent = timers.track("silent " + progress.node(), works ? progress.at() : null);
        return progress.stuck()
                ? progress.node() + " " + progress.doing()
                : silent.compareTo(PROGRESS_TIMEOUT) > 0
                        ? progress.node() + " has stopped reporting progress"
                        : "";
    }

    /**
     * Returns whether the last check found an apply error. Rows may then be missing on the inactive
     * side, because an operator may have skipped the failing change.
     */
    boolean hadApplyError() {
        return complained;
    }

    /**
     * Checks the replication to the inactive side, and updates the alert. Returns the upgrade's
     * record, which marks that side as unusable if WAL that it needs is gone.
     */
    MajorUpgrade check(MajorUpgrade upgrade) throws NodeException {
        SideSlots slots = SideSlots.of(decider.dialer(), context.spec(), upgrade, TIMEOUT);
        if (slots.lost() || slots.behind() == null) {
            clearAlert();
            return upgrade.withInactiveSideLost(
                    upgrade.publisher()
                            + " no longer has the WAL that the inactive side needs ("
                            + slots.lossCause()
                            + ")");
        }
        String problem = walRetentionReason(upgrade, slots);
        if (problem.isEmpty()) {
            alert.clear();
        } else {
            open(problem, upgrade.publisher(), slots.held());
        }
        return upgrade;
    }

    private void open(String problem, String publisher, String held) {
        alert.raise(
                Severity.CRITICAL,
                "%s; %s is retaining %s of WAL for the inactive side, and its disk will eventually fill up"
                        .formatted(problem, publisher, held));
    }

    /**
     * Returns why the primary is retaining WAL for the inactive side, or an empty string unless the
     * problem has persisted. Apply errors are checked separately, because a failing worker is
     * restarted repeatedly and appears to be reading.
     */
    private String walRetentionReason(MajorUpgrade upgrade, SideSlots slots) {
        String complaints = applyErrors(upgrade, slots);
        complained = !complaints.isEmpty();
        if (timers.track("complaints", complaints.isEmpty() ? null : upgrade.id())
                        .compareTo(ERROR_THRESHOLD)
                > 0) {
            return complaints;
        }
        if (timers.track("unread", slots.databasesWithoutConsumer().isEmpty() ? null : upgrade.id())
                        .compareTo(STUCK_THRESHOLD)
                > 0) {
            return "%s is not reading changes from %s; start %1$s, or see its log"
                    .formatted(upgrade.first(), upgrade.publisher());
        }
        boolean behind = Objects.requireNonNullElse(slots.behind(), 0L) > LAG_THRESHOLD_BYTES;
        return timers.track("confirmed", behind ? slots.confirmed() : null)
                                .compareTo(STALL_THRESHOLD)
                        > 0
                ? "%s has applied no changes from %s for %d minutes; see its log, and check for blocking locks there"
                        .formatted(
                                upgrade.first(), upgrade.publisher(), STALL_THRESHOLD.toMinutes())
                : "";
    }

    private String applyErrors(MajorUpgrade upgrade, SideSlots slots) {
        try {
            return slots.readApplyErrors(
                    decider.dialer(),
                    ClusterSpecReader.readStored(upgrade.file()),
                    upgrade,
                    TIMEOUT);
        } catch (NodeException e) {
            // An unreachable inactive side does not read its slots either, which is reported
            // separately.
            return "";
        }
    }

    /** Resolves the alert, because the inactive side is no longer expected to replicate. */
    void clearAlert() {
        alert.clear();
    }
}
