package io.pgbaton.pools.domain;

import io.pgbaton.cluster.domain.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Computes the next actions that bring a PgBouncer to its declared state. The caller checks the
 * pool again after performing them, so an empty list of actions verifies the result.
 *
 * <ol>
 *   <li>An epoch lower than one that has been seen anywhere is refused (I7).
 *   <li>If clients must be queued, the databases are paused first.
 *   <li>The include file is replaced and reloaded, until all new connections go to the target.
 *   <li>The databases are resumed as soon as new connections go to the target, and not before. None
 *       stays paused without a reason, unless an operator paused it.
 *   <li>Remaining connections to other servers are closed, so that an old primary gets no traffic
 *       (I8).
 * </ol>
 *
 * @param cluster the cluster's name
 * @param target the server to which clients must be routed
 * @param databases the pool's databases that belong to this cluster
 * @param queue whether clients must be queued
 * @param byHand the databases that an operator has paused, which stay paused
 */
public record PgBouncerPlan(
        String cluster, Target target, List<String> databases, boolean queue, Set<String> byHand) {

    public PgBouncerPlan {
        databases = List.copyOf(databases);
        byHand = Set.copyOf(byHand);
    }

    /** Returns the include file that should be on disk. */
    public Fragment fragment() {
        return new Fragment(cluster, target, databases);
    }

    /**
     * Returns the reason why the pool must not be changed, or empty if it may be.
     *
     * @param seen the highest epoch known to this process or recorded for this pool in etcd
     * @param text the current content of the include file
     */
    public Optional<PgBouncerAction.Refuse> refusal(Epoch seen, String text) {
        if (seen.compareTo(target.epoch()) > 0) {
            return refuse(
                    "epoch "
                            + target.epoch()
                            + " is lower than epoch "
                            + seen
                            + ", which has already been applied to this pool");
        }
        Optional<Fragment.Header> header = Fragment.header(text);
        if (header.isPresent() && !header.get().cluster().equals(cluster)) {
            return refuse(
                    "the pool's include file belongs to cluster "
                            + header.get().cluster()
                            + "; give each pool its own include file (fragment), or remove the file");
        }
        if (header.isPresent() && header.get().epoch().compareTo(target.epoch()) > 0) {
            return refuse(
                    "the pool's include file has epoch "
                            + header.get().epoch()
                            + ", which is higher than the current epoch "
                            + target.epoch()
                            + "; if the file is wrong, remove it");
        }
        return Optional.empty();
    }

    /**
     * Returns the next actions, in order.
     *
     * @param seen the highest epoch seen so far
     */
    public List<PgBouncerAction> next(Epoch seen, PgBouncerSnapshot snapshot) {
        Optional<PgBouncerAction.Refuse> refusal = refusal(seen, snapshot.fragment());
        if (refusal.isPresent()) {
            return List.of(refusal.get());
        }
        List<PgBouncerAction> actions = new ArrayList<>();
        boolean routed = isRouted(snapshot);
        if (queue) {
            pauses(snapshot, actions);
        } else if (routed) {
            resumes(snapshot, actions);
        }
        if (!snapshot.fragment().equals(fragment().text())) {
            actions.add(new PgBouncerAction.WriteFragment(fragment()));
            actions.add(
                    routed && !queue
                            ? new PgBouncerAction.DeferredReload()
                            : new PgBouncerAction.Reload());
            return actions;
        }
        if (!routed) {
            actions.add(new PgBouncerAction.Reload());
            return actions;
        }
        if (!queue) {
            addKills(snapshot, actions);
        }
        return actions;
    }

    /**
     * Returns a description of how the pool differs from its declared state, or empty if it does
     * not.
     */
    public Optional<String> drift(PgBouncerSnapshot snapshot) {
        List<String> found = new ArrayList<>();
        if (snapshot.fragment().isEmpty()) {
            found.add("include file missing");
        } else if (!snapshot.fragment().equals(fragment().text())) {
            found.add("include file modified");
        }
        for (String name : databases) {
            DatabaseState database = snapshot.databases().get(name);
            if (database == null) {
                found.add(name + " missing");
            } else {
                if (!database.routesTo(target)) {
                    found.add(name + " routes to " + database.endpoint());
                }
                if (database.paused() != queue && !byHand.contains(name)) {
                    found.add(name + (queue ? " not paused" : " paused"));
                }
            }
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", found));
    }

    /** Returns a description of the declared state. */
    public String expectation() {
        return String.join(", ", databases)
                + " at "
                + target.endpoint()
                + (queue ? ", paused" : ", not paused");
    }

    private boolean isRouted(PgBouncerSnapshot snapshot) {
        return databases.stream()
                .map(name -> snapshot.databases().get(name))
                .allMatch(database -> database != null && database.routesTo(target));
    }

    private void pauses(PgBouncerSnapshot snapshot, List<PgBouncerAction> actions) {
        for (String name : databases) {
            DatabaseState database = snapshot.databases().get(name);
            if (database != null && !database.paused()) {
                actions.add(new PgBouncerAction.Pause(name));
            }
        }
    }

    private void resumes(PgBouncerSnapshot snapshot, List<PgBouncerAction> actions) {
        for (String name : databases) {
            DatabaseState database = snapshot.databases().get(name);
            if (database != null && database.paused() && !byHand.contains(name)) {
                actions.add(new PgBouncerAction.Resume(name));
            }
        }
    }

    /**
     * Adds actions that close the connections in use to servers other than the target. Only
     * connections that PgBouncer has marked for closing are included, as a reload does for all
     * connections to the old address. This way no client is disconnected merely because PgBouncer
     * resolves a host name differently than the configurator.
     */
    private void addKills(PgBouncerSnapshot snapshot, List<PgBouncerAction> actions) {
        if (snapshot.targetAddresses().isEmpty()) {
            return;
        }
        for (String name : databases) {
            List<ServerConnection> strays =
                    snapshot.servers().stream()
                            .filter(s -> s.database().equals(name))
                            .filter(s -> !reaches(s, snapshot))
                            .filter(s -> s.inUse() && s.closing())
                            .toList();
            if (!strays.isEmpty()) {
                actions.add(new PgBouncerAction.KillConnections(name, strays));
            }
        }
    }

    private boolean reaches(ServerConnection server, PgBouncerSnapshot snapshot) {
        return server.port() == target.port()
                && snapshot.targetAddresses().contains(server.address());
    }

    private static Optional<PgBouncerAction.Refuse> refuse(String reason) {
        return Optional.of(new PgBouncerAction.Refuse(reason));
    }
}
