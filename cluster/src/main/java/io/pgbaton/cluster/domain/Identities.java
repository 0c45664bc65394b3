package io.pgbaton.cluster.domain;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The identified servers of a cluster (docs/failover.md, I16).
 *
 * @param system the system identifier of the primary; null until the primary has answered
 * @param nodes by node name; a declared node without an entry has not been identified
 */
public record Identities(@Nullable String system, Map<String, NodeIdentity> nodes) {

    public Identities {
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
    }

    /** Returns these identities with one added or replaced. */
    public Identities with(String node, NodeIdentity identity) {
        Map<String, NodeIdentity> all = new TreeMap<>(nodes);
        all.put(node, identity);
        return new Identities(system, all);
    }

    /** Returns the identities of the given nodes only. */
    public Identities of(Collection<String> declared) {
        Map<String, NodeIdentity> kept = new TreeMap<>(nodes);
        kept.keySet().retainAll(declared);
        return new Identities(system, kept);
    }
}
