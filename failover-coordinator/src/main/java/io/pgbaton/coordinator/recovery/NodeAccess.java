package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.ReplicationRoutes;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.connect.node.StepGuard;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Opens sessions to the nodes of one cluster on behalf of one promise (an epoch and a decider's
 * token).
 *
 * @param guard checked before every statement that changes a node
 */
public record NodeAccess(
        NodeDialer dialer,
        ClusterSpec spec,
        Promise promise,
        StepGuard guard,
        Timing timing,
        ReplicationRoutes routes) {

    /** Creates an access in which standbys resolve host names themselves. */
    public NodeAccess(
            NodeDialer dialer, ClusterSpec spec, Promise promise, StepGuard guard, Timing timing) {
        this(dialer, spec, promise, guard, timing, ReplicationRoutes.NONE);
    }

    /**
     * Returns a copy of this access whose guard also aborts the next step once {@code wanted}
     * returns false.
     */
    public NodeAccess whileWanted(BooleanSupplier wanted) {
        StepGuard both =
                step -> {
                    if (!wanted.getAsBoolean()) {
                        throw new Unwanted();
                    }
                    guard.check(step);
                };
        return new NodeAccess(dialer, spec, promise, both, timing, routes);
    }

    /** Thrown to abort a sequence of steps whose result is no longer needed. */
    private static final class Unwanted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Unwanted() {
            super("canceled, because the result is no longer needed", null, false, false);
        }
    }

    /** Opens a locked session, which is the only way to change a node (I11). */
    public ControlSession openControl(String node) throws NodeException {
        ClusterSpec.Role role = spec.credentials().control();
        return ControlSession.open(
                dialer, address(node), ControlSession.login(role), promise, guard, timing.step());
    }

    /**
     * Opens a locked session for work that is not urgent. Returns empty if another session holds
     * the lock, and does not terminate that session.
     */
    public Optional<ControlSession> openControlIfFree(String node) throws NodeException {
        ClusterSpec.Role role = spec.credentials().control();
        return ControlSession.openIfFree(
                dialer, address(node), ControlSession.login(role), promise, guard, timing.step());
    }

    /** Opens a new connection for inspecting a node. It does not take the control lock. */
    public Session openUnlocked(String node) throws NodeException {
        return dialer.connect(address(node), lookLogin(), timing.step());
    }

    /** Opens a new connection over the replication protocol, for inspecting a node. */
    public Session openReplication(String node) throws NodeException {
        return dialer.connect(address(node), lookLogin().asReplication(), timing.step());
    }

    /**
     * Waits until the postmaster has processed a previously requested reload: it has read its
     * configuration files and signaled its children [T13]. This is proof only if the session that
     * requested the reload still responds afterwards, because a server that is shutting down does
     * not reload. That session must also check which values the files contain.
     */
    public void awaitPostmaster(String node) throws NodeException {
        dialer.ping(address(node), lookLogin(), timing.step());
    }

    /**
     * Returns whether the postmaster has loaded this {@code synchronous_standby_names}, by reading
     * it on a new connection, which inherits the postmaster's values. This costs the server more
     * than {@link #awaitPostmaster}. In return, it also detects a file that was half written when
     * the postmaster reloaded, but complete when the requesting session read it.
     */
    public boolean hasLoaded(String node, StandbyNames names) throws NodeException {
        try (Session fresh = openUnlocked(node)) {
            return fresh.query(
                            "select current_setting('synchronous_standby_names') = "
                                    + Sql.literal(names.value()),
                            timing.step())
                    .isTrue();
        }
    }

    public NodeAddress address(String node) {
        return spec.nodeOrThrow(node).address();
    }

    private Login lookLogin() {
        return lookLogin(spec);
    }

    private static Login lookLogin(ClusterSpec spec) {
        ClusterSpec.Role role = spec.credentials().control();
        return Login.readOnly(role, ControlSession.DATABASE);
    }

    /** Returns the logins whose sessions may be opened in advance of the step that uses them. */
    public static List<Login> reusableLogins(ClusterSpec spec) {
        ClusterSpec.Role role = spec.credentials().control();
        return List.of(ControlSession.login(role), lookLogin(spec).asReplication());
    }
}
