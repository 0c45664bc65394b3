package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.IdentityOverride;
import io.pgbaton.cluster.domain.NodeIdentity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.KnownServers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * An operator's assertion, made with {@code pgbaton apply --trust}, that the servers at the
 * declared addresses of the given nodes really are those nodes.
 */
public record Trust(List<String> nodes, String reason) {

    /** The absence of an override: no node is trusted without proof. */
    public static final Trust NONE = new Trust(List.of(), "");

    public Trust {
        nodes = nodes.stream().distinct().toList();
    }

    /**
     * Returns the changes that make the services accept the next server at each of these addresses,
     * and that record who decided so.
     */
    List<Change<?>> changes(
            ClusterSnapshot snapshot, KnownServers known, String author, Instant now) {
        if (nodes.isEmpty()) {
            return List.of();
        }
        List<Change<?>> changes = new ArrayList<>();
        Identities identities = known.identities();
        for (String name : nodes) {
            ClusterSpec.Node node = known.declared().nodeOrThrow(name);
            identities =
                    identities.with(
                            name,
                            new NodeIdentity(
                                    node.host(), node.port(), null, "trusted by " + author, now));
            changes.add(
                    Change.create(
                            Key.override(snapshot.cluster(), now, name),
                            new IdentityOverride(name, node.endpoint(), author, reason, now)));
        }
        Key<Identities> key = Key.identities(snapshot.cluster());
        changes.add(Change.put(key, snapshot.get(key), identities));
        return changes;
    }
}
