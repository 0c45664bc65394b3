package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests the ways in which both sites could acknowledge commits (docs/failover.md, I15). Each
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
                    s.hold("flushes", ": v").hold("flushes", ": w").hold("flushes", ": y");
                    s.at("a").tries(Task.What.GIVE).run().event(Move.Event.KILLED, "p").release();
                    s.at("a").tries(Task.What.KEEP).run();
                    s.at("a").tries(Task.What.RESUME).run();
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
                    s.hold("flushes", ": x").hold("flushes", ": y");
                    s.at("a").tries(Task.What.GIVE).run();
                    s.at("a").tries(Task.What.KEEP).run();
                    s.at("a").tries(Task.What.RESUME).run().release().run();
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
                    s.at("a").tries(Task.What.GIVE).run().cut(true);
                    s.at("a").deposed(RunningTask.State.STOPPED).tries(Task.What.RESUME).run();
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
        Healing.End first = takenByX(there.at("a").tries(Task.What.GIVE).run()).healed();
        Scenario back = Scenario.from(first.world()).at("b").tries(Task.What.GIVE).run();
        Healing.End second = back.at("a").tries(Task.What.TAKE).run().healed();

        // Then
        assertThat(first.whole()).as(first.world().toString()).isTrue();
        assertThat(first.world().etcd.topology().epoch().number()).isEqualTo(1000);
        assertThat(second.whole()).as(second.world().toString()).isTrue();
        assertThat(second.world().etcd.topology().epoch().number()).isEqualTo(2000);
    }

    /** The node can no longer be revoked, and its site has no old primary to re-adopt. */
    @Test
    void shouldNeedAnOperatorIfAHalfPromotedNodeStartsUnprepared() {
        // Given
        Scenario s =
                Scenario.in(WorldSetup.twoSites(3))
                        .hold("promotion takes effect")
                        .hold("waited enough");
        takenByX(s.at("a").tries(Task.What.GIVE).run()).event(Move.Event.DIES_PROMOTING, "x");

        // When
        Healing.End prepared = s.healed();
        Healing.End unprepared = s.event(Move.Event.STARTS, "x").healed();

        // Then
        assertThat(prepared.whole()).as(prepared.world().toString()).isTrue();
        assertThat(unprepared.needsAPerson()).as(unprepared.world().toString()).isTrue();
    }

    private static Scenario takenByX(Scenario s) {
        return s.at("b").tries(Task.What.TAKE, "x").run().at("b").tries(Task.What.RESUME).run();
    }

    private static void comesBack(Fix fix, Function<Scenario, Scenario> history, String serving) {
        WorldSetup setup = WorldSetup.twoSites(3);
        Scenario without = history.apply(Scenario.in(setup.without(fix)));
        assertThat(without.violation()).as(without.told()).contains(LOST);

        Scenario with = history.apply(Scenario.in(setup));
        Healing.End end = with.healed();
        assertThat(with.violation()).as(with.told()).isEmpty();
        assertThat(end.whole()).as(with.told() + end.steps() + end.world()).isTrue();
        assertThat(end.world().cluster.site).isEqualTo(serving);
    }
}
