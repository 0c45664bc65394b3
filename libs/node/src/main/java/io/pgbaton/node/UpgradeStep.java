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
    private final PostgresTools binaries;
    private final InstantSource clock;
    private final Consumer<String> tell;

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
     * @param tell receives progress messages
     */
    UpgradeStep(
            String node,
            DataDirectory directory,
            PostgresTools binaries,
            InstantSource clock,
            Consumer<String> tell) {
        this.node = node;
        this.directory = directory;
        this.binaries = binaries;
        this.clock = clock;
        this.tell = tell;
    }

    /**
     * Performs the node's next step of the upgrade.
     *
     * @throws StoreUnavailable if etcd is unavailable, so that the step cannot be determined
     */
    Turn runNextStep(Store store, String cluster) {
        ClusterSnapshot keys = ClusterSnapshot.read(store, cluster);
        MajorUpgrade order = keys.get(Key.majorUpgrade(cluster)).map(Versioned::value).orElse(null);
        ClusterSpec serving =
                keys.declaredFile().readIfParsable().map(keys::effectiveSpec).orElse(null);
        if (order == null || serving == null || serving.node(node).isPresent()) {
            return Turn.NONE;
        }
        ClusterSpec other = ClusterSpecReader.readStored(order.file());
        if (other.node(node).isEmpty()) {
            return Turn.NONE;
        }
        Part part = new Part(store, cluster, order, serving, other);
        return switch (order.state()) {
            case BUILDING -> part.build(keys);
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
        private final MajorUpgrade order;
        private final ClusterSpec serving;
        private final ClusterSpec other;
        private volatile @Nullable String copied;

        Part(
                Store store,
                String cluster,
                MajorUpgrade order,
                ClusterSpec serving,
                ClusterSpec other) {
            this.store = store;
            this.cluster = cluster;
            this.order = order;
            this.serving = serving;
            this.other = other;
        }

        private Turn build(ClusterSnapshot keys) {
            if (directory.upgradeId().equals(order.id())) {
                // Start only once etcd has this report. Otherwise the upgrade would wait for the
                // node forever.
                return put(Step.READY, null, "has the new version's data")
                        ? Turn.START
                        : Turn.AGAIN;
            }
            if (node.equals(order.first())) {
                return alone("is cloning " + source().name(), this::upgrade);
            }
            boolean ready =
                    keys.get(Key.upgraded(cluster, order.first()))
                            .map(Versioned::value)
                            .filter(its -> its.order().equals(order.id()))
                            .filter(its -> its.step() == Step.READY)
                            .isPresent();
            if (ready) {
                return alone("is cloning " + order.first(), this::copy);
            }
            String waits = "is waiting for the data of " + order.first();
            tell.accept(waits);
            put(Step.WORKING, null, waits);
            return Turn.AGAIN;
        }

        private void upgrade(Consumer<String> progress) {
            String copy = UUID.randomUUID().toString();
            UpgradedData data = new UpgradedData(directory, binaries, serving, order);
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
                    .filter(from -> !from.name().equals(order.publisher()))
                    .min(Comparator.comparing(from -> !from.host().equals(host)))
                    .orElseThrow();
        }

        private MajorUpgrade awaitSlots(String copy, Consumer<String> progress) {
            copied = copy;
            progress.accept("is waiting for the replication slots that its copy needs");
            working("is waiting for the replication slots that its copy needs");
            while (true) {
                Optional<MajorUpgrade> now = now();
                if (now.isPresent() && copy.equals(now.get().copy())) {
                    return now.get();
                }
                UpgradedData.sleepBriefly();
            }
        }

        private void copy(Consumer<String> progress) {
            new UpgradedData(directory, binaries, other, order)
                    .cloneFirstNode(other.nodeOrThrow(order.first()), node, progress);
        }

        private Turn remove() {
            if (!directory.empty()) {
                alone(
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

        private Turn alone(String doing, Consumer<Consumer<String>> work) {
            directory.withLock(
                    tell,
                    () -> {
                        directory.requireStopped();
                        new ProgressReporter(tell, this::working, this::over)
                                .runWithProgress(doing, work);
                        return true;
                    });
            return Turn.AGAIN;
        }

        private void working(String doing) {
            String copy = copied;
            put(copy == null ? Step.WORKING : Step.COPIED, copy, doing);
        }

        private Optional<MajorUpgrade> now() {
            try {
                return store.get(Key.majorUpgrade(cluster))
                        .map(Versioned::value)
                        .filter(now -> now.id().equals(order.id()));
            } catch (StoreUnavailable e) {
                return Optional.empty();
            }
        }

        private boolean over() {
            try {
                return store.get(Key.majorUpgrade(cluster))
                        .map(Versioned::value)
                        .filter(now -> now.id().equals(order.id()) && now.state() == order.state())
                        .isEmpty();
            } catch (StoreUnavailable e) {
                return false;
            }
        }

        private boolean put(Step step, @Nullable String copy, String doing) {
            Key<UpgradeProgress> key = Key.upgraded(cluster, node);
            UpgradeProgress its =
                    new UpgradeProgress(
                            node,
                            order.id(),
                            step,
                            copy,
                            doing,
                            binaries.backupPercent(),
                            clock.instant());
            try {
                return ConfirmedWrite.put(store, key, store.get(key), its).isPresent();
            } catch (StoreUnavailable e) {
                // The next report will retry.
                return false;
            }
        }
    }
}
