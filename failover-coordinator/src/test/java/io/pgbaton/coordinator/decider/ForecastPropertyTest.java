package io.pgbaton.coordinator.decider;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Versioned;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.Vetoes;
import io.pgbaton.coordinator.domain.AsyncDataLossEstimate;
import io.pgbaton.coordinator.domain.finding.ComponentStatus;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Tests that the forecast for a healthy pg1 matches what happens when pg1 actually dies. */
class ForecastPropertyTest {

    enum Standby {
        STREAMS,
        HIDDEN,
        CUT_OFF,
        DOWN
    }

    /** A cluster configuration that can be built both with pg1 running and after pg1 has died. */
    record Cluster(Map<String, Standby> standbys, String file, boolean held) {

        DeciderFixture alive() {
            return with(true);
        }

        DeciderFixture dead() {
            return with(false);
        }

        private DeciderFixture with(boolean alive) {
            DeciderFixture fixture = new DeciderFixture(file);
            if (held) {
                fixture.journalStore
                        .requests()
                        .hold(
                                new Hold(
                                        Hold.Kind.OPERATOR,
                                        "ann",
                                        "racks",
                                        DeciderFixture.NOW,
                                        null));
            }
            if (alive) {
                fixture.answers("pg1", DeciderFixture.primary());
            } else {
                fixture.refuses("pg1");
            }
            standbys.forEach((node, standby) -> {
                switch (standby) {
                    case STREAMS ->
                            fixture.answers(
                                    node,
                                    alive ? DeciderFixture.standby(node) : DeciderFixture.cutOff());
                    case HIDDEN -> fixture.answers(node, DeciderFixture.hidden());
                    case CUT_OFF -> fixture.answers(node, DeciderFixture.cutOff());
                    case DOWN -> fixture.refuses(node);
                }
            });
            return fixture;
        }

        Set<String> following() {
            Set<String> following = new TreeSet<>(standbys.keySet());
            following.removeIf(node -> standbys.get(node) != Standby.STREAMS);
            return following;
        }
    }

    @Provide
    Arbitrary<Cluster> clusters() {
        return Combinators.combine(
                        Arbitraries.of(Standby.class),
                        Arbitraries.of(Standby.class),
                        Arbitraries.of(
                                "",
                                "  failover: { mode: manual }\n",
                                "  durability: { whenShort: degrade }\n"),
                        Arbitraries.of(true, false))
                .as((pg2, pg3, file, held) ->
                        new Cluster(Map.of("pg2", pg2, "pg3", pg3), file, held));
    }

    @Property
    void shouldPredictWhichNodeReplacesThePrimary(@ForAll("clusters") Cluster cluster) {
        // Given
        DeciderFixture dead = cluster.dead();
        Topology topology = dead.topology("pg1");
        Judgement judgement = dead.judgement(topology);
        boolean replaced =
                judgement.verdict().allowsFailover()
                        && vetoes(dead)
                                .firstVeto(topology, judgement, dead.evidence(), Duration.ofDays(1))
                                .isEmpty();

        // When
        FailureForecast.Loss foretold = outlook(cluster).losses().getFirst();

        // Then
        assertThat(foretold.part()).isEqualTo("pg1");
        assertThat(foretold.then().endsWith(" takes over")).isEqualTo(replaced);
        assertThat(foretold.then()).as("a reason").doesNotEndWith(": ");
    }

    @Property
    void shouldPredictWhetherWritesWaitForALostStandby(@ForAll("clusters") Cluster cluster) {
        // Given
        Set<String> following = cluster.following();

        // When
        List<FailureForecast.Loss> waits =
                outlook(cluster).losses().stream()
                        .filter(loss -> loss.then().startsWith("writes wait"))
                        .toList();

        // Then
        if (following.size() == 1) {
            assertThat(waits)
                    .singleElement()
                    .satisfies(
                            loss -> assertThat(loss.part()).isEqualTo(following.iterator().next()))
                    .satisfies(loss -> assertThat(loss.harm()).isTrue());
        } else {
            assertThat(waits).isEmpty();
        }
    }

    /**
     * If no standby could replace the primary, that deserves an alert, unless it is due to a hold
     * or to manual mode.
     */
    @Property
    void shouldFindThatNoStandbyCanReplaceThePrimary(@ForAll("clusters") Cluster cluster) {
        // Given
        FailureForecast forecast = outlook(cluster);
        boolean meant = cluster.held || cluster.file.contains("manual");

        // When
        boolean found = Forecast.noSuccessorFinding(forecast).isPresent();

        // Then
        assertThat(found)
                .isEqualTo(!meant && !forecast.losses().getFirst().then().endsWith(" takes over"));
    }

    @Example
    void shouldPredictThatWritesWaitAfterTheLastStandbyIsPromoted() {
        // When, Then
        assertThat(afterShrink("").asSentence())
                .isEqualTo(
                        "If pg1 is lost, writes wait until it is back; after 10m, pg2 takes over, but writes then wait until another node is back as its standby.");
        assertThat(afterShrink("").harm()).isTrue();
        assertThat(afterShrink("  durability: { whenShort: degrade }\n").then())
                .isEqualTo("pg2 takes over");
    }

    private static FailureForecast.Loss afterShrink(String file) {
        DeciderFixture alive =
                new Cluster(Map.of("pg2", Standby.STREAMS, "pg3", Standby.DOWN), file, false)
                        .alive();
        return new Forecast(
                        alive.context.spec(),
                        alive.topology("pg1"),
                        alive.evidence(),
                        ComponentStatus.UNKNOWN,
                        Set.of("pg2"))
                .predict(_ -> new Forecast.Succession.Of(List.of("pg2")))
                .losses()
                .getFirst();
    }

    private static FailureForecast outlook(Cluster cluster) {
        DeciderFixture alive = cluster.alive();
        Topology topology = alive.topology("pg1");
        Vetoes vetoes = vetoes(alive);
        return new Forecast(
                        alive.context.spec(),
                        topology,
                        alive.evidence(),
                        ComponentStatus.UNKNOWN,
                        cluster.following())
                .predict(then -> vetoes.succession(topology, then));
    }

    private static Vetoes vetoes(DeciderFixture fixture) {
        Versioned<FleetLedger> none = new Versioned<>(FleetLedger.EMPTY, 1, 1);
        return new Vetoes(
                fixture.context,
                fixture.journalStore,
                new FleetBudget(FleetBudget.Limits.DEFAULT, () -> 5, () -> Optional.of(none)),
                new AsyncDataLossEstimate());
    }
}
