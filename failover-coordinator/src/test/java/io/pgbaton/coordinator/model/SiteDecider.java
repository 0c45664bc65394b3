package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.site.Baton;
import io.pgbaton.coordinator.domain.site.SiteNodeState;
import io.pgbaton.coordinator.domain.site.SiteRole;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Determines the tasks that the deciders of two sites start, using the production code's {@link
 * SiteRole} and {@link Baton}. Replaces {@code SiteEngine} in the model. An active site, and a
 * cluster with only one site, use {@link ModelDecider}.
 */
final class SiteDecider {
    private SiteDecider() {}

    /**
     * Returns all tasks that either decider may start now, based on fresh or on stale observations.
     * Any timeout may have expired, and a site may hand over the baton without a request, because
     * safety depends on neither. A site that would wait for a remote node continues as if that node
     * had responded.
     */
    static List<Task> mayBegin(World world) {
        if (world.farEtcd == null) {
            return ModelDecider.mayBegin(world);
        }
        Set<Task> tasks = new LinkedHashSet<>();
        for (Cluster site : world.cluster.sites()) {
            World here = world.at(site);
            SiteRole fresh = SiteObservations.fresh(here);
            SiteRole stale = SiteObservations.stale(here);
            mayBegin(here, fresh, tasks);
            if (stale.role() != fresh.role()) {
                mayBegin(here, stale, tasks);
            }
        }
        return List.copyOf(tasks);
    }

    private static void mayBegin(World world, SiteRole roleInputs, Set<Task> tasks) {
        switch (roleInputs.role()) {
            case SERVES, WAITS -> {
                tasks.addAll(ModelDecider.mayBegin(world));
                if (mayGive(world)) {
                    tasks.add(task(world, Task.What.GIVE));
                }
            }
            case GIVES -> {
                if (!world.busy()) {
                    tasks.add(task(world, Task.What.KEEP));
                }
            }
            case REPLACED -> {
                tasks.addAll(fences(world));
                if (!world.busy()) {
                    replaced(world, roleInputs).ifPresent(tasks::add);
                }
            }
            case FOLLOWS -> {
                tasks.addAll(fences(world));
                if (!world.busy()) {
                    follows(world, roleInputs, tasks);
                }
            }
        }
    }

    /**
     * Returns whether the active site may hand over the baton. The other site must have been the
     * standby site at some time, or it could not have requested it.
     */
    private static boolean mayGive(World world) {
        World remote = world.at(world.cluster.remote);
        return !world.busy()
                && world.budget.switchovers() > 0
                && world.epochLeft()
                && world.etcd.open().isEmpty()
                && world.etcd.topology().pending() == null
                && ModelDecider.serves(world, world.primary())
                && !remote.cluster.has(remote.primary());
    }

    private static void follows(World world, SiteRole roleInputs, Set<Task> tasks) {
        boolean awaits = world.etcd.open().filter(Journal::awaitingBaton).isPresent();
        if (awaits) {
            tasks.add(task(world, Task.What.STOP_AWAITING));
        } else if (world.budget.suspicions() > 0 && world.epochLeft()) {
            tasks.add(seen(world, Task.What.AWAIT, "", roleInputs.snapshot().newest()));
        }
        follow(world, world.etcd.topology().epoch()).ifPresent(tasks::add);
        if (!awaits && !world.epochLeft()) {
            return;
        }
        List<String> all =
                world.cluster.spec.nodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(node -> world.nodes[world.cluster.index(node)].standby)
                        .toList();
        for (String node : all) {
            // The observed promise may be stale, and the other standbys may or may not respond.
            List<Baton> batons =
                    SiteObservations.batons(
                            world.cluster, world.nodes[world.cluster.index(node)].log);
            for (Baton baton : batons) {
                if (baton.canBeTaken(
                        roleInputs.snapshot().sites(),
                        world.etcd.topology().epoch(),
                        Promise.NONE)) {
                    tasks.add(take(world, baton, node, List.of(node)));
                    tasks.add(take(world, baton, node, all));
                }
            }
        }
    }

    private static Task take(World world, Baton baton, String node, Collection<String> standbys) {
        List<String> seen = new ArrayList<>(List.of(baton.epoch().toString()));
        seen.addAll(standbys);
        return ModelDecider.task(world, Task.What.TAKE, node, seen, false);
    }

    /**
     * Returns the next task of a replaced site, which first records that it was replaced, and then
     * becomes the standby site.
     */
    private static Optional<Task> replaced(World world, SiteRole roleInputs) {
        return world.etcd.site().replacedIn().compareTo(roleInputs.ownEpoch()) > 0
                ? follow(world, roleInputs.ownEpoch())
                : Optional.of(seen(world, Task.What.REPLACED, "", roleInputs.otherSiteEpoch()));
    }

    private static Optional<Task> follow(World world, Epoch above) {
        Function<Topology, Task> following =
                theirs ->
                        new Task(
                                world.cluster,
                                world.etcd.token(),
                                Task.What.FOLLOW,
                                "",
                                List.of(),
                                false,
                                theirs);
        return SiteObservations.theirs(world)
                .filter(theirs -> theirs.epoch().compareTo(above) > 0)
                .map(following);
    }

    private static List<Task> fences(World world) {
        List<Task> tasks = new ArrayList<>();
        for (int i = 0; i < world.nodes.length; i++) {
            Node node = world.nodes[i];
            if (world.cluster.has(i)
                    && ModelDecider.serves(world, i)
                    && !node.readOnly
                    && !ModelDecider.runs(world, i)) {
                tasks.add(seen(world, Task.What.FENCE_OWN, world.cluster.name(i), node.promised));
            }
        }
        return tasks;
    }

    /**
     * Returns the task that the selected site's decider starts if it can observe every node.
     *
     * @param stuck whether it has already tried to continue the open journal, without success
     */
    static Optional<Task> next(World world, boolean stuck) {
        if (world.farEtcd == null) {
            return ModelDecider.next(world, stuck);
        }
        SiteRole roleInputs = SiteObservations.fresh(world);
        return switch (roleInputs.role()) {
            case SERVES -> ModelDecider.next(world, stuck);
            case WAITS -> Optional.empty();
            case GIVES -> Optional.of(task(world, Task.What.KEEP));
            case REPLACED -> replaced(world, roleInputs);
            case FOLLOWS ->
                    takes(world, roleInputs)
                            .or(() ->
                                    world.etcd
                                            .open()
                                            .map(open -> task(world, Task.What.STOP_AWAITING)))
                            .or(() -> follow(world, world.etcd.topology().epoch()));
        };
    }

    private static Optional<Task> takes(World world, SiteRole roleInputs) {
        SiteSnapshot snapshot = roleInputs.snapshot();
        for (Map.Entry<String, SiteNodeState> node : snapshot.candidates().entrySet()) {
            Baton baton = node.getValue().baton();
            if (baton != null
                    && baton.canBeTaken(
                            snapshot.sites(),
                            world.etcd.topology().epoch(),
                            node.getValue().promise())) {
                return Optional.of(
                        take(world, baton, node.getKey(), snapshot.candidates().keySet()));
            }
        }
        return Optional.empty();
    }

    /** Returns the maintenance tasks that are due at the selected site. */
    static List<Task> keeping(World world) {
        return world.farEtcd == null
                        || SiteObservations.fresh(world).role() == SiteReport.Role.SERVES
                ? ModelDecider.keeping(world)
                : fences(world);
    }

    private static Task task(World world, Task.What what) {
        return ModelDecider.task(world, what, "", List.of(), false);
    }

    private static Task seen(World world, Task.What what, String node, Object seen) {
        return ModelDecider.task(world, what, node, List.of(seen.toString()), false);
    }
}
