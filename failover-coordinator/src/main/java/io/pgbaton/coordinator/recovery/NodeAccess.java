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
 * How the nodes of one cluster are reached in the name of one promise.
 *
 * @param guard asked before every statement that changes a node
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

    /** This access, but for steps that stop as soon as nobody wants them any more. */
    NodeAccess whileWanted(BooleanSupplier wanted) {
        StepGuard both =
                step -> {
                    if (!wanted.getAsBoolean()) {
                        throw new Unwanted();
                    }
                    guard.check(step);
                };
        return new NodeAccess(dialer, spec, promise, both, timing, routes);
    }

    /** Thrown in the middle of steps that are not wanted any more. */
    private static final class Unwanted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Unwanted() {
            super("not waited for any more", null, false, false);
        }
    }

    /** A locked session: the only way to change a node (I11). */
    public ControlSession control(String node) throws NodeException {
        ClusterSpec.Role role = spec.credentials().control();
        return ControlSession.open(
                dialer, address(node), ControlSession.login(role), promise, guard, timing.step());
    }

    /** A locked session for what can wait; empty where somebody has the lock, who is left alone. */
    public Optional<ControlSession> controlIfFree(String node) throws NodeException {
        ClusterSpec.Role role = spec.credentials().control();
        return ControlSession.openIfFree(
                dialer, address(node), ControlSession.login(role), promise, guard, timing.step());
    }

    /** A fresh connection that only looks; it takes no lock. */
    public Session look(String node) throws NodeException {
        return dialer.connect(address(node), lookLogin(), timing.step());
    }

    /** A fresh connection over the replication protocol, which only looks. */
    public Session replication(String node) throws NodeException {
        return dialer.connect(address(node), lookLogin().asReplication(), timing.step());
    }

    /**
     * Returns once the postmaster has read its files, and has signalled its children, where a
     * reload was asked for before [T13]. It counts where the session that asked answers after that:
     * a server that is ending reads nothing. What the files say is for that session to tell.
     */
    void awaitPostmaster(String node) throws NodeException {
        dialer.ping(address(node), lookLogin(), timing.step());
    }

    /**
     * Whether the postmaster has loaded these names: a fresh connection has its values. It asks
     * more of the server than {@link #awaitPostmaster}, and tells also of a file that was half
     * written at the reload, and whole when the session that asked read it.
     */
    public boolean hasLoaded(String node, StandbyNames names) throws NodeException {
        try (Session fresh = look(node)) {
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
        return Login.look(role, ControlSession.DATABASE);
    }

    /** The logins of sessions that may be older than the step they are used in. */
    public static List<Login> reusable(ClusterSpec spec) {
        ClusterSpec.Role role = spec.credentials().control();
        return List.of(ControlSession.login(role), lookLogin(spec).asReplication());
    }
}
