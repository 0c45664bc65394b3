package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests the ways in which both sites could acknowledge commits (docs/design/failover.md, I15). Each
 * history is played twice: the violation occurs without its fix, and with the fix exactly one site
 * is active.
 */
class SiteCounterexamplesTest {
    private static final String LOST = "acknowledged commit";

    @BeforeAll
    static void quiet() {
        QuietLogs.now();
    }

    /**
     * P dies just after the baton's row has reached X. A raises only Y's promise, and promotes V. B
     * promotes X.
     */
    @Test
    void I15_shouldQueryEveryRemoteNode() {
        // Given
        Function<Scenario, Scenario> history =
                s -> {
                    s.block("flushes", ": v").block("flushes", ": w").block("flushes", ": y");
                    s.at("a")
                            .beginIfAllowed(Task.What.GIVE)
                            .run()
                            .event(Move.Event.KILLED, "p")
                            .unblock();
                    s.at("a").beginIfAllowed(Task.What.KEEP).run();
                    s.at("a").beginIfAllowed(Task.What.RESUME).run();
                    return takenByX(s);
                };

        // When, Then
        comesBack(Fix.EVERY_FAR_NODE, history, "a");
    }

    /**
     * A keeps the primary role, and re-adopts P. The baton's row reaches X later, and B takes the
     * baton.
     */
    @Test
    void I15_shouldKeepTheActiveRoleByRaisingPromises() {
        // Given
        Function<Scenario, Scenario> history =
                s -> {
                    s.block("flushes", ": x").block("flushes", ": y");
                    s.at("a").beginIfAllowed(Task.What.GIVE).run();
                    s.at("a").beginIfAllowed(Task.What.KEEP).run();
                    s.at("a").beginIfAllowed(Task.What.RESUME).run().unblock().run();
                    s.cut(true).event(Move.Event.COMMITS, "p").run();
                    return takenByX(s);
                };

        // When, Then
        comesBack(Fix.KEPT_BY_PROMISE, history, "a");
    }

    /**
     * A's decider dies after writing the baton's row. Its successor finds an ordinary switchover
     * journal, and re-adopts P.
     */
    @Test
    void I15_shouldJournalGivingBeforeWritingTheBaton() {
        // Given
        Function<Scenario, Scenario> history =
                s -> {
                    s.at("a").beginIfAllowed(Task.What.GIVE).run().cut(true);
                    s.at("a")
                            .deposed(RunningTask.State.STOPPED)
                            .beginIfAllowed(Task.What.RESUME)
                            .run();
                    return takenByX(s);
                };

        // When, Then
        comesBack(Fix.GIVING_FIRST, history, "b");
    }

    @Test
    void I15_shouldSwitchSitesAndSwitchBack() {
        // Given
        Scenario there = Scenario.in(WorldSetup.twoSites(3)).event(Move.Event.COMMITS, "p");

        // When
        RecoveryWithoutFaults.End first =
                takenByX(there.at("a").beginIfAllowed(Task.What.GIVE).run()).healed();
        Scenario back = Scenario.from(first.world()).at("b").beginIfAllowed(Task.What.GIVE).run();
        RecoveryWithoutFaults.End second =
                back.at("a").beginIfAllowed(Task.What.TAKE).run().healed();

        // Then
        assertThat(first.allFollow()).as(first.world().toString()).isTrue();
        assertThat(first.world().etcd.topology().epoch().number()).isEqualTo(1000);
        assertThat(second.allFollow()).as(second.world().toString()).isTrue();
        assertThat(second.world().etcd.topology().epoch().number()).isEqualTo(2000);
    }

    /** The node can no longer be revoked, and its site has no old primary to re-adopt. */
    @Test
    void shouldNeedAnOperatorIfAHalfPromotedNodeStartsUnprepared() {
        // Given
        Scenario s =
                Scenario.in(WorldSetup.twoSites(3))
                        .block("promotion takes effect")
                        .block("waited enough");
        takenByX(s.at("a").beginIfAllowed(Task.What.GIVE).run())
                .event(Move.Event.DIES_PROMOTING, "x");

        // When
        RecoveryWithoutFaults.End prepared = s.healed();
        RecoveryWithoutFaults.End unprepared = s.event(Move.Event.STARTS, "x").healed();

        // Then
        assertThat(prepared.allFollow()).as(prepared.world().toString()).isTrue();
        assertThat(unprepared.isKnownDeadEnd()).as(unprepared.world().toString()).isTrue();
    }

    private static Scenario takenByX(Scenario s) {
        return s.at("b")
                .beginIfAllowed(Task.What.TAKE, "x")
                .run()
                .at("b")
                .beginIfAllowed(Task.What.RESUME)
                .run();
    }

    private static void comesBack(Fix fix, Function<Scenario, Scenario> history, String serving) {
        WorldSetup setup = WorldSetup.twoSites(3);
        Scenario without = history.apply(Scenario.in(setup.without(fix)));
        assertThat(without.violation()).as(without.description()).contains(LOST);

        Scenario with = history.apply(Scenario.in(setup));
        RecoveryWithoutFaults.End end = with.healed();
        assertThat(with.violation()).as(with.description()).isEmpty();
        assertThat(end.allFollow()).as(with.description() + end.steps() + end.world()).isTrue();
        assertThat(end.world().cluster.site).isEqualTo(serving);
    }
}
