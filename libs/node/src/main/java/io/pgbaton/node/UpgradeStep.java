package io.pgbaton.node;

import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress;
import io.pgbaton.cluster.domain.upgrade.UpgradeProgress.Step;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Performs the part of a major upgrade that falls to a node of the inactive side, before its server
 * starts.
 */
final class UpgradeStep {

    private final String node;
    private final DataDirectory directory;
    private final PostgresTools tools;
    private final InstantSource clock;
    private final Consumer<String> report;

    /** What {@code node prepare} does after a step. */
    enum Turn {
        /** The node is not on the inactive side of an upgrade. */
        NONE,
        /** The node's server may start. */
        START,
        /** The node was removed, and its server must not start again. */
        REMOVED,
        /** The caller must read the state again and take the next step. */
        AGAIN
    }

    /**
     * @param report receives progress messages
     */
    UpgradeStep(
            String node,
            DataDirectory directory,
            PostgresTools tools,
            InstantSource clock,
            Consumer<String> report) {
        this.node = node;
        this.directory = directory;
        this.tools = tools;
        this.clock = clock;
        this.report = report;
    }

    /**
     * Performs the node's next step of the upgrade.
     *
     * @throws StoreUnavailable if etcd is unavailable, so that the step cannot be determined
     */
    Turn runNextStep(Store store, String cluster) {
        ClusterSnapshot snapshot = ClusterSnapshot.read(store, cluster);
        MajorUpgrade upgrade =
                snapshot.get(Key.majorUpgrade(cluster)).map(Versioned::value).orElse(null);
        ClusterSpec serving =
                snapshot.declaredFile().readIfParsable().map(snapshot::effectiveSpec).orElse(null);
        if (upgrade == null || serving == null || serving.node(node).isPresent()) {
            return Turn.NONE;
        }
        ClusterSpec other = ClusterSpecReader.readStored(upgrade.file());
        if (other.node(node).isEmpty()) {
            return Turn.NONE;
        }
        Part part = new Part(store, cluster, upgrade, serving, other);
        return switch (upgrade.state()) {
            case BUILDING -> part.build(snapshot);
            case FOLLOWING, ASKED, EXCHANGED, LOST -> Turn.START;
            case REMOVING, OVER -> part.remove();
        };
    }

    /**
     * One step of the upgrade, based on the cluster files of the active side and of the node's own
     * side.
     */
    private final class Part {

        private final Store store;
        private final String cluster;
        private final MajorUpgrade upgrade;
        private final ClusterSpec serving;
        private final ClusterSpec other;
        private volatile @Nullable String copied;

        Part(
                Store store,
                String cluster,
                MajorUpgrade upgrade,
                ClusterSpec serving,
                ClusterSpec other) {
            this.store = store;
            this.cluster = cluster;
            this.upgrade = upgrade;
            this.serving = serving;
            this.other = other;
        }

        private Turn build(ClusterSnapshot snapshot) {
            if (directory.upgradeId().equals(upgrade.id())) {
                // Start only once etcd has this report. Otherwise the upgrade would wait for the
                // node forever.
                return put(Step.READY, null, "has the new version's data")
                        ? Turn.START
                        : Turn.AGAIN;
            }
            if (node.equals(upgrade.first())) {
                return runWithLock("is cloning " + source().name(), this::upgrade);
            }
            boolean ready =
                    snapshot.get(Key.upgraded(cluster, upgrade.first()))
                            .map(Versioned::value)
                            .filter(progress -> progress.order().equals(upgrade.id()))
                            .filter(progress -> progress.step() == Step.READY)
                            .isPresent();
            if (ready) {
                return runWithLock("is cloning " + upgrade.first(), this::copy);
            }
            String waits = "is waiting for the data of " + upgrade.first();
            report.accept(waits);
            put(Step.WORKING, null, waits);
            return Turn.AGAIN;
        }

        private void upgrade(Consumer<String> progress) {
            String copy = UUID.randomUUID().toString();
            UpgradedData data = new UpgradedData(directory, tools, serving, upgrade);
            data.copy(source(), progress);
            MajorUpgrade slots = awaitSlots(copy, progress);
            data.upgrade(slots, other.nodeOrThrow(node).port(), progress);
        }

        /**
         * Returns the old version's standby to copy. One on the same host is preferred, to avoid
         * network traffic.
         */
        private ClusterSpec.Node source() {
            String host = other.nodeOrThrow(node).host();
            return serving.nodes().stream()
                    .filter(from -> !from.name().equals(upgrade.publisher()))
                    .min(Comparator.comparing(from -> !from.host().equals(host)))
                    .orElseThrow();
        }

        private MajorUpgrade awaitSlots(String copy, Consumer<String> progress) {
            copied = copy;
            progress.accept("is waiting for the replication slots that its copy needs");
            reportActivity("is waiting for the replication slots that its copy needs");
            while (true) {
                Optional<MajorUpgrade> now = now();
                if (now.isPresent() && copy.equals(now.get().copy())) {
                    return now.get();
                }
                UpgradedData.sleepBriefly();
            }
        }

        private void copy(Consumer<String> progress) {
            new UpgradedData(directory, tools, other, upgrade)
                    .cloneFirstNode(other.nodeOrThrow(upgrade.first()), node, progress);
        }

        private Turn remove() {
            if (!directory.empty()) {
                runWithLock(
                        "is deleting its data",
                        _ -> directory.deletion().deleteDataAndWorkingDirectories());
                if (!directory.empty()) {
                    // Another run holds the lock, or the deletion has failed and reported why.
                    return Turn.AGAIN;
                }
            }
            put(Step.REMOVED, null, "has deleted its data");
            return Turn.REMOVED;
        }

        private Turn runWithLock(String activity, Consumer<Consumer<String>> work) {
            directory.withLock(
                    report,
                    () -> {
                        directory.requireStopped();
                        new ProgressReporter(report, this::reportActivity, this::hasEnded)
                                .runWithProgress(activity, work);
                        return true;
                    });
            return Turn.AGAIN;
        }

        private void reportActivity(String activity) {
            String copy = copied;
            put(copy == null ? Step.WORKING : Step.COPIED, copy, activity);
        }

        private Optional<MajorUpgrade> now() {
            try {
                return store.get(Key.majorUpgrade(cluster))
                        .map(Versioned::value)
                        .filter(now -> now.id().equals(upgrade.id()));
            } catch (StoreUnavailable e) {
                return Optional.empty();
            }
        }

        private boolean hasEnded() {
            try {
                return store.get(Key.majorUpgrade(cluster))
                        .map(Versioned::value)
                        .filter(now ->
                                now.id().equals(upgrade.id()) && now.state() == upgrade.state())
                        .isEmpty();
            } catch (StoreUnavailable e) {
                return false;
            }
        }

        private boolean put(Step step, @Nullable String copy, String activity) {
            Key<UpgradeProgress> key = Key.upgraded(cluster, node);
            UpgradeProgress progress =
                    new UpgradeProgress(
                            node,
                            upgrade.id(),
                            step,
                            copy,
                            activity,
                            tools.backupPercent(),
                            clock.instant());
            try {
                return ConfirmedWrite.put(store, key, store.get(key), progress).isPresent();
            } catch (StoreUnavailable e) {
                // The next report will retry.
                return false;
            }
        }
    }
}
