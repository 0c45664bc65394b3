package io.pgbaton.connect.node;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.time.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The locked control session of invariant I11, which is the only way to change a node.
 *
 * <ol>
 *   <li>The session is one direct connection, always to database {@code postgres}, because advisory
 *       locks are per database (T5).
 *   <li>It terminates every other control session on the node, whether that holds the lock or waits
 *       for it, and waits until they have exited.
 *   <li>It takes the lock and then reads the node's promise. Opening fails if that promise is
 *       higher than the session's own.
 *   <li>It releases the lock only by disconnecting, and no statement is ever retried in another
 *       session.
 * </ol>
 *
 * <p>The decider's lease is checked before each statement ({@link StepGuard}). The statement's
 * timeout is shorter than the lease margin that was checked.
 */
public final class ControlSession implements AutoCloseable {

    /**
     * The {@code application_name} by which a later control session finds and terminates this one.
     */
    public static final String APPLICATION_NAME = "pgbaton-control";

    /** The key of the advisory lock. */
    public static final int LOCK_KEY = 4242;

    /** The database that all control sessions use. */
    public static final String DATABASE = "postgres";

    /**
     * A query that terminates all other control sessions, and tries to take the lock only if there
     * were none.
     */
    private static final String TERMINATE_OTHERS_OR_LOCK =
            """
            with others as materialized (
              select pg_terminate_backend(pid) from (
                select pid from pg_stat_activity
                 where application_name = '%1$s' and backend_type = 'client backend'
                union
                select l.pid from pg_locks l join pg_database d on d.oid = l.database
                 where l.locktype = 'advisory' and l.objid = %2$d and d.datname = '%3$s'
              ) every where pid <> pg_backend_pid()
            )
            select case when (select count(*) from others) = 0
                        then pg_try_advisory_lock(%2$d) else false end
            """
                    .formatted(APPLICATION_NAME, LOCK_KEY, DATABASE);

    private static final String LOCK_IF_FREE = "select pg_try_advisory_lock(" + LOCK_KEY + ")";

    private final NodeAddress address;
    private final Session session;
    private final Promise ownPromise;
    private final StepGuard guard;
    private final Duration step;
    private final Map<String, String> own = new ConcurrentHashMap<>();
    private Promise promised = Promise.NONE;

    private ControlSession(
            NodeAddress address,
            Session session,
            Promise ownPromise,
            StepGuard guard,
            Duration step) {
        this.address = address;
        this.session = session;
        this.ownPromise = ownPromise;
        this.guard = guard;
        this.step = step;
    }

    /**
     * Opens a control session and takes the node's lock, terminating any other control session.
     *
     * @param ownPromise the promise (epoch and token) of the decider on whose behalf the session
     *     acts
     * @param step the timeout of each statement; opening takes at most three times as long
     * @throws HigherPromiseException if the node has a higher promise
     * @throws StepGuard.LeadershipLost if too little of the lease remains for a statement
     */
    public static ControlSession open(
            NodeDialer dialer,
            NodeAddress address,
            Login login,
            Promise ownPromise,
            StepGuard guard,
            Duration step)
            throws NodeException {
        long deadline = System.nanoTime() + step.toNanos() * 3;
        return open(
                        dialer,
                        address,
                        login,
                        ownPromise,
                        guard,
                        step,
                        control -> {
                            control.takeLock(deadline);
                            return true;
                        })
                .orElseThrow();
    }

    /**
     * Opens a control session as {@link #open} does, for work that can wait: takes the lock only if
     * it is free, and terminates no other session. A session opened with {@link #open} terminates
     * this one, never the reverse.
     *
     * @return the session, or empty if another session holds the lock
     */
    public static Optional<ControlSession> openIfFree(
            NodeDialer dialer,
            NodeAddress address,
            Login login,
            Promise ownPromise,
            StepGuard guard,
            Duration step)
            throws NodeException {
        return open(
                dialer,
                address,
                login,
                ownPromise,
                guard,
                step,
                control -> control.execute(LOCK_IF_FREE).isTrue());
    }

    /** A strategy for taking the node's lock. */
    @FunctionalInterface
    private interface Locking {
        boolean lock(ControlSession control) throws NodeException;
    }

    private static Optional<ControlSession> open(
            NodeDialer dialer,
            NodeAddress address,
            Login login,
            Promise ownPromise,
            StepGuard guard,
            Duration step,
            Locking locking)
            throws NodeException {
        guard.check(step);
        Session session = dialer.connect(address, login, step);
        boolean opened = false;
        try {
            ControlSession control = new ControlSession(address, session, ownPromise, guard, step);
            // Also check the promise before terminating any session: an outdated decider must not
            // terminate a newer decider's session.
            control.failIfHigherPromise();
            if (locking.lock(control)) {
                control.failIfHigherPromise();
                opened = true;
                return Optional.of(control);
            }
            return Optional.empty();
        } finally {
            if (!opened) {
                session.abort();
            }
        }
    }

    private void failIfHigherPromise() throws NodeException {
        promised = readPromise();
        if (promised.forbids(ownPromise)) {
            throw new HigherPromiseException(address.node(), promised, ownPromise);
        }
    }

    /** Returns the login parameters for a control session. */
    public static Login login(ClusterSpec.Role role) {
        return new Login(role, DATABASE, APPLICATION_NAME, false);
    }

    private void takeLock(long deadline) throws NodeException {
        while (!execute(TERMINATE_OTHERS_OR_LOCK).isTrue()) {
            if (System.nanoTime() - deadline > 0) {
                throw new NodeException(
                        NodeException.Kind.REJECTED,
                        null,
                        address + ": timed out waiting for another control session to terminate");
            }
            Wait.beforeRetry(Duration.ofMillis(1));
        }
    }

    /** Checks the lease, and then executes one statement. */
    public Rows execute(String sql) throws NodeException {
        guard.check(step);
        return session.query(sql, step);
    }

    /**
     * Checks the lease, and then sends a statement together with read-only queries that run right
     * after it, without a round trip in between.
     */
    public List<Rows> execute(String sql, String... queries) throws NodeException {
        guard.check(step);
        List<String> all = new ArrayList<>(List.of(queries));
        all.addFirst(sql);
        return session.query(all, step);
    }

    /**
     * Returns the node's promise, read from its configuration files, because any role can override
     * the loaded value in its own session.
     */
    public Promise readPromise() throws NodeException {
        return Promise.parse(fileSetting(Promise.SETTING));
    }

    /**
     * Returns a setting's current value in the configuration files, whether or not it has been
     * loaded, or null if no file sets it.
     */
    public @Nullable String fileSetting(String name) throws NodeException {
        return execute(FileSettings.query(name)).single();
    }

    /**
     * Returns the current values of settings in the configuration files, whether or not they have
     * been loaded. Settings that no file sets are omitted.
     */
    public Map<String, String> fileSettings(String... names) throws NodeException {
        Rows rows = execute(FileSettings.query(List.of(names)));
        Map<String, String> settings = new HashMap<>();
        for (int row = 0; row < rows.size(); row++) {
            String setting = rows.get(row, "setting");
            if (setting != null) {
                settings.put(rows.text(row, "name"), setting);
            }
        }
        return settings;
    }

    /**
     * Writes this session's promise to the node. This never lowers the promise (I12): the session
     * would not have opened if the node had a higher one when the lock was taken, and the lock
     * excludes other sessions.
     */
    public void raisePromise() throws NodeException {
        if (promised.equals(ownPromise)) {
            // This decider has already raised the promise, so avoid rewriting and syncing the file.
            return;
        }
        set(Promise.SETTING, ownPromise.toString());
        promised = ownPromise;
    }

    /**
     * Rewrites the node's current promise unchanged, which proves that the node can write a setting
     * to its configuration files.
     */
    public void rewritePromise() throws NodeException {
        if (!promised.equals(Promise.NONE)) {
            set(Promise.SETTING, promised.toString());
        }
    }

    /** Runs {@code ALTER SYSTEM SET}. The value takes effect only after {@link #reload}. */
    public void set(String setting, String value) throws NodeException {
        alterSystem(setting, "alter system set " + setting + " = " + Sql.literal(value));
    }

    /**
     * Runs {@code SET} for this session only, unless this method has already set the same value.
     *
     * @param value a value that needs no quoting
     */
    public void setOnce(String setting, String value) throws NodeException {
        if (!value.equals(own.get(setting))) {
            execute("set " + setting + " = " + value);
            own.put(setting, value);
        }
    }

    /** Runs {@code ALTER SYSTEM RESET} for a setting. */
    public void reset(String setting) throws NodeException {
        alterSystem(setting, "alter system reset " + setting);
    }

    /** Runs an {@code ALTER SYSTEM} statement that the caller has built for a setting. */
    public void alterSystem(String setting, String statement) throws NodeException {
        AlterSystem.run(this::execute, setting, statement);
    }

    /**
     * Signals the postmaster to reload its configuration files. The reload is asynchronous, so each
     * step waits for its own effect.
     *
     * @throws NodeException if the statement fails or the postmaster could not be signaled
     */
    public void reload() throws NodeException {
        if (!execute("select pg_reload_conf()").isTrue()) {
            throw new NodeException(
                    NodeException.Kind.SQL,
                    null,
                    address + ": cannot signal the postmaster to reload its configuration");
        }
    }

    /** Returns the address of the node to which this session is connected. */
    public NodeAddress address() {
        return address;
    }

    /** Returns the promise of the decider on whose behalf this session acts. */
    public Promise ownPromise() {
        return ownPromise;
    }

    /** Returns the timeout of each statement. */
    public Duration statementTimeout() {
        return step;
    }

    /** Returns whether the connection is still open. */
    public boolean isOpen() {
        return session.isOpen();
    }

    /** Disconnects immediately, which releases the lock. */
    @Override
    public void close() {
        session.abort();
    }
}
