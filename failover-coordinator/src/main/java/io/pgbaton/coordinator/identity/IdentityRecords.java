package io.pgbaton.coordinator.identity;

import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.NodeIdentity;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.StartToken;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.operations.identity.IdentityResult;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Writes the identities of one cluster to etcd. Each write is fenced (I1), and fails if the key was
 * changed since it was read, for example by {@code pgbaton apply --trust}. A write that fails is
 * repeated by the next check. Thread-safe.
 */
final class IdentityRecords {

    private static final Logger LOG = Logger.getLogger(IdentityRecords.class);

    private final Store store;
    private final String cluster;
    private final LeaderGuard leaderGuard;
    private final Clock clock;
    private final Key<Identities> key;
    private final ReentrantLock writeLock = new ReentrantLock();

    IdentityRecords(Store store, String cluster, LeaderGuard leaderGuard, Clock clock) {
        this.store = store;
        this.cluster = cluster;
        this.leaderGuard = leaderGuard;
        this.clock = clock;
        this.key = Key.identities(cluster);
    }

    /**
     * Initializes the record of node identities with the declared addresses if there is none for
     * the current nodes, or if etcd was restored from an older backup. Otherwise removes the nodes
     * that are no longer declared.
     */
    void reconcile() {
        write(snapshot -> {
            ClusterSpec spec = snapshot.declaredFile().readIfParsable().orElse(null);
            if (spec == null || snapshot.get(Key.topology(cluster)).isEmpty()) {
                return List.of();
            }
            KnownServers known = snapshot.servers(spec);
            if (known == null || restoredSinceLastWrite(snapshot)) {
                return List.of(
                        Change.put(
                                key,
                                snapshot.get(key),
                                KnownServers.atDeclaredAddresses(spec, clock.instant())));
            }
            return withoutRemovedNodes(snapshot, known);
        });
    }

    private boolean restoredSinceLastWrite(ClusterSnapshot snapshot) {
        long written = snapshot.get(key).map(Versioned::modRevision).orElse(0L);
        return snapshot.get(Key.putBack(cluster))
                .filter(mark -> mark.modRevision() > written)
                .isPresent();
    }

    private List<Change<?>> withoutRemovedNodes(ClusterSnapshot snapshot, KnownServers known) {
        Identities kept =
                known.identities()
                        .restrictedTo(
                                known.declared().allNodes().stream()
                                        .map(ClusterSpec.Node::name)
                                        .toList());
        List<Change<?>> changes = new ArrayList<>();
        if (!kept.equals(known.identities())) {
            changes.add(Change.put(key, snapshot.get(key), kept));
        }
        for (String node : known.identities().nodes().keySet()) {
            Key<StartToken> token = Key.startToken(cluster, node);
            if (!kept.nodes().containsKey(node)) {
                snapshot.get(token).ifPresent(stored -> changes.add(Change.delete(token, stored)));
            }
        }
        return changes;
    }

    /** Returns the token of a node's latest start, or null. */
    @Nullable StartToken startToken(String node) {
        return store.get(Key.startToken(cluster, node)).map(Versioned::value).orElse(null);
    }

    /**
     * Records which server was identified as a node, unless the node's entry has changed since the
     * identification began.
     *
     * @param knownServers the recorded identities on which the identification was based
     */
    void record(
            KnownServers knownServers, ClusterSpec.Node node, IdentityResult.Identified result) {
        boolean written =
                write(snapshot -> {
                    Identities stored = snapshot.value(key);
                    if (stored == null
                            || restoredSinceLastWrite(snapshot)
                            || !Objects.equals(
                                    stored.nodes().get(node.name()),
                                    knownServers.identities().nodes().get(node.name()))) {
                        return List.of();
                    }
                    ServerFacts facts = result.facts();
                    Identities next =
                            stored.with(
                                    node.name(),
                                    new NodeIdentity(
                                            node.host(),
                                            node.port(),
                                            facts.instance(),
                                            result.proof().text(),
                                            clock.instant()));
                    if (next.system() == null
                            && node.name().equals(knownServers.topology().primary())) {
                        next = new Identities(facts.system(), next.nodes(), next.routes());
                    }
                    return List.of(Change.put(key, snapshot.get(key), next));
                });
        if (written) {
            LOG.infof(
                    "server identified cluster=%s node=%s address=%s proof=%s",
                    cluster, node.name(), node.endpoint(), result.proof());
        }
    }

    /**
     * Records a server that answers at the primary's address but is not the primary, unless the
     * node's entry has changed since {@code knownServers} was read.
     */
    void reject(KnownServers knownServers, String node, ServerInstance server) {
        NodeIdentity known = knownServers.identities().nodes().get(node);
        if (known == null || known.rejects(server)) {
            return;
        }
        write(snapshot -> {
            Identities stored = snapshot.value(key);
            return stored == null
                            || restoredSinceLastWrite(snapshot)
                            || !known.equals(stored.nodes().get(node))
                    ? List.of()
                    : List.of(
                            Change.put(
                                    key,
                                    snapshot.get(key),
                                    stored.with(node, known.withRejected(server))));
        });
    }

    /**
     * Records the IP address at which the source node reaches the target node, unless the target's
     * entry has changed since that route was tested.
     *
     * @param address the IP address, or null to remove the route
     * @return whether the route was recorded
     */
    boolean recordRoute(
            KnownServers knownServers, String source, String target, @Nullable String address) {
        boolean written =
                write(snapshot -> {
                    Identities stored = snapshot.value(key);
                    return stored == null
                                    || restoredSinceLastWrite(snapshot)
                                    || !Objects.equals(
                                            stored.nodes().get(target),
                                            knownServers.identities().nodes().get(target))
                            ? List.of()
                            : List.of(
                                    Change.put(
                                            key,
                                            snapshot.get(key),
                                            stored.withRoute(source, target, address)));
                });
        if (written) {
            LOG.infof(
                    "replication route changed cluster=%s from=%s to=%s hostaddr=%s",
                    cluster, source, target, address);
        }
        return written;
    }

    private boolean write(Function<ClusterSnapshot, List<Change<?>>> plan) {
        writeLock.lock();
        try {
            List<Change<?>> changes = plan.apply(ClusterSnapshot.read(store, cluster));
            return !changes.isEmpty() && store.commit(leaderGuard, changes).isPresent();
        } finally {
            writeLock.unlock();
        }
    }
}
