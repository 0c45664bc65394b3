package io.pgbaton.operations.removal;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.PendingRemoval;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.audit.Requester;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Stops managing a cluster. A run continues an interrupted one.
 *
 * <ol>
 *   <li>Move the cluster file into a {@link PendingRemoval}. All services then drop the cluster.
 *   <li>Become the decider, and repeat the checks. If one fails, put the file back.
 *   <li>Move the topology into the record. From now on only an adoption can resume managing the
 *       cluster, and an adoption cancels the markers.
 *   <li>Write the marker to each node.
 *   <li>Delete the remaining keys, the record last.
 * </ol>
 */
public final class ClusterRemoval {

    /** By default, etcd allows at most 128 operations in one transaction. */
    private static final int BATCH = 100;

    private static final int MAX_CONFLICTS = 10;

    private final Store store;
    private final String cluster;
    private final NodeDialer dialer;
    private final InstantSource clock;
    private final LongConsumer sleep;

    /**
     * What a removal would do.
     *
     * @param nodes the nodes to release; none with Patroni, or if the cluster is not adopted
     * @param blockers why the removal is refused; empty if it can proceed
     */
    public record Plan(List<String> nodes, List<String> blockers) {}

    /**
     * Creates the removal of one cluster.
     *
     * @param sleep waits for the given number of milliseconds
     */
    public ClusterRemoval(
            Store store,
            String cluster,
            NodeDialer dialer,
            InstantSource clock,
            LongConsumer sleep) {
        this.store = store;
        this.cluster = cluster;
        this.dialer = dialer;
        this.clock = clock;
        this.sleep = sleep;
    }

    /** Returns the clusters with an interrupted removal, which no longer have a cluster file. */
    public static List<String> interrupted(Store store) {
        return store.list(Key.clustersPrefix()).entries().stream()
                .map(entry ->
                        entry.path().substring(Key.clustersPrefix().length()).split("/", 2)[0])
                .distinct()
                .filter(name -> store.get(PendingRemoval.key(name)).isPresent())
                .filter(name -> DeclaredFile.of(store, name).current().isEmpty())
                .toList();
    }

    /** Runs the pre-flight checks, and changes nothing. An interrupted removal has no blockers. */
    public Plan plan() {
        ClusterSnapshot snapshot = ClusterSnapshot.read(store, cluster);
        Optional<StoredSpec> declared = snapshot.declaredFile().current();
        ClusterSpec spec = parse(declared.orElseGet(() -> pending(snapshot).file()));
        Topology topology = snapshot.value(Key.topology(cluster));
        if (topology == null && declared.isEmpty()) {
            topology = pending(snapshot).topology();
        }
        return new Plan(
                release(snapshot, spec, topology).map(NodeRelease::nodes).orElse(List.of()),
                declared.isPresent() ? blockers(snapshot, spec) : List.of());
    }

    /**
     * Removes the cluster.
     *
     * @throws RemovalFailed if the removal is refused, or must be repeated
     */
    public void remove(String author, String reason) {
        withdrawFile(author, reason);
        try (DeciderRole role = DeciderRole.take(store, cluster, clock.instant(), sleep)) {
            withdrawTopology(role);
            ClusterSnapshot snapshot = ClusterSnapshot.read(store, cluster);
            PendingRemoval removal = pending(snapshot);
            List<String> failures =
                    release(snapshot, parse(removal.file()), removal.topology())
                            .map(nodes -> nodes.releaseAll(role.leaderGuard().token(), role))
                            .orElse(List.of());
            if (!failures.isEmpty()) {
                throw unfinished(cluster, String.join("; ", failures));
            }
            deleteHistory(role);
            commitRemoval(role, snapshot, Requester.selfDeclared(author, reason));
        } catch (StepGuard.LeadershipLost e) {
            throw unfinished(cluster, String.valueOf(e.getMessage()));
        }
    }

    private void withdrawFile(String author, String reason) {
        ClusterSnapshot snapshot = ClusterSnapshot.read(store, cluster);
        Optional<StoredSpec> declared = snapshot.declaredFile().current();
        if (declared.isEmpty()) {
            return;
        }
        List<String> blockers = blockers(snapshot, parse(declared.get()));
        if (!blockers.isEmpty()) {
            throw refused(cluster, blockers);
        }
        Key<PendingRemoval> key = PendingRemoval.key(cluster);
        PendingRemoval removal =
                new PendingRemoval(author, reason, clock.instant(), declared.get(), null);
        List<Change<?>> changes =
                List.of(
                        Change.put(key, snapshot.get(key), removal),
                        ClusterKeys.deletion(snapshot, Key.spec(cluster)),
                        ClusterKeys.deletion(snapshot, Key.file(cluster)));
        if (store.commit(null, changes).isEmpty()) {
            throw refused(cluster, List.of("its cluster file was changed concurrently"));
        }
    }

    /** The previous decider may have started an operation before it resigned. */
    private void withdrawTopology(DeciderRole role) {
        ClusterSnapshot snapshot = ClusterSnapshot.read(store, cluster);
        Topology topology = snapshot.value(Key.topology(cluster));
        if (topology == null) {
            return;
        }
        Key<PendingRemoval> key = PendingRemoval.key(cluster);
        PendingRemoval removal = pending(snapshot);
        ClusterSpec spec = parse(removal.file());
        List<String> blockers = blockers(snapshot, spec);
        if (!blockers.isEmpty()) {
            List<Change<?>> undo =
                    new ArrayList<>(
                            new DeclaredFile(null, null, null)
                                    .changesToReplaceWith(removal.file(), spec));
            undo.add(ClusterKeys.deletion(snapshot, key));
            if (store.commit(role.leaderGuard(), undo).isEmpty()) {
                throw changedConcurrently();
            }
            throw refused(cluster, blockers);
        }
        if (!commitIfUndeclared(
                role,
                List.of(
                        Change.put(key, snapshot.get(key), removal.withTopology(topology)),
                        ClusterKeys.deletion(snapshot, Key.topology(cluster))))) {
            throw changedConcurrently();
        }
    }

    private void deleteHistory(DeciderRole role) {
        int conflicts = 0;
        while (true) {
            List<Change<?>> batch =
                    ClusterKeys.deletions(store, cluster).stream().limit(BATCH).toList();
            if (batch.isEmpty()) {
                return;
            }
            if (!commitIfUndeclared(role, batch) && ++conflicts == MAX_CONFLICTS) {
                throw changedConcurrently();
            }
        }
    }

    /** Commits the last transaction of the removal. */
    private void commitRemoval(DeciderRole role, ClusterSnapshot snapshot, Requester requester) {
        List<Change<?>> changes =
                new ArrayList<>(
                        new AuditLog(store, cluster)
                                .changesToAdd(
                                        OperationRecord.of(
                                                OperationType.CLUSTER_REMOVE,
                                                requester,
                                                clock.instant(),
                                                ""),
                                        requester));
        changes.add(ClusterKeys.deletion(snapshot, PendingRemoval.key(cluster)));
        changes.add(ClusterKeys.deletion(snapshot, Key.identities(cluster)));
        changes.add(ClusterKeys.deletion(snapshot, Key.decider(cluster)));
        if (!commitIfUndeclared(role, changes)) {
            throw changedConcurrently();
        }
    }

    /** Commits the changes unless a cluster file has been applied since the removal began. */
    private boolean commitIfUndeclared(DeciderRole role, List<Change<?>> changes) {
        List<Change<?>> guarded = new ArrayList<>(changes);
        guarded.add(new Change<>(Key.spec(cluster), 0, null, 0));
        guarded.add(new Change<>(Key.file(cluster), 0, null, 0));
        return store.commit(role.leaderGuard(), guarded).isPresent();
    }

    private List<String> blockers(ClusterSnapshot snapshot, ClusterSpec spec) {
        List<String> blockers = RemovalBlockers.find(store, snapshot, spec, clock.instant());
        return blockers.isEmpty()
                ? release(snapshot, spec, snapshot.value(Key.topology(cluster)))
                        .map(NodeRelease::blockers)
                        .orElse(List.of())
                : blockers;
    }

    /** Patroni starts its nodes without pgbaton, so they need no marker. */
    private Optional<NodeRelease> release(
            ClusterSnapshot snapshot, ClusterSpec spec, @Nullable Topology topology) {
        return switch (spec.engine()) {
            case STREAMING ->
                    Optional.ofNullable(topology)
                            .map(last -> new NodeRelease(dialer, snapshot, spec, last));
            case PATRONI -> Optional.empty();
        };
    }

    private PendingRemoval pending(ClusterSnapshot snapshot) {
        PendingRemoval removal = snapshot.value(PendingRemoval.key(cluster));
        if (removal == null) {
            throw new RemovalFailed(
                    "etcd has no cluster file for " + cluster + "; see: pgbaton status");
        }
        return removal;
    }

    private static ClusterSpec parse(StoredSpec file) {
        return ClusterSpecReader.readStored(file.yaml());
    }

    private RemovalFailed changedConcurrently() {
        return unfinished(cluster, "its keys in etcd were changed concurrently");
    }

    /** Returns the error for a removal that has changed nothing. */
    public static RemovalFailed refused(String cluster, List<String> blockers) {
        return new RemovalFailed(
                "cluster %s cannot be removed now: %s"
                        .formatted(cluster, String.join("; ", blockers)));
    }

    static RemovalFailed unfinished(String cluster, String why) {
        return new RemovalFailed(
                "the removal of %s is unfinished, and failover may be disabled: %s; run the command again, or apply the cluster file to cancel the removal"
                        .formatted(cluster, why));
    }
}
