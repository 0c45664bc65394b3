package io.pgbaton.coordinator.model;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Searches every order of events in a planned site switchover from p and v to x and y. Takes the
 * same options as {@link ExplorationTest}.
 */
@Tag("slow")
class SiteExplorationTest {
    private static final int STATES = ModelDepth.states(3_000);
    private static final int P = 0;
    private static final int V = 1;
    private static final int X = 3;
    private static final int Y = 4;
    private static final Budget MOVE = Budget.epochs(2).concurrentRepairs(1).switchovers(1);

    /** The tasks that are unrelated to a site switchover. */
    private static final Set<Task.What> ONE_SITE =
            Set.of(Task.What.RECOVER, Task.What.SWITCH_OVER, Task.What.SUSPECT);

    /** The tasks that make the old site's nodes follow the new primary. */
    private static final Set<Task.What> AFTERWARDS =
            Set.of(Task.What.REPAIR, Task.What.REPLACED, Task.What.FOLLOW);

    private static final Set<Task.What> ONWARDS = Set.of(Task.What.RESUME, Task.What.REPAIR);

    /** Excludes replication to v, whose position does not affect which site gets the baton. */
    private static final Predicate<Move> V_LAGS =
            move -> !move.equals(Move.OfNode.of(Move.Event.FLUSHES, V));

    @BeforeAll
    static void quiet() {
        QuietLogs.now();
    }

    private static List<SearchConfiguration> sizes() {
        Predicate<Move> staysDown =
                move -> !is(move, Move.Event.STARTS) && !is(move, Move.Event.PREPARED);
        Predicate<Move> runsOn = move -> !(move instanceof Move.At(Cluster _, Move.Stop _));
        return List.of(
                race("no fault", MOVE, staysDown),
                race(
                        "a kill of p",
                        MOVE.kills(1),
                        staysDown.and(move -> SearchConfiguration.killsOnly(move, P))),
                race(
                        "a kill of x",
                        MOVE.kills(1),
                        staysDown.and(move -> SearchConfiguration.killsOnly(move, X))),
                race("a lease at a", MOVE.leases(1), staysDown.and(move -> !deposes(move, "b"))),
                race("a lease at b", MOVE.leases(1), staysDown.and(move -> !deposes(move, "a"))),
                race(
                        "a cut",
                        MOVE.drops(1),
                        staysDown.and(move -> !is(move, Move.Event.LOSES_STREAM))),
                race("a pause", MOVE.suspicions(1), staysDown),
                race(
                        "a kill of y",
                        MOVE.kills(1),
                        staysDown.and(move -> SearchConfiguration.killsOnly(move, Y))),
                race("p returns", MOVE.kills(1), move -> SearchConfiguration.killsOnly(move, P)),
                size("a commit", MOVE.commits(1), runsOn.and(move -> !begins(move, ONWARDS))),
                size(
                        "to the seal",
                        MOVE,
                        staysDown.and(V_LAGS).and(move -> !begins(move, AFTERWARDS))),
                size(
                        "to the seal, a kill of p",
                        MOVE.kills(1),
                        staysDown
                                .and(V_LAGS)
                                .and(move ->
                                        SearchConfiguration.killsOnly(move, P)
                                                && !begins(move, AFTERWARDS))),
                race("two leases", MOVE.leases(2), staysDown),
                race(
                        "a kill, a lease and a cut",
                        MOVE.kills(1).leases(1).drops(1),
                        staysDown.and(move -> !is(move, Move.Event.LOSES_STREAM))));
    }

    /**
     * Returns a size that is explored until a site continues with a recovery. The rest is covered
     * by the checks that the cluster recovers.
     */
    private static SearchConfiguration race(
            String name, Budget budget, Predicate<Move> considered) {
        return size(name, budget, considered.and(V_LAGS).and(move -> !begins(move, ONWARDS)));
    }

    private static SearchConfiguration size(
            String name, Budget budget, Predicate<Move> considered) {
        return new SearchConfiguration(
                "two sites, " + name,
                WorldSetup.twoSites(2),
                budget,
                200,
                considered.and(move -> !begins(move, ONE_SITE)));
    }

    private static boolean begins(Move move, Set<Task.What> any) {
        return move instanceof Move.Begin(Task task, int _) && any.contains(task.what());
    }

    private static boolean is(Move move, Move.Event which) {
        return move instanceof Move.OfNode(Move.Event event, int _) && event == which;
    }

    private static boolean deposes(Move move, String at) {
        return move instanceof Move.At(Cluster site, Move.LeaseLost _) && site.site.equals(at);
    }

    static List<SearchConfiguration> selectedSizes() {
        return sizes().stream().filter(ModelDepth::selects).toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("selectedSizes")
    void I15_shouldLoseNothing(SearchConfiguration size) {
        // When
        Explorer.Found found = size.explored(STATES);

        // Then
        ModelDepth.assertSafe(size, found);
    }
}
