package io.pgbaton.cli.upgrade;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Progress;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.operations.requests.UpgradeRequests;
import java.util.Objects;
import java.util.Optional;

/** Prints the progress of a major upgrade while a command waits for it, and the resulting state. */
final class UpgradeOutput {

    private final Pgbaton root;
    private final String cluster;
    private final UpgradeRequests upgrades;
    private final Progress progress;

    UpgradeOutput(Pgbaton root, String cluster, UpgradeRequests upgrades) {
        this.root = root;
        this.cluster = cluster;
        this.upgrades = upgrades;
        this.progress = new Progress(root);
    }

    /** Prints the current step if it has changed, and updates the progress bar. */
    void printProgress(MajorUpgrade upgrade) {
        String activity = upgrade.message();
        if (activity != null) {
            progress.printStep(activity);
        }
        progress.updatePercent(() -> lowestBackupPercent(upgrade));
    }

    /** Returns the lowest percentage completed among the running base backups. */
    private Optional<Integer> lowestBackupPercent(MajorUpgrade upgrade) {
        if (upgrade.state() != State.BUILDING) {
            return Optional.empty();
        }
        try {
            return upgrades.nodes(upgrade).values().stream()
                    .map(UpgradeProgress::percent)
                    .filter(Objects::nonNull)
                    .min(Integer::compare);
        } catch (StoreUnavailable e) {
            // The next poll will retry.
            return Optional.empty();
        }
    }

    /** Prints the result and returns the exit status. */
    int printResult(MajorUpgrade upgrade, boolean succeeded) {
        progress.updatePercent(Optional::empty);
        if (root.json()) {
            root.printJson(upgrade);
        } else {
            (succeeded ? root.out() : root.err())
                    .println(
                            (succeeded ? "cluster " + cluster + ": " : "pgbaton: ")
                                    + upgrade.describe());
        }
        return succeeded ? 0 : 1;
    }
}
