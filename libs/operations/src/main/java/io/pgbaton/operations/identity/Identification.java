package io.pgbaton.operations.identity;

import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.StartToken;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.operations.identity.IdentityResult.Identified;
import io.pgbaton.operations.identity.IdentityResult.Proof;
import io.pgbaton.operations.identity.IdentityResult.Rejected;
import io.pgbaton.operations.identity.IdentityResult.Unreachable;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the server at a node's declared address is that node (docs/design/failover.md,
 * "Identifying servers"). Changes nothing on any server. Both {@code pgbaton apply} and the decider
 * use this class.
 */
public final class Identification {

    private final Server.Connector connector;
    private final StreamProof stream;
    private final KnownServers knownServers;

    /**
     * Creates an identification that logs in as the given role.
     *
     * @param role the control role or the monitor role
     * @param timeout the timeout for each connection attempt and each statement
     * @param sleep waits for the given number of milliseconds
     */
    public Identification(
            NodeDialer dialer,
            ClusterSpec.Role role,
            Duration timeout,
            LongConsumer sleep,
            KnownServers knownServers) {
        this(SqlServer.connector(dialer, role, timeout), sleep, knownServers);
    }

    Identification(Server.Connector connector, LongConsumer sleep, KnownServers knownServers) {
        this.connector = connector;
        this.stream = new StreamProof(sleep);
        this.knownServers = knownServers;
    }

    /**
     * Identifies the server at a node's declared address.
     *
     * @param token supplies the token of the node's latest start, or null; called only if needed
     * @param recovering whether a journal is open, so that the topology may be out of date
     */
    public IdentityResult identify(
            String name, Supplier<@Nullable StartToken> token, boolean recovering) {
        ClusterSpec.Node node = knownServers.declared().nodeOrThrow(name);
        try (Server candidate = connector.open(node.address())) {
            IdentityResult byAddress = identifyByAddress(node, candidate.facts());
            return byAddress != null ? byAddress : byProof(name, candidate, token, recovering);
        } catch (NodeException e) {
            return new Unreachable(e);
        }
    }

    /** Returns whether a node's identified server accepts a session from this process. */
    public boolean reaches(String node) {
        try (Server server = connectToIdentified(node)) {
            return server != null;
        }
    }

    /**
     * Identifies or rejects the server without consulting other nodes. Returns null if a proof is
     * needed.
     */
    private @Nullable IdentityResult identifyByAddress(ClusterSpec.Node node, ServerFacts facts) {
        String name = node.name();
        if (knownServers.isRecorded(name, facts)) {
            return new Identified(facts, Proof.SAME_SERVER);
        }
        Optional<String> contradiction = knownServers.contradiction(name, facts);
        if (contradiction.isPresent()) {
            return new Rejected(facts, contradiction.get(), false);
        }
        ClusterSpec.Node before = knownServers.effective(node);
        if (before.equals(node)) {
            return knownServers.rejectionReason(name, facts).isEmpty()
                    ? new Identified(facts, Proof.SAME_ADDRESS)
                    : null;
        }
        try (Server previous = connectToIdentified(name)) {
            if (previous == null) {
                return null;
            }
            return previous.facts().instance().sameRun(facts.instance())
                    ? new Identified(facts, Proof.SAME_SERVER)
                    : new Rejected(
                            facts,
                            "it is another server: %s is still running at %s"
                                    .formatted(name, before.endpoint()),
                            false);
        }
    }

    private IdentityResult byProof(
            String node, Server candidate, Supplier<@Nullable StartToken> token, boolean recovering)
            throws NodeException {
        ServerFacts facts = candidate.facts();
        Witness witness =
                node.equals(knownServers.topology().primary())
                        ? evidenceFromStandbys(candidate)
                        : evidenceFromPrimary(node, candidate);
        if (witness.objection() != null) {
            return new Rejected(facts, witness.objection(), false);
        }
        Optional<String> unarmed = knownServers.asynchronousPrimaryObjection(node, facts);
        if (unarmed.isEmpty() && hasUnusedToken(node, facts, token.get())) {
            return new Identified(facts, Proof.START_TOKEN);
        }
        if (witness.replicates() && !recovering) {
            return new Identified(facts, Proof.REPLICATION);
        }
        boolean isNew = !knownServers.identities().nodes().containsKey(node);
        if (isNew && knownServers.declared().isRemote(node) && facts.standby()) {
            // Its start token is in the other site's etcd, and it cannot stream without a slot.
            return new Identified(facts, Proof.FAR_STANDBY);
        }
        if (unarmed.isPresent()) {
            return new Rejected(facts, unarmed.get(), false);
        }
        return new Rejected(
                facts,
                missingProof(node, facts)
                        + ", and pgbaton node prepare did not start it as "
                        + node,
                true);
    }

    private String missingProof(String node, ServerFacts facts) {
        if (!facts.standby()) {
            return "it is a primary that no identified standby streams from";
        }
        return node.equals(knownServers.topology().primary())
                ? "it is in recovery although " + node + " is the primary"
                : "it is a standby that does not stream from the identified primary, or has not caught up with it";
    }

    /**
     * Returns whether the server has the node's latest start token, and the recorded server has
     * another one. A token counts only once, because every copy made after a start contains it.
     */
    private boolean hasUnusedToken(String node, ServerFacts facts, @Nullable StartToken latest) {
        ServerInstance recorded = knownServers.server(node);
        return latest != null
                && latest.token().equals(facts.instance().startToken())
                && (recorded == null || !recorded.startToken().equals(latest.token()));
    }

    /**
     * The evidence that identified nodes provide about a server that is being identified (the
     * candidate).
     *
     * @param objection why the candidate cannot be the node; null if there is no such evidence
     * @param replicates whether the candidate replicates with an identified node
     */
    private record Witness(@Nullable String objection, boolean replicates) {
        static final Witness NONE = new Witness(null, false);
    }

    /** Queries the identified primary for evidence about a server that is declared as a standby. */
    private Witness evidenceFromPrimary(String node, Server candidate) throws NodeException {
        Replication own = candidate.replication();
        try (Server primary = connectToIdentified(knownServers.topology().primary())) {
            if (primary == null || primary.facts().standby()) {
                return Witness.NONE;
            }
            Replication upstream = primary.replication();
            String slot = slot(node);
            boolean slotTaken = upstream.activeSlots().contains(slot);
            boolean nameTaken = upstream.senders().contains(node.toLowerCase(Locale.ROOT));
            if ((slotTaken && !own.streamsThrough(slot)) || (nameTaken && own.receiver() == null)) {
                return new Witness(
                        "another server is streaming from the primary as " + node, false);
            }
            // I12: a server that replaces a node must also refuse the deciders of earlier
            // epochs.
            boolean promised =
                    !knownServers.identities().nodes().containsKey(node)
                            || candidate
                                            .facts()
                                            .promised()
                                            .compareTo(knownServers.topology().epoch())
                                    >= 0;
            return new Witness(null, promised && stream.verify(candidate, primary));
        }
    }

    /**
     * Queries the identified standbys for evidence about a server at the primary's declared
     * address.
     */
    private Witness evidenceFromStandbys(Server candidate) throws NodeException {
        if (candidate.facts().standby()) {
            return Witness.NONE;
        }
        boolean replicates = false;
        for (ClusterSpec.Node node : knownServers.declared().nodes()) {
            if (node.name().equals(knownServers.topology().primary())) {
                continue;
            }
            try (Server standby = connectToIdentified(node.name())) {
                Witness witness =
                        standby == null ? Witness.NONE : standby(node.name(), standby, candidate);
                if (witness.objection() != null) {
                    return witness;
                }
                replicates |= witness.replicates();
            }
        }
        return new Witness(null, replicates);
    }

    private Witness standby(String node, Server standby, Server candidate) throws NodeException {
        // A standby with another promise may hold WAL of another epoch.
        if (!standby.facts().standby()
                || !standby.facts().promised().equals(candidate.facts().promised())) {
            return Witness.NONE;
        }
        Replication follower = standby.replication();
        Replication own = candidate.replication();
        if (!own.position().atLeast(follower.position())) {
            return new Witness(
                    "it lacks WAL that %s has received (%s < %s)"
                            .formatted(node, own.position(), follower.position()),
                    false);
        }
        if (!follower.streamsThrough(slot(node))) {
            return Witness.NONE;
        }
        return own.activeSlots().contains(slot(node))
                ? new Witness(null, stream.verify(standby, candidate))
                : new Witness(node + " is streaming from another server", false);
    }

    private String slot(String node) {
        return SlotNames.of(knownServers.topology().epoch(), node);
    }

    /** Opens a session to a node's identified server; returns null if that is not possible. */
    private @Nullable Server connectToIdentified(String node) {
        Optional<ClusterSpec.Node> declared = knownServers.declared().node(node);
        if (declared.isEmpty()) {
            return null;
        }
        try {
            Server server = connector.open(knownServers.effective(declared.get()).address());
            if (knownServers.rejectionReason(node, server.facts()).isEmpty()) {
                return server;
            }
            server.close();
            return null;
        } catch (NodeException e) {
            return null;
        }
    }
}
