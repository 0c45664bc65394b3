package io.pgbaton.operations.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.restore.Restoration;
import io.pgbaton.cluster.domain.restore.Restoration.State;
import io.pgbaton.cluster.domain.restore.RestoreProgress;
import io.pgbaton.cluster.domain.restore.RestoreProgress.Step;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Explores every interleaving of an in-place restore, in which any host can crash, a node can act
 * on outdated information, and the request can be canceled.
 */
class BackInTimeModelTest {

    private static final Instant NOW = Instant.parse("2026-12-23T03:00:00Z");
    private static final String SOURCE = "pg1";
    private static final List<String> NODES = List.of(SOURCE, "pg2", "pg3");

    /** The action that a node has decided on but not carried out yet. */
    private enum Plan {
        NONE,
        START_AS_IT_IS,
        START,
        RESTORE,
        COPY,
        UNDO
    }

    private record Node(boolean restored, boolean runs, Plan plan, @Nullable Step reported) {

        private static final Node OLD = new Node(false, true, Plan.NONE, null);

        private Node plans(Plan next) {
            return new Node(restored, runs, next, reported);
        }

        private Node tells(Step step) {
            return new Node(restored, runs, Plan.NONE, step);
        }

        private Node has(boolean data) {
            return new Node(data, runs, Plan.NONE, reported);
        }

        private Node started() {
            return new Node(restored, true, Plan.NONE, reported);
        }

        private Node stopped() {
            return new Node(restored, false, Plan.NONE, reported);
        }
    }

    /**
     * One state of the whole cluster.
     *
     * @param order the state of the restore request; null if there is none yet
     * @param gone the nodes that are off until the restore has completed
     */
    private record World(@Nullable State order, Set<String> gone, Map<String, Node> nodes) {

        private Node node(String name) {
            return Objects.requireNonNull(nodes.get(name));
        }

        private World with(String name, Node node) {
            Map<String, Node> changed = new HashMap<>(nodes);
            changed.put(name, node);
            return new World(order, gone, Map.copyOf(changed));
        }

        private World in(State next) {
            return new World(next, gone, nodes);
        }

        private boolean all(Predicate<Node> condition) {
            return nodes.entrySet().stream()
                    .filter(node -> !gone.contains(node.getKey()))
                    .map(Map.Entry::getValue)
                    .allMatch(condition);
        }
    }

    @Test
    void shouldNeverAcknowledgeCommitsOnOldDataOnceTheClusterHasResumed() {
        for (Set<String> gone : List.of(Set.<String>of(), Set.of("pg3"))) {
            assertThat(reached(gone).keySet())
                    .filteredOn(world -> world.order() == State.DONE)
                    .isNotEmpty()
                    .allSatisfy(world ->
                            assertThat(world.nodes().values())
                                    .noneMatch(node -> node.runs() && !node.restored()));
        }
    }

    /** After any sequence of crashes, some path leads to a cluster that serves clients. */
    @Test
    void shouldNeverBeStuck() {
        // Given
        Map<World, List<World>> reached = reached(Set.of());
        Map<World, List<World>> before = new HashMap<>();
        reached.forEach((world, next) ->
                next.forEach(
                        later -> before.computeIfAbsent(later, _ -> new ArrayList<>()).add(world)));

        // When
        Set<World> saved = new HashSet<>();
        Deque<World> todo =
                new ArrayDeque<>(reached.keySet().stream().filter(this::serves).toList());
        while (!todo.isEmpty()) {
            World world = todo.pop();
            if (saved.add(world)) {
                todo.addAll(before.getOrDefault(world, List.of()));
            }
        }

        // Then
        assertThat(saved).hasSameSizeAs(reached.keySet()).hasSizeGreaterThan(1000);
    }

    private boolean serves(World world) {
        boolean restored = world.order() == State.DONE;
        return world.order() != null
                && world.order() != State.RUNNING
                && world.all(node -> node.runs() && node.restored() == restored);
    }

    /** Returns every reachable state, with its possible successors. */
    private static Map<World, List<World>> reached(Set<String> gone) {
        Map<String, Node> nodes = new HashMap<>();
        NODES.forEach(name -> nodes.put(name, gone.contains(name) ? Node.OLD.stopped() : Node.OLD));
        Map<World, List<World>> reached = new HashMap<>();
        Deque<World> todo = new ArrayDeque<>(List.of(new World(null, gone, Map.copyOf(nodes))));
        while (!todo.isEmpty()) {
            World world = todo.pop();
            if (!reached.containsKey(world)) {
                List<World> next = next(world);
                reached.put(world, next);
                todo.addAll(next);
            }
        }
        return reached;
    }

    private static List<World> next(World world) {
        List<World> next = new ArrayList<>();
        if (world.order() == null) {
            next.add(world.in(State.RUNNING));
        } else if (world.order() == State.RUNNING) {
            next.add(world.in(State.CANCELLED));
            // The decider arms the nodes and waits for all to flush a marker, so they must be
            // running.
            if (RestoreAction.awaited(order(world), NODES, reportedProgress(world)).isEmpty()
                    && world.all(Node::runs)) {
                next.add(world.in(State.DONE));
            }
        }
        for (String name : NODES) {
            if (!world.gone().contains(name) || world.order() == State.DONE) {
                next.add(world.with(name, world.node(name).stopped()));
                next.addAll(prepared(world, name));
            }
        }
        return next;
    }

    private static Collection<World> prepared(World world, String name) {
        Node node = world.node(name);
        UnaryOperator<Node> act =
                switch (node.plan()) {
                    case NONE -> node.runs() ? null : before -> decided(world, name, before);
                    case START_AS_IT_IS, START -> Node::started;
                    case RESTORE -> before -> before.has(true);
                    case COPY -> copyable(world, name) ? before -> before.has(true) : Node::stopped;
                    case UNDO -> before -> before.has(false);
                };
        return act == null ? List.of() : List.of(world.with(name, act.apply(node)));
    }

    /** Returns whether another node is running with the restored data. */
    private static boolean copyable(World world, String name) {
        return world.nodes().entrySet().stream()
                .anyMatch(other ->
                        !other.getKey().equals(name)
                                && other.getValue().runs()
                                && other.getValue().restored());
    }

    private static Node decided(World world, String name, Node node) {
        Restoration restoration = world.order() == null ? null : order(world);
        RestoreAction next =
                RestoreAction.of(
                                name,
                                node.restored() ? "this" : "",
                                true,
                                restoration,
                                reportedProgress(world),
                                Set.copyOf(NODES),
                                SOURCE)
                        .orElse(null);
        return switch (next) {
            case null -> node.plans(Plan.START_AS_IT_IS);
            case RestoreAction.Start s -> node.tells(Step.READY).plans(Plan.START);
            case RestoreAction.Wait w -> node.tells(Step.STOPPED);
            case RestoreAction.Restore r -> node.tells(Step.STOPPED).plans(Plan.RESTORE);
            case RestoreAction.Copy c -> node.tells(Step.STOPPED).plans(Plan.COPY);
            case RestoreAction.Undo u -> node.tells(Step.STOPPED).plans(Plan.UNDO);
        };
    }

    private static Map<String, RestoreProgress> reportedProgress(World world) {
        Map<String, RestoreProgress> reported = new HashMap<>();
        world.nodes()
                .forEach((name, node) -> {
                    if (node.reported() != null) {
                        reported.put(
                                name,
                                new RestoreProgress(
                                        name,
                                        "this",
                                        node.reported(),
                                        Promise.NONE,
                                        "",
                                        0,
                                        NOW,
                                        null));
                    }
                });
        return reported;
    }

    private static Restoration order(World world) {
        return new Restoration(
                "this",
                "ann",
                NOW,
                NOW,
                1,
                1,
                SOURCE,
                Restoration.promiseAbove(Epoch.NONE),
                world.gone(),
                false,
                Objects.requireNonNull(world.order()),
                null,
                List.of(),
                null,
                null,
                null);
    }
}
