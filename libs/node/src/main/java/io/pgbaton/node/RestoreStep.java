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
    private final PostgresTools tools;
    private final InstantSource clock;
    private final Consumer<String> notify;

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
     * @param report receives progress messages
     */
    RestoreStep(
            String node,
            DataDirectory directory,
            PostgresTools tools,
            InstantSource clock,
            Consumer<String> report) {
        this.node = node;
        this.directory = directory;
        this.tools = tools;
        this.clock = clock;
        this.notify = report;
    }

    /**
     * Performs the node's next step of the restore.
     *
     * @throws StoreUnavailable if etcd is unavailable, so that the step cannot be determined
     */
    Turn runNextStep(Store store, String cluster) {
        ClusterSnapshot snapshot = ClusterSnapshot.read(store, cluster);
        Restoration restoration =
                snapshot.get(Key.restoration(cluster)).map(Versioned::value).orElse(null);
        ClusterSpec spec =
                snapshot.declaredFile().readIfParsable().map(snapshot::effectiveSpec).orElse(null);
        if (restoration == null || spec == null) {
            return Turn.NONE;
        }
        Topology topology = topology(snapshot);
        Promise promised = directory.promise();
        boolean halfBack = restoration.hasEnded() && directory.replacement().wasInterrupted();
        Optional<RestoreAction> next =
                RestoreAction.of(
                        node,
                        halfBack ? restoration.id() : directory.restoreId(),
                        !promised.equals(Promise.NONE),
                        restoration,
                        nodes(snapshot),
                        concerned(spec, snapshot),
                        topology == null ? null : topology.primary());
        RestorationReport report =
                new RestorationReport(store, cluster, node, restoration, promised, clock, notify);
        if (next.isEmpty()) {
            if (restoration.hasEnded()) {
                cleanUp(report, nodes(snapshot).get(node));
            }
            return Turn.NONE;
        }
        // A node that has reported that it is stopped must stay so, even if etcd fails.
        if (!(next.get() instanceof RestoreAction.Start)
                && !directory.withLock(notify, this::requireEtcd)) {
            return Turn.AGAIN;
        }
        RestoredData data =
                new RestoredData(
                        directory,
                        tools,
                        spec,
                        restoration,
                        () -> awaitSecrets(store, cluster, restoration));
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
                    runWithLock(
                            report,
                            "is switching back to its previous data",
                            _ -> directory.replacement().restorePreviousData());
            case RestoreAction.Restore r ->
                    runWithLock(
                            report,
                            "is restoring from the backup repository",
                            data::restoreFromRepository);
            case RestoreAction.Copy(Restoration same, String from) -> {
                RestoreProgress source = nodes(snapshot).get(from);
                long size = source == null ? 0 : source.size();
                yield runWithLock(
                        report,
                        "is cloning " + from,
                        listener -> data.cloneFromNode(from, size, node, listener));
            }
        };
    }

    /**
     * Cleans up after a restore that has ended: corrects the node's report and deletes a leftover
     * copy.
     *
     * @param reported the node's latest report; null if there is none
     */
    private void cleanUp(RestorationReport report, @Nullable RestoreProgress reported) {
        if (reported != null
                && reported.order().equals(report.restoration().id())
                && report.restoration().state() == Restoration.State.CANCELLED
                && reported.step() == RestoreProgress.Step.READY) {
            report.reportStopped("has its previous data");
        }
        if (Files.exists(directory.paths().staging())) {
            directory
                    .lock()
                    .ifPresent(lock -> {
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

    private Turn runWithLock(
            RestorationReport report, String activity, Consumer<Consumer<String>> work) {
        directory.withLock(
                notify,
                () -> {
                    directory.requireStopped();
                    report.runWithProgress(activity, work);
                    return true;
                });
        return Turn.AGAIN;
    }

    /**
     * Waits for the password secrets of pgbaton's roles, which the decider stores in etcd within
     * seconds. Returns an empty map on timeout.
     */
    private static Map<String, String> awaitSecrets(
            Store store, String cluster, Restoration restoration) {
        return Wait.every(POLL_INTERVAL)
                .until(
                        SECRETS_TIMEOUT,
                        () ->
                                store.get(Key.roleSecrets(cluster))
                                        .map(Versioned::value)
                                        .filter(secrets ->
                                                secrets.order().equals(restoration.id())),
                        Optional::isPresent)
                .<Map<String, String>>map(RoleSecrets::byRole)
                .orElse(Map.of());
    }

    private static @Nullable Topology topology(ClusterSnapshot snapshot) {
        return snapshot.get(Key.topology(snapshot.cluster())).map(Versioned::value).orElse(null);
    }

    private static Map<String, RestoreProgress> nodes(ClusterSnapshot snapshot) {
        Map<String, RestoreProgress> nodes = new HashMap<>();
        snapshot.values(Key.restoredPrefix(snapshot.cluster()), RestoreProgress.class)
                .forEach(progress -> nodes.put(progress.node(), progress));
        return nodes;
    }

    private static Set<String> concerned(ClusterSpec spec, ClusterSnapshot snapshot) {
        Set<String> concerned = new HashSet<>();
        spec.nodes().forEach(declared -> concerned.add(declared.name()));
        Topology topology = topology(snapshot);
        if (topology != null) {
            for (QuorumRule rule : topology.rules()) {
                concerned.add(rule.primary());
                concerned.addAll(rule.voters());
            }
        }
        return concerned;
    }
}
