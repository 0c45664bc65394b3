package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.PasswordFile;
import io.pgbaton.cluster.spec.UnusablePasswordFile;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.operations.identity.Identification;
import io.pgbaton.operations.identity.IdentityResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Contacts the servers at the addresses that a cluster file adds or changes, before the file is
 * stored (docs/design/failover.md, I16). Changes nothing. An instance is used once.
 */
final class ServerCheck {

    static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final NodeDialer dialer;
    private final LongConsumer sleep;
    private final ClusterSnapshot snapshot;
    private final KnownServers knownServers;
    private final Trust trust;

    private final List<String> objections = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<String> unchecked = new ArrayList<>();
    private final List<String> trusted = new ArrayList<>();

    /**
     * Creates a check for one cluster file.
     *
     * @param knownServers the identified servers, with the new file as the declared one
     */
    ServerCheck(
            NodeDialer dialer,
            LongConsumer sleep,
            ClusterSnapshot snapshot,
            KnownServers knownServers,
            Trust trust) {
        this.dialer = dialer;
        this.sleep = sleep;
        this.snapshot = snapshot;
        this.knownServers = knownServers;
        this.trust = trust;
    }

    /** Returns the nodes that are new, trusted, or at an address that is not in use for them. */
    static List<ClusterSpec.Node> nodesToCheck(
            ClusterSpec before, KnownServers knownServers, Trust trust) {
        return knownServers.declared().allNodes().stream()
                .filter(node ->
                        trust.nodes().contains(node.name())
                                || before.node(node.name())
                                        .map(old ->
                                                !old.address().equals(node.address())
                                                        && !isInUse(knownServers, node))
                                        .orElse(true))
                .toList();
    }

    private static boolean isInUse(KnownServers knownServers, ClusterSpec.Node node) {
        return knownServers.identities().nodes().containsKey(node.name())
                && knownServers.effective(node).equals(node);
    }

    ServerReport run(List<ClusterSpec.Node> nodes) {
        ClusterSpec.Credentials credentials = knownServers.declared().credentials();
        Optional<ClusterSpec.Role> role =
                Stream.of(credentials.control(), credentials.monitor())
                        .filter(ServerCheck::hasPassword)
                        .findFirst();
        for (ClusterSpec.Node node : nodes) {
            if (role.isPresent()) {
                identify(
                        new Identification(dialer, role.get(), TIMEOUT, sleep, knownServers), node);
            } else {
                ping(node);
            }
        }
        return new ServerReport(objections, notes, unchecked, new Trust(trusted, trust.reason()));
    }

    static boolean hasPassword(ClusterSpec.Role role) {
        try {
            PasswordFile.read(role.passwordFile());
            return true;
        } catch (UnusablePasswordFile e) {
            return false;
        }
    }

    private void identify(Identification identification, ClusterSpec.Node node) {
        String name = node.name();
        Journal journal = snapshot.value(Key.recovery(snapshot.cluster()));
        IdentityResult result =
                identification.identify(
                        name,
                        () -> snapshot.value(Key.startToken(snapshot.cluster(), name)),
                        journal != null && !journal.phase().terminal());
        switch (result) {
            case IdentityResult.Identified identified ->
                    notes.add(
                            "%s is identified at %s: %s%s"
                                    .formatted(
                                            name,
                                            node.endpoint(),
                                            identified.proof().text(),
                                            isTrusted(node) ? "; --trust is not needed" : ""));
            case IdentityResult.Rejected rejected when rejected.overridable() && isTrusted(node) ->
                    override(node);
            case IdentityResult.Rejected rejected ->
                    objections.add(
                            "the server at %s is not identified as %s: %s. Correct the address%s"
                                    .formatted(
                                            node.endpoint(),
                                            name,
                                            rejected.why(),
                                            rejected.overridable()
                                                    ? "; or, if that server is %s, add: --trust %s --reason TEXT"
                                                            .formatted(name, name)
                                                    : isTrusted(node)
                                                            ? "; --trust cannot override this"
                                                            : ""));
            case IdentityResult.Unreachable(NodeException cause) ->
                    unreachable(identification, node, cause);
        }
    }

    private void unreachable(
            Identification identification, ClusterSpec.Node node, NodeException cause) {
        String name = node.name();
        ClusterSpec.Node used = knownServers.effective(node);
        if (!used.equals(node) && identification.reaches(name)) {
            objections.add(
                    "cannot connect to %s; %s is still running at %s. Correct the address, or move the node first"
                            .formatted(cause.getMessage(), name, used.endpoint()));
        } else if (cause.kind() == NodeException.Kind.REFUSED
                || knownServers.declared().nodes().stream()
                        .anyMatch(other -> identification.reaches(other.name()))) {
            handleUnreachable(node, cause);
        } else {
            notChecked(node, "this host cannot log in to any node (" + cause.getMessage() + ")");
        }
    }

    private void ping(ClusterSpec.Node node) {
        try {
            dialer.ping(
                    node.address(),
                    Login.readOnly(
                            knownServers.declared().credentials().control(),
                            ControlSession.DATABASE),
                    TIMEOUT);
        } catch (NodeException e) {
            if (e.kind() == NodeException.Kind.REFUSED) {
                handleUnreachable(node, e);
                return;
            }
        }
        notChecked(
                node,
                "this host has neither the control role's password file nor the monitor role's");
    }

    /**
     * Handles a node at whose address no server answers. A new node is accepted, because it must be
     * declared before {@code pgbaton node prepare} can clone and start it.
     */
    private void handleUnreachable(ClusterSpec.Node node, NodeException cause) {
        if (isTrusted(node)) {
            override(node);
        } else if (isNew(node)) {
            notes.add(
                    "cannot connect to the new node %s; it will be used once its server is identified"
                            .formatted(cause.getMessage()));
        } else {
            objections.add(
                    "cannot connect to %s. Correct the address, or start %s there first. To declare the address before the node runs, add: --trust %s --reason TEXT"
                            .formatted(cause.getMessage(), node.name(), node.name()));
        }
    }

    private void notChecked(ClusterSpec.Node node, String why) {
        if (isTrusted(node)) {
            override(node);
            return;
        }
        notes.add(
                "the server at %s was not checked: %s. It is used as %s only after the coordinator has identified it"
                        .formatted(node.endpoint(), why, node.name()));
        if (!isNew(node)) {
            unchecked.add(node.name());
        }
    }

    private void override(ClusterSpec.Node node) {
        trusted.add(node.name());
        notes.add(
                "the server at %s is trusted to be %s without proof; pgbaton history lists the override"
                        .formatted(node.endpoint(), node.name()));
    }

    private boolean isTrusted(ClusterSpec.Node node) {
        return trust.nodes().contains(node.name());
    }

    private boolean isNew(ClusterSpec.Node node) {
        return !knownServers.identities().nodes().containsKey(node.name());
    }
}
