package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.SiteReport;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.Baton;
import io.pgbaton.coordinator.domain.NodeLook;
import io.pgbaton.coordinator.domain.SiteRole;
import io.pgbaton.coordinator.domain.SiteSight;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What the deciders of two sites begin, by the production code's {@link SiteRole} and {@link
 * Baton}; it stands in for {@code SiteEngine}. A site that serves, and one that has no other, go by
 * {@link ModelDecider}.
 */
final class SiteDecider {
    private SiteDecider() {}

    /**
     * All that any decider may begin now, by fresh looks or by stale ones. Each time-out may have
     * run out, and a site gives whether it was asked or not: no safety rests on either. One that
     * would wait for a far node goes on as if it had had its answer.
     */
    static List<Task> mayBegin(World world) {
        if (world.farEtcd == null) {
            return ModelDecider.mayBegin(world);
        }
        Set<Task> tasks = new LinkedHashSet<>();
        for (Cluster site : world.cluster.sites()) {
            World here = world.at(site);
            SiteRole fresh = SiteLooks.fresh(here);
            SiteRole stale = SiteLooks.stale(here);
            mayBegin(here, fresh, tasks);
            if (stale.role() != fresh.role()) {
                mayBegin(here, stale, tasks);
            }
        }
        return List.copyOf(tasks);
    }

    private static void mayBegin(World world, SiteRole standing, Set<Task> tasks) {
        switch (standing.role()) {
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
                    replaced(world, standing).ifPresent(tasks::add);
                }
            }
            case FOLLOWS -> {
                tasks.addAll(fences(world));
                if (!world.busy()) {
                    follows(world, standing, tasks);
                }
            }
        }
    }

    /** The other site has followed at some time, or it could not have asked. */
    private static boolean mayGive(World world) {
        World far = world.at(world.cluster.far);
        return !world.busy()
                && world.budget.switchovers() > 0
                && world.epochLeft()
                && world.etcd.open().isEmpty()
                && world.etcd.topology().pending() == null
                && ModelDecider.serves(world, world.primary())
                && !far.cluster.has(far.primary());
    }

    private static void follows(World world, SiteRole standing, Set<Task> tasks) {
        boolean awaits = world.etcd.open().filter(Journal::awaits).isPresent();
        if (awaits) {
            tasks.add(task(world, Task.What.STOP_AWAITING));
        } else if (world.budget.suspicions() > 0 && world.epochLeft()) {
            tasks.add(seen(world, Task.What.AWAIT, "", standing.sight().newest()));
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
            // The promise that was seen may be an old one, and the others may answer or not.
            List<Baton> batons =
                    SiteLooks.batons(world.cluster, world.nodes[world.cluster.index(node)].log);
            for (Baton baton : batons) {
                if (baton.canBeTaken(
                        standing.sight().sites(), world.etcd.topology().epoch(), Promise.NONE)) {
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

    /** It writes that down first. */
    private static Optional<Task> replaced(World world, SiteRole standing) {
        return world.etcd.site().replacedIn().compareTo(standing.ours()) > 0
                ? follow(world, standing.ours())
                : Optional.of(seen(world, Task.What.REPLACED, "", standing.theirs()));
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
        return SiteLooks.theirs(world)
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
     * What the decider of the site in view does begin, where all can be seen.
     *
     * @param stuck whether it has gone on with the open journal in vain
     */
    static Optional<Task> next(World world, boolean stuck) {
        if (world.farEtcd == null) {
            return ModelDecider.next(world, stuck);
        }
        SiteRole standing = SiteLooks.fresh(world);
        return switch (standing.role()) {
            case SERVES -> ModelDecider.next(world, stuck);
            case WAITS -> Optional.empty();
            case GIVES -> Optional.of(task(world, Task.What.KEEP));
            case REPLACED -> replaced(world, standing);
            case FOLLOWS ->
                    takes(world, standing)
                            .or(
                                    () ->
                                            world.etcd
                                                    .open()
                                                    .map(
                                                            open ->
                                                                    task(
                                                                            world,
                                                                            Task.What
                                                                                    .STOP_AWAITING)))
                            .or(() -> follow(world, world.etcd.topology().epoch()));
        };
    }

    private static Optional<Task> takes(World world, SiteRole standing) {
        SiteSight sight = standing.sight();
        for (Map.Entry<String, NodeLook> node : sight.candidates().entrySet()) {
            Baton baton = node.getValue().baton();
            if (baton != null
                    && baton.canBeTaken(
                            sight.sites(),
                            world.etcd.topology().epoch(),
                            node.getValue().promise())) {
                return Optional.of(take(world, baton, node.getKey(), sight.candidates().keySet()));
            }
        }
        return Optional.empty();
    }

    /** What it keeps in order meanwhile. */
    static List<Task> keeping(World world) {
        return world.farEtcd == null || SiteLooks.fresh(world).role() == SiteReport.Role.SERVES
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
