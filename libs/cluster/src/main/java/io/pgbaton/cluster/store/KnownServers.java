package io.pgbaton.cluster.store;

import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.NodeIdentity;
import io.pgbaton.cluster.domain.PrimaryCheck;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the server that responds at a node's address is the one that was identified as
 * that node (docs/design/failover.md, I16). The decision needs no other server, so every service
 * applies it to every new connection.
 *
 * @param declared the cluster file, with the addresses as declared
 */
public record KnownServers(ClusterSpec declared, Identities identities, Topology topology) {

    /**
     * Returns the known servers, or null if servers are not identified: the cluster is not adopted,
     * Patroni manages it, or the identities are not recorded yet.
     */
    public static @Nullable KnownServers of(
            @Nullable ClusterSpec declared,
            @Nullable Identities identities,
            @Nullable Topology topology) {
        if (declared == null
                || identities == null
                || topology == null
                || declared.engine() != ClusterSpec.Engine.STREAMING) {
            return null;
        }
        // After a major upgrade the identities are those of the other side until they are replaced.
        boolean current = identities.nodes().containsKey(topology.primary());
        return current ? new KnownServers(declared, identities, topology) : null;
    }

    /** Returns identities that accept the first server that answers at each declared address. */
    public static Identities atDeclaredAddresses(ClusterSpec spec, Instant now) {
        Map<String, NodeIdentity> nodes = new TreeMap<>();
        spec.allNodes()
                .forEach(node ->
                        nodes.put(
                                node.name(),
                                new NodeIdentity(node.host(), node.port(), null, "declared", now)));
        return new Identities(null, nodes);
    }

    /** Returns the cluster file with each node at the address where it was last identified. */
    public ClusterSpec effective() {
        return declared.mapNodes(this::effective);
    }

    /** Returns a node at the address where it was last identified. */
    public ClusterSpec.Node effective(ClusterSpec.Node node) {
        NodeIdentity known = identities.nodes().get(node.name());
        return known == null ? node : node.at(known.host(), known.port());
    }

    /** Returns the identified server of a node; null if there is none. */
    public @Nullable ServerInstance server(String node) {
        NodeIdentity known = identities.nodes().get(node);
        return known == null ? null : known.server();
    }

    /** Returns whether a server has the same start time as the node's identified server. */
    public boolean isRecorded(String node, ServerFacts facts) {
        ServerInstance known = server(node);
        return known != null && known.sameRun(facts.instance());
    }

    /**
     * Returns why the server at a node's effective address must not be used as that node; empty if
     * it may.
     */
    public Optional<String> rejectionReason(String node, ServerFacts facts) {
        if (isRecorded(node, facts)) {
            return Optional.empty();
        }
        NodeIdentity identity = identities.nodes().get(node);
        if (identity == null) {
            return Optional.of("the node is new, and its server has not been identified yet");
        }
        ServerInstance known = identity.server();
        boolean other =
                identity.rejects(facts.instance())
                        || (known != null && !known.sameAddress(facts.instance()));
        return contradiction(node, facts)
                .or(() -> asynchronousPrimaryObjection(node, facts))
                .or(() -> standbyAtPrimaryAddressObjection(node, facts))
                .or(() ->
                        other
                                ? Optional.of(
                                        "it is not the server that was last identified as " + node)
                                : Optional.empty());
    }

    /**
     * Returns why a server cannot be this node, regardless of any other proof or claim; empty if it
     * can.
     */
    public Optional<String> contradiction(String node, ServerFacts facts) {
        String system = identities.system();
        if (system != null && !system.equals(facts.system())) {
            return Optional.of(
                    "it belongs to another cluster (system identifier %s instead of %s)"
                            .formatted(facts.system(), system));
        }
        for (ClusterSpec.Node other : declared.allNodes()) {
            if (!other.name().equals(node) && isRecorded(other.name(), facts)) {
                return Optional.of("it is node " + other.name());
            }
        }
        if (claimsPrimary(node, facts) && facts.timeline() != topology.timeline()) {
            return Optional.of(
                    "it is a primary on timeline %d, and the primary of epoch %s is on timeline %d"
                            .formatted(facts.timeline(), topology.epoch(), topology.timeline()));
        }
        return Optional.empty();
    }

    /**
     * Returns an objection if the server claims to be the primary, but commits without waiting for
     * standbys although it should.
     */
    public Optional<String> asynchronousPrimaryObjection(String node, ServerFacts facts) {
        return claimsPrimary(node, facts) && alwaysSynchronous() && !facts.waitsForStandbys()
                ? Optional.of(
                        "it is a primary with empty synchronous_standby_names, unlike " + node)
                : Optional.empty();
    }

    /**
     * Returns an objection if a server at the primary's address is in recovery. A restored copy
     * starts in recovery, and keeps its start time when it is promoted.
     */
    private Optional<String> standbyAtPrimaryAddressObjection(String node, ServerFacts facts) {
        return isSealedPrimary(node, facts) && facts.standby() && server(node) != null
                ? Optional.of("it is in recovery, and " + node + " is the primary")
                : Optional.empty();
    }

    /** Returns whether a server responds at the primary's address but is not that primary. */
    public boolean posesAsPrimary(String node, ServerFacts facts) {
        return isSealedPrimary(node, facts) && rejectionReason(node, facts).isPresent();
    }

    /** Returns the condition by which pools recognize the primary. */
    public PrimaryCheck primaryCheck() {
        return new PrimaryCheck(
                server(topology.primary()), topology.timeline(), alwaysSynchronous());
    }

    /**
     * Returns whether the topology describes this server as its primary. A server with a later
     * promise has taken part in a later recovery or restore, so the topology no longer applies to
     * it.
     */
    private boolean isSealedPrimary(String node, ServerFacts facts) {
        return node.equals(topology.primary()) && facts.promised().compareTo(topology.epoch()) <= 0;
    }

    private boolean claimsPrimary(String node, ServerFacts facts) {
        return isSealedPrimary(node, facts) && !facts.standby();
    }

    private boolean alwaysSynchronous() {
        return declared.durability().whenShort() == ClusterSpec.WhenShort.BLOCK
                && topology.appliedRules().stream().allMatch(QuorumRule::synchronous);
    }
}
