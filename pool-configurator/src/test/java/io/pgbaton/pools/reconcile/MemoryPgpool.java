package io.pgbaton.pools.reconcile;

import io.pgbaton.pools.domain.PgpoolBackend;
import io.pgbaton.pools.domain.ReachedNode;
import io.pgbaton.pools.domain.Target;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory pgpool in front of the nodes pg1 to pg3, which are its backends 1 to 3. It handles
 * commands as pgpool-II 4.6 does: it ignores a command to make a detached backend the primary,
 * rejects one that names the current primary, and searches for the primary whenever a backend is
 * attached.
 */
final class MemoryPgpool implements Pgpool {

    private static final Set<Integer> ALL = Set.of(1, 2, 3);

    private final List<String> orders = new ArrayList<>();
    private final Set<Integer> used = new TreeSet<>(ALL);
    private final Set<Integer> dead = new HashSet<>();
    private final Set<Integer> byPerson = new HashSet<>();
    private final Set<Integer> rejected = new HashSet<>();
    private @Nullable Integer leadsTo = 1;
    private int primary = 1;
    private int timeline = 1;
    private boolean deaf;
    private boolean closed;
    private boolean balanced;
    private boolean follows;
    private boolean foreign;
    private boolean onlyThePrimary;

    /** Promotes another node without pgpool noticing. */
    synchronized void promote(int node) {
        primary = node;
        timeline++;
    }

    synchronized void kill(int node) {
        dead.add(node);
    }

    /**
     * Sets the attached backends and the primary, as an operator, the watchdog or a stale
     * pgpool_status file might have left them.
     */
    synchronized void found(Set<Integer> uses, @Nullable Integer leading) {
        used.clear();
        used.addAll(uses);
        leadsTo = leading;
    }

    /** Sets whether an unidentified server answers at the primary's address. */
    synchronized void foreign(boolean is) {
        foreign = is;
    }

    @Override
    public synchronized Optional<Boolean> verifyPrimary(Target target) {
        return dead.contains(primary) ? Optional.empty() : Optional.of(!foreign);
    }

    /** Detaches a backend, as {@code pcp_detach_node} does. */
    @Override
    public synchronized void detach(int node) {
        used.remove(node);
        byPerson.add(node);
    }

    @Override
    public synchronized void replace(List<Integer> detach, int attach) {
        detach.forEach(this::detach);
        attach(attach);
    }

    /** Makes pgpool's health checks of a node fail from now on. */
    synchronized void reject(int node) {
        rejected.add(node);
        used.remove(node);
    }

    /** Sets whether PCP rejects all logins. */
    synchronized void deaf(boolean is) {
        deaf = is;
    }

    /**
     * Sets whether pgbaton's own sessions are rejected while clients' sessions work, as when pgpool
     * lacks TLS.
     */
    synchronized void closed(boolean is) {
        closed = is;
    }

    /** Sets whether pgbaton's own sessions reach a standby, whichever node is pgpool's primary. */
    synchronized void balanced(boolean is) {
        balanced = is;
    }

    /** Sets whether another member is the leader of this pgpool's watchdog. */
    synchronized void follows(boolean does) {
        follows = does;
    }

    @Override
    public synchronized boolean isWatchdogStandby() throws ConsoleFailure {
        listen();
        return follows;
    }

    /** Sets {@code load_balance_mode = off}. */
    synchronized void disableLoadBalancing() {
        onlyThePrimary = true;
    }

    @Override
    public synchronized boolean usesOnlyThePrimary() {
        return onlyThePrimary;
    }

    synchronized List<String> orders() {
        return List.copyOf(orders);
    }

    synchronized Set<Integer> used() {
        return Set.copyOf(used);
    }

    synchronized boolean leadsToThePrimary() {
        return written() == primary;
    }

    /**
     * Returns the backend that receives writes. Without a primary, that is the first attached
     * backend.
     */
    private int written() {
        return leadsTo != null && used.contains(leadsTo)
                ? leadsTo
                : used.stream().findFirst().orElse(0);
    }

    @Override
    public synchronized ReachedNode reached(Target target) throws ConsoleFailure {
        int reached = written();
        if (closed || reached == 0 || dead.contains(reached)) {
            throw new ConsoleFailure("no session", null);
        }
        return reached == primary && !balanced
                ? new ReachedNode(false, timeline, standbys(), !foreign)
                : new ReachedNode(true, 0, Set.of(), false);
    }

    @Override
    public synchronized boolean writesTo(Target target) throws ConsoleFailure {
        listen();
        return leadsTo != null && used.contains(leadsTo) && target.node().equals("pg" + leadsTo);
    }

    @Override
    public synchronized Set<String> standbysOf(Target target) {
        return standbys();
    }

    @Override
    public synchronized List<PgpoolBackend> backends() throws ConsoleFailure {
        listen();
        return ALL.stream()
                .sorted()
                .map(id -> new PgpoolBackend(id, "pg" + id, used.contains(id)))
                .toList();
    }

    @Override
    public synchronized Set<String> manuallyDetached(List<PgpoolBackend> backends, Set<String> well)
            throws ConsoleFailure {
        listen();
        Set<String> names = new HashSet<>();
        byPerson.forEach(id -> names.add("pg" + id));
        return names;
    }

    @Override
    public synchronized void attach(int backend) {
        orders.add("attach " + backend);
        if (!rejected.contains(backend)) {
            used.add(backend);
            byPerson.remove(backend);
        }
        if (used.contains(primary) && !dead.contains(primary)) {
            leadsTo = primary;
        }
    }

    /**
     * Makes a backend the primary. Afterwards, manually detached backends can no longer be
     * recognized.
     */
    @Override
    public synchronized void setPrimary(int backend) throws ConsoleFailure {
        orders.add("lead " + backend);
        if (leadsTo != null && leadsTo == backend) {
            throw new ConsoleFailure("specified node is already primary node", null);
        }
        if (used.contains(backend)) {
            leadsTo = backend;
            used.clear();
            used.add(backend);
            byPerson.clear();
        }
    }

    private void listen() throws ConsoleFailure {
        if (deaf) {
            throw new ConsoleFailure("does not take the password", null);
        }
    }

    private Set<String> standbys() {
        Set<String> names = new HashSet<>();
        ALL.stream()
                .filter(id -> id != primary && !dead.contains(id))
                .forEach(id -> names.add("pg" + id));
        return names;
    }
}
