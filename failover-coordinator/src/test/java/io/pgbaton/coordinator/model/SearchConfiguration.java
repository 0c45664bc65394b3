package io.pgbaton.coordinator.model;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A configuration for the exhaustive search: the cluster's setup, and the events that may happen in
 * it.
 *
 * @param healEach the interval, in states, at which to check that the cluster recovers; 0 for never
 * @param considered selects the moves to explore
 */
record SearchConfiguration(
        String name, WorldSetup setup, Budget budget, int healEach, Predicate<Move> considered)
        implements Comparable<SearchConfiguration> {

    private static final WorldSetup THREE = WorldSetup.of(3, 1);
    private static final WorldSetup FOUR = WorldSetup.of(4, 2);
    private static final WorldSetup FOUR_ANY_1 = WorldSetup.of(4, 1);
    private static final Budget ONE = Budget.epochs(2).commits(1).concurrentRepairs(1);
    private static final Budget KILL = ONE.kills(1);
    private static final Budget LEASE = ONE.leases(1);
    private static final Budget RULE = ONE.rules(1);
    private static final Budget SWITCHOVER = ONE.switchovers(1);

    /** The sizes that are explored in CI, smallest first. */
    static final List<SearchConfiguration> ALL =
            Stream.of(
                            Stream.of(
                                    new SearchConfiguration(
                                            "three nodes", THREE.withEarlyFence(), ONE, 1),
                                    new SearchConfiguration(
                                            "three nodes, lags",
                                            THREE.lagging(WorldSetup.Lag.values()),
                                            ONE,
                                            20),
                                    new SearchConfiguration(
                                            "three nodes, a switchover", THREE, SWITCHOVER, 50),
                                    new SearchConfiguration(
                                            "three nodes, a switchover to one that is shut",
                                            THREE.rejectingStandbys("v"),
                                            Budget.epochs(3)
                                                    .commits(1)
                                                    .concurrentRepairs(1)
                                                    .switchovers(1),
                                            // Recovery is not checked, because a rule that needs v
                                            // has to wait for an operator.
                                            0),
                                    new SearchConfiguration("three nodes, a rule", THREE, RULE, 50),
                                    new SearchConfiguration(
                                            "three nodes, a consumer, a switchover",
                                            THREE.withConsumer(),
                                            SWITCHOVER,
                                            0),
                                    new SearchConfiguration(
                                            "three nodes, a consumer, two rules",
                                            THREE.withConsumer().voters("v"),
                                            ONE.rules(2),
                                            0),
                                    new SearchConfiguration(
                                            "three nodes, a lease", THREE, LEASE, 500),
                                    new SearchConfiguration(
                                            "three nodes, suspected",
                                            THREE,
                                            LEASE.suspicions(1),
                                            500),
                                    new SearchConfiguration(
                                            "three nodes, a stream", THREE, ONE.drops(1), 500),
                                    new SearchConfiguration(
                                            "three nodes, a copy",
                                            THREE.withCopies(),
                                            ONE.drops(1),
                                            500,
                                            move ->
                                                    !(move
                                                                    instanceof
                                                                    Move.OfNode(
                                                                            Move.Event event,
                                                                            int _))
                                                            || event != Move.Event.LOSES_STREAM)),
                            new SearchConfiguration("three nodes, a kill", THREE, KILL, 500)
                                    .byKilled(),
                            new SearchConfiguration(
                                            "three nodes, a limit, a kill",
                                            THREE.withLimits(),
                                            KILL,
                                            500)
                                    .byKilled(),
                            new SearchConfiguration(
                                            "three nodes, three epochs, a kill",
                                            THREE,
                                            Budget.epochs(3)
                                                    .commits(1)
                                                    .concurrentRepairs(1)
                                                    .kills(1),
                                            2000)
                                    .byKilled(),
                            Stream.of(
                                    new SearchConfiguration("four nodes, ANY 2", FOUR, ONE, 500),
                                    new SearchConfiguration(
                                            "four nodes, ANY 1", FOUR_ANY_1, ONE, 500),
                                    new SearchConfiguration(
                                            "four nodes, ANY 1, a switchover",
                                            FOUR_ANY_1,
                                            SWITCHOVER,
                                            0),
                                    new SearchConfiguration(
                                            "four nodes, ANY 2, a switchover",
                                            FOUR,
                                            SWITCHOVER,
                                            0)),
                            new SearchConfiguration(
                                            "four nodes, ANY 1, a rule", FOUR_ANY_1, RULE, 0)
                                    .byRule(),
                            new SearchConfiguration("four nodes, ANY 2, a rule", FOUR, RULE, 0)
                                    .byRule(),
                            new SearchConfiguration(
                                            "an adoption, a kill", THREE.notAdopted(), KILL, 500)
                                    .byKilled(),
                            new SearchConfiguration(
                                            "four nodes, ANY 1, a kill", FOUR_ANY_1, KILL, 0)
                                    .byKilled(),
                            Stream.of(
                                    new SearchConfiguration(
                                            "four nodes, ANY 1, a lease", FOUR_ANY_1, LEASE, 0)),
                            new SearchConfiguration("four nodes, ANY 2, a kill", FOUR, KILL, 0)
                                    .byKilled(),
                            Stream.of(
                                    new SearchConfiguration(
                                            "four nodes, ANY 2, a lease", FOUR, LEASE, 0)))
                    .flatMap(sizes -> sizes)
                    .toList();

    private SearchConfiguration(String name, WorldSetup setup, Budget budget, int healEach) {
        this(name, setup, budget, healEach, move -> true);
    }

    /**
     * Splits this size into one for each node that can be killed. Together they cover the same
     * states.
     */
    private Stream<SearchConfiguration> byKilled() {
        return setup.nodes().reversed().stream()
                .map(node ->
                        only(" of " + node, move -> killsOnly(move, setup.nodes().indexOf(node))));
    }

    /** Returns whether a move kills no node other than this one. */
    static boolean killsOnly(Move move, int killed) {
        return !(move instanceof Move.OfNode(Move.Event event, int at))
                || at == killed
                || (event != Move.Event.KILLED && event != Move.Event.DIES_PROMOTING);
    }

    /**
     * Splits this size into one for each kind of target rule. Together they cover the same states.
     */
    private Stream<SearchConfiguration> byRule() {
        return Stream.of(
                changing(" to ANY 2", rule -> !rule.getFirst().equals("1")),
                changing(" to ANY 1 with v", rule -> oneOf(rule) && rule.contains("v")),
                changing(" to ANY 1 without v", rule -> oneOf(rule) && !rule.contains("v")));
    }

    private static boolean oneOf(List<String> rule) {
        return rule.getFirst().equals("1");
    }

    private SearchConfiguration changing(String what, Predicate<List<String>> rules) {
        return only(
                what,
                move ->
                        !(move instanceof Move.Begin(Task task, int _))
                                || task.what() != Task.What.CHANGE_RULE
                                || rules.test(task.rule()));
    }

    private SearchConfiguration only(String what, Predicate<Move> moves) {
        return new SearchConfiguration(name + what, setup, budget, healEach, moves);
    }

    /** Explores this size completely, or until it has more than this number of states. */
    Explorer.Found explored(int states) {
        World world = World.of(new Cluster(setup, TaskExecution.Cache.remembering()), budget);
        return new Explorer(states, false, Set.of(), healEach, considered).from(world);
    }

    @Override
    public int compareTo(SearchConfiguration other) {
        return name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return name;
    }
}
