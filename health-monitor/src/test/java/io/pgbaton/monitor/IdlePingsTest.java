package io.pgbaton.monitor;

import static io.pgbaton.monitor.SimulatedVantage.FOREVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.ProbeOutcome;
import io.pgbaton.monitor.domain.Demand;
import io.pgbaton.monitor.domain.HeartbeatResult;
import io.pgbaton.monitor.domain.HeartbeatRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Tests the pings of an idle cluster's primary, in virtual time. All times are in milliseconds. */
class IdlePingsTest {

    private static final long IDLE = 12_000;

    @Example
    void shouldReadTheStateEveryTwoSecondsAndReportItsAgeInBetween() {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000).idleAfter(IDLE);
        List<NodeObserved> all = new ArrayList<>();

        // When
        for (int probe = 0; probe < 16; probe++) {
            vantage.runUntil(vantage.time.millis() + 1);
            all.add(vantage.latest());
        }

        // Then
        assertThat(all).extracting(NodeObserved::at).doesNotHaveDuplicates();
        assertThat(all).filteredOn(seen -> seen.stateAgeMillis() == null).hasSize(2);
        assertThat(all.stream().map(NodeObserved::stateAgeMillis).filter(Objects::nonNull))
                .allMatch(age -> age > 0 && age < 2000);
    }

    @Property(tries = 50)
    void shouldReportASilentPrimaryAsEarlyAsWithoutPings(
            @ForAll @IntRange(min = 12_000, max = 14_000) int failure) {
        // Given
        SimulatedVantage idle = new SimulatedVantage("a", 3000).losing(failure, FOREVER);
        SimulatedVantage busy = new SimulatedVantage("a", 3000).losing(failure, FOREVER);

        // When, Then
        assertThat(idle.idleAfter(IDLE).reportedAt()).isPresent().isEqualTo(busy.reportedAt());
    }

    @Property(tries = 50)
    void shouldNotReportAPrimaryThatBecomesSlow(
            @ForAll @IntRange(min = 12_000, max = 14_000) int from,
            @ForAll @IntRange(min = 401, max = 2999) int latency) {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000).idleAfter(IDLE);
        vantage.slowFrom = from;
        vantage.latency = latency;

        // When, Then
        assertThat(vantage.reportedAt()).isEmpty();
        assertThat(vantage.latest().outcome()).isEqualTo(ProbeOutcome.ANSWERED);
    }

    @Example
    void shouldProbeADeadPrimaryRarelyUntilItsClustersTurnComes() {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000).idleAfter(IDLE);
        Demand demand = vantage.observations.demand();
        vantage.refusesFrom = IDLE;
        vantage.runUntil(IDLE + 1000);

        // When
        demand.recordPoll("coordinator", Set.of("carts"), true, vantage.time.nanos());
        int logins = vantage.logins;
        vantage.runUntil(IDLE + 5000);

        // Then
        assertThat(vantage.logins - logins).isEqualTo(2);

        // When
        long turn = vantage.time.millis();
        demand.recordPoll("coordinator", Set.of("orders"), true, vantage.time.nanos());
        logins = vantage.logins;
        vantage.runUntil(turn + 1000);

        // Then
        assertThat(vantage.logins - logins).isEqualTo(4);
        assertThat(vantage.standbysProbedAt).isGreaterThanOrEqualTo(turn);
    }

    @Example
    void shouldReadTheStateAtOnceWhenTheRoleHasChanged() {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000).idleAfter(IDLE + 500);

        // When
        vantage.demotedAt = 0;
        vantage.runUntil(vantage.time.millis() + 1);

        // Then
        assertThat(vantage.seen.getLast().state()).matches(state -> state.inRecovery());
    }

    @Example
    void shouldReadTheStateOfAllNodesWhenAHeartbeatIsLate() {
        // Given
        SimulatedVantage vantage = new SimulatedVantage("a", 3000).idleAfter(IDLE + 250);
        long committed = vantage.time.nanos();
        vantage.heartbeat =
                HeartbeatRun.after(null, "pg1", 1, HeartbeatResult.COMMITTED, committed, committed);

        // When
        vantage.runUntil(IDLE + 1750);
        vantage.runUntil(vantage.time.millis() + 1);

        // Then
        assertThat(vantage.standbysProbedAt).isEqualTo(IDLE + 1750);
        assertThat(vantage.latest().stateAgeMillis()).isNull();
    }
}
