package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.restore.RecoveryTarget;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.restore.Restoration.State;
import io.pgbaton.cluster.domain.restore.RestoreProgress;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import io.pgbaton.operations.pod.PodReport;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Requests an in-place point-in-time recovery (PITR) of a cluster on its own nodes. */
public final class RestoreRequests {

    /** The method to use instead if Patroni manages the cluster. */
    private static final String ALTERNATIVE =
            "Patroni's bootstrap.method, with pgbaton restore --to as its command (docs/operate/backups.md)";

    private final RequestClient requests;

    /**
     * Creates a client for one cluster.
     *
     * @param clock the source of the requests' timestamps
     */
    public RestoreRequests(Store store, String cluster, InstantSource clock) {
        this.requests = new RequestClient(store, cluster, clock);
    }

    /**
     * The operator's parameters for an in-place restore.
     *
     * @param source the node that restores from the backup repository; null for the primary
     * @param gone the nodes that the author confirms are no longer running
     * @param discard whether the old data may be deleted if there is no disk space for both copies
     */
    public record RestoreParameters(
            Requester requester,
            RecoveryTarget target,
            @Nullable String source,
            Set<String> gone,
            boolean discard) {

        public RestoreParameters {
            gone = Set.copyOf(gone);
        }
    }

    /**
     * Builds and validates a restore request without storing it.
     *
     * @throws RequestFailedException if the restore is not possible
     */
    public Restoration plan(ClusterSpec spec, RestoreParameters parameters) {
        RunByPatroni.refuseIfPatroni(spec, ALTERNATIVE);
        SiteRequests.refuseIfTwoSites(spec, "an in-place restore");
        ClusterSnapshot snapshot = ClusterSnapshot.read(requests.store(), requests.cluster());
        refuseIfResource(spec);
        Topology topology =
                snapshot.get(Key.topology(snapshot.cluster())).map(Versioned::value).orElse(null);
        List<String> there =
                spec.nodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(node -> !parameters.gone().contains(node))
                        .toList();
        requireNodesAccountedFor(spec, topology, parameters.gone());
        String source = source(spec, topology, there, parameters.source());
        Restoration last =
                snapshot.get(Key.restoration(snapshot.cluster()))
                        .map(Versioned::value)
                        .orElse(null);
        requireRolledBack(last, snapshot, parameters.gone());
        int sealed = topology == null ? 0 : topology.timeline();
        return new Restoration(
                parameters.requester().id(),
                parameters.requester().author(),
                requests.now(),
                parameters.target().time(),
                sealed,
                sealed,
                source,
                Restoration.promiseAbove(newest(snapshot)),
                parameters.gone(),
                parameters.discard(),
                State.RUNNING,
                null,
                last == null ? List.of() : last.detours(),
                parameters.target(),
                null,
                null);
    }

    /**
     * Only the pods of a BatonCluster store reports. The operator gives the decider no way to
     * restart them.
     */
    private void refuseIfResource(ClusterSpec spec) {
        if (!PodReport.readAll(requests.store(), requests.cluster()).isEmpty()) {
            throw RequestFailedException.invalid(
                    spec.name()
                            + " is a BatonCluster, which cannot be restored in place; create a BatonCluster with spec.restore (docs/operate/kubernetes-backups.md)");
        }
    }

    /**
     * Checks that the nodes have rolled back a canceled earlier restore. Otherwise its restored
     * data would be kept as the old data, and the original data would be lost.
     */
    private static void requireRolledBack(
            @Nullable Restoration last, ClusterSnapshot snapshot, Set<String> gone) {
        if (last == null || last.state() != State.CANCELLED || last.discard()) {
            return;
        }
        String nodes =
                snapshot
                        .values(Key.restoredPrefix(snapshot.cluster()), RestoreProgress.class)
                        .stream()
                        .filter(progress -> progress.order().equals(last.id()))
                        .filter(progress -> progress.step() == RestoreProgress.Step.READY)
                        .map(RestoreProgress::node)
                        .filter(node -> !gone.contains(node))
                        .sorted()
                        .collect(Collectors.joining(", "));
        if (!nodes.isEmpty()) {
            throw new RequestFailedException(
                    "the canceled restore has not been rolled back yet on "
                            + nodes
                            + "; wait until it is, see pgbaton status");
        }
    }

    /**
     * Checks that every node that could acknowledge a commit is either declared, so that it reports
     * its own shutdown, or confirmed as gone by the author.
     */
    private static void requireNodesAccountedFor(
            ClusterSpec spec, @Nullable Topology topology, Set<String> gone) {
        Set<String> known = new TreeSet<>();
        if (topology != null) {
            for (QuorumRule rule : topology.rules()) {
                known.add(rule.primary());
                known.addAll(rule.voters());
            }
        }
        for (String node : gone) {
            if (!known.contains(node)) {
                DeclaredNodes.require(spec, node);
            }
        }
        known.removeAll(gone);
        known.removeIf(node -> spec.node(node).isPresent());
        if (!known.isEmpty()) {
            throw new RequestFailedException(
                    "%s was a node of %s, but is not in the cluster file; make sure that it is shut down, then pass --gone %s"
                            .formatted(
                                    String.join(", ", known),
                                    spec.name(),
                                    String.join(",", known)));
        }
    }

    private static String source(
            ClusterSpec spec,
            @Nullable Topology topology,
            List<String> there,
            @Nullable String wanted) {
        if (wanted != null) {
            DeclaredNodes.require(spec, wanted);
            return wanted;
        }
        if (topology != null && there.contains(topology.primary())) {
            return topology.primary();
        }
        return spec.nodes().stream()
                .filter(node -> node.promotable() && there.contains(node.name()))
                .map(ClusterSpec.Node::name)
                .findFirst()
                .orElseThrow(() ->
                        new RequestFailedException(
                                "no promotable node is left to become the primary"));
    }

    private Epoch newest(ClusterSnapshot snapshot) {
        String cluster = snapshot.cluster();
        Stream<Epoch> pools =
                requests.store().list(Key.poolsPrefix(cluster)).entries().stream()
                        .map(entry ->
                                requests.store().read(entry, AppliedPool.class).value().epoch());
        Stream<Epoch> begun =
                snapshot.values(Key.epochsPrefix(cluster), EpochRecord.class).stream()
                        .map(EpochRecord::epoch);
        Stream<Epoch> restored =
                snapshot.get(Key.restoration(cluster)).stream()
                        .map(request -> request.value().promise().epoch());
        return Stream.of(pools, begun, restored)
                .flatMap(epochs -> epochs)
                .max(Comparator.naturalOrder())
                .orElse(Epoch.NONE);
    }

    /**
     * Stores the restore request, and waits without a time limit for its final state. The restore
     * continues if the caller stops waiting.
     *
     * @param requester the requester for which the restore was planned
     * @param progress called with what the restore is waiting for, at each poll
     * @param sleep waits for the given number of milliseconds
     * @throws RequestFailedException if another restore is in progress
     */
    public Restoration run(
            Restoration planned,
            Requester requester,
            Consumer<String> progress,
            LongConsumer sleep) {
        RecoveryTarget target = planned.recoveryTarget();
        OperationRecord submitted =
                requests.submit(
                        requests.record(
                                OperationType.RESTORE,
                                requester,
                                "time",
                                target.time(),
                                "lsn",
                                target.lsn(),
                                "before-xid",
                                target.beforeXid(),
                                "restore-point",
                                target.restorePoint(),
                                "timeline",
                                target.timeline(),
                                "node",
                                planned.source(),
                                "gone",
                                planned.gone(),
                                "discard",
                                planned.discard()),
                        requester,
                        Key.restoration(requests.cluster()),
                        planned,
                        known -> !known.hasEnded(),
                        _ ->
                                "check it with pgbaton status, or cancel it with pgbaton restore --cancel");
        return new OperationWait(
                        new EtcdOperations(requests.store(), requests.cluster(), requests.clock()),
                        requests.clock(),
                        sleep)
                .await(
                        submitted,
                        running -> Optional.ofNullable(running.detail()).ifPresent(progress))
                .request(Restoration.class);
    }

    /**
     * Cancels the running restore, so that the nodes return to their previous data.
     *
     * @throws RequestFailedException if no restore is running
     */
    public Restoration cancel(Requester requester) {
        return change(
                requests.record(
                        OperationType.CANCEL,
                        requester,
                        "operation",
                        OperationType.RESTORE.label()),
                requester,
                restoration -> restoration.cancelled("canceled by " + requester.author()));
    }

    /**
     * Gives the running restore further permissions that it needs in order to continue.
     *
     * @param gone the nodes that the author confirms are no longer running
     * @param discard whether the old data may be deleted if there is no disk space for both copies
     * @throws RequestFailedException if no restore is running
     */
    public Restoration allow(Requester requester, Set<String> gone, boolean discard) {
        return change(
                requests.record(
                        OperationType.RESTORE_CONFIRM, requester, "gone", gone, "discard", discard),
                requester,
                restoration -> restoration.withConfirmations(gone, discard));
    }

    private Restoration change(
            OperationRecord operation, Requester requester, UnaryOperator<Restoration> change) {
        return requests.change(
                        operation,
                        requester,
                        Key.restoration(requests.cluster()),
                        found ->
                                found.filter(known -> !known.hasEnded())
                                        .map(change)
                                        .orElseThrow(() ->
                                                new RequestFailedException(
                                                        "no restore of "
                                                                + requests.cluster()
                                                                + " is pending")))
                .request(Restoration.class);
    }
}
