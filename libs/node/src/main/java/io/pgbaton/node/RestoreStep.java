package io.pgbaton.node;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.restore.RestoreProgress;
import io.pgbaton.cluster.domain.restore.RoleSecrets;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.operations.rejoin.RestoreAction;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Performs a node's part of an in-place restore (PITR), before its server starts. */
final class RestoreStep {

    /** How long to poll etcd for the role secrets that the decider stores. */
    private static final Duration SECRETS_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final String node;
    private final DataDirectory directory;
    private final PostgresTools binaries;
    private final InstantSource clock;
    private final Consumer<String> tell;

    /** What {@code node prepare} does after a step. */
    enum Turn {
        /** No restore affects the node. */
        NONE,
        /** The node's server may start. */
        START,
        /** The caller must read the state again and take the next step. */
        AGAIN
    }

    /**
     * @param tell receives progress messages
     */
    RestoreStep(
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
     * Performs the node's next step of the restore.
     *
     * @throws StoreUnavailable if etcd is unavailable, so that the step cannot be determined
     */
    Turn runNextStep(Store store, String cluster) {
        ClusterSnapshot keys = ClusterSnapshot.read(store, cluster);
        Restoration order = keys.get(Key.restoration(cluster)).map(Versioned::value).orElse(null);
        ClusterSpec spec =
                keys.declaredFile().readIfParsable().map(keys::effectiveSpec).orElse(null);
        if (order == null || spec == null) {
            return Turn.NONE;
        }
        Topology topology = topology(keys);
        Promise promised = directory.promise();
        boolean halfBack = order.hasEnded() && directory.replacement().wasInterrupted();
        Optional<RestoreAction> next =
                RestoreAction.of(
                        node,
                        halfBack ? order.id() : directory.restoreId(),
                        !promised.equals(Promise.NONE),
                        order,
                        nodes(keys),
                        concerned(spec, keys),
                        topology == null ? null : topology.primary());
        RestorationReport report =
                new RestorationReport(store, cluster, node, order, promised, clock, tell);
        if (next.isEmpty()) {
            if (order.hasEnded()) {
                cleanUp(report, nodes(keys).get(node));
            }
            return Turn.NONE;
        }
        // A node that has reported that it is stopped must stay so, even if etcd fails.
        if (!(next.get() instanceof RestoreAction.Start)
                && !directory.withLock(tell, this::requireEtcd)) {
            return Turn.AGAIN;
        }
        RestoredData data =
                new RestoredData(
                        directory,
                        binaries,
                        spec,
                        order,
                        () -> awaitSecrets(store, cluster, order));
        return switch (next.get()) {
            // Start only once etcd has this report. Otherwise the restore would wait for the node
            // forever.
            case RestoreAction.Start s ->
                    report.reportReady(RestoredData.size(directory.data()), data.result(node))
                            ? Turn.START
                            : Turn.AGAIN;
            case RestoreAction.Wait(String why) -> {
                report.reportStopped(why);
                yield Turn.AGAIN;
            }
            case RestoreAction.Undo u ->
                    alone(
                            report,
                            "is switching back to its previous data",
                            _ -> directory.replacement().restorePreviousData());
            case RestoreAction.Restore r ->
                    alone(
                            report,
                            "is restoring from the backup repository",
                            data::restoreFromRepository);
            case RestoreAction.Copy(Restoration same, String from) -> {
                RestoreProgress source = nodes(keys).get(from);
                long size = source == null ? 0 : source.size();
                yield alone(
                        report,
                        "is cloning " + from,
                        told -> data.cloneFromNode(from, size, node, told));
            }
        };
    }

    /**
     * Cleans up after a restore that has ended: corrects the node's report and deletes a leftover
     * copy.
     *
     * @param told the node's latest report; null if there is none
     */
    private void cleanUp(RestorationReport report, @Nullable RestoreProgress told) {
        if (told != null
                && told.order().equals(report.order().id())
                && report.order().state() == Restoration.State.CANCELLED
                && told.step() == RestoreProgress.Step.READY) {
            report.reportStopped("has its previous data");
        }
        if (Files.exists(directory.paths().staging())) {
            directory
                    .lock()
                    .ifPresent(
                            lock -> {
                                try (lock) {
                                    directory.replacement().clearStagingDirectory();
                                }
                            });
        }
    }

    private boolean requireEtcd() {
        EtcdOutage.requireEtcd(directory, "an in-place restore is in progress");
        return true;
    }

    private Turn alone(RestorationReport report, String doing, Consumer<Consumer<String>> work) {
        directory.withLock(
                tell,
                () -> {
                    directory.requireStopped();
                    report.runWithProgress(doing, work);
                    return true;
                });
        return Turn.AGAIN;
    }

    /**
     * Waits for the password secrets of pgbaton's roles, which the decider stores in etcd within
     * seconds. Returns an empty map on timeout, because a decider of an earlier version never
     * stores them.
     */
    private static Map<String, String> awaitSecrets(
            Store store, String cluster, Restoration order) {
        return Wait.every(POLL_INTERVAL)
                .until(
                        SECRETS_TIMEOUT,
                        () ->
                                store.get(Key.roleSecrets(cluster))
                                        .map(Versioned::value)
                                        .filter(its -> its.order().equals(order.id())),
                        Optional::isPresent)
                .<Map<String, String>>map(RoleSecrets::byRole)
                .orElse(Map.of());
    }

    private static @Nullable Topology topology(ClusterSnapshot keys) {
        return keys.get(Key.topology(keys.cluster())).map(Versioned::value).orElse(null);
    }

    private static Map<String, RestoreProgress> nodes(ClusterSnapshot keys) {
        Map<String, RestoreProgress> nodes = new HashMap<>();
        keys.values(Key.restoredPrefix(keys.cluster()), RestoreProgress.class)
                .forEach(its -> nodes.put(its.node(), its));
        return nodes;
    }

    private static Set<String> concerned(ClusterSpec spec, ClusterSnapshot keys) {
        Set<String> concerned = new HashSet<>();
        spec.nodes().forEach(declared -> concerned.add(declared.name()));
        Topology topology = topology(keys);
        if (topology != null) {
            for (QuorumRule rule : topology.rules()) {
                concerned.add(rule.primary());
                concerned.addAll(rule.voters());
            }
        }
        return concerned;
    }
}
