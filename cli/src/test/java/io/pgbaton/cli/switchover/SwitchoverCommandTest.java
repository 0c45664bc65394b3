package io.pgbaton.cli.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.domain.request.SwitchoverRequest.State;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import java.util.List;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SwitchoverCommandTest {

    private static final Key<SwitchoverRequest> KEY = Key.switchover("orders");
    private static final SwitchoverReport GOOD =
            new SwitchoverReport(
                    "pg1",
                    "pg2",
                    List.of(new SwitchoverReport.Check("candidate", true, "pg2 streams")));
    private static final SwitchoverReport BAD =
            new SwitchoverReport(
                    "pg1",
                    null,
                    List.of(new SwitchoverReport.Check("candidate", false, "pg2 is unreachable")));

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void aCluster() {
        console.store.put(
                Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW));
    }

    @Test
    void shouldFollowTheSwitchoverUntilTheNodeIsPrimary() {
        // Given
        decides(
                request -> request.running(new Epoch(4), GOOD),
                request -> request.ended(sealed("pg2"), null));
        console.store.put(
                Key.recovery("orders"),
                Journal.begin(
                                new Epoch(4),
                                1,
                                Journal.Kind.SWITCHOVER,
                                "pg1",
                                "to pg2",
                                CommandConsole.NOW)
                        .withStep(new Journal.Step("pause", CommandConsole.NOW, 7.25, null)));

        // When
        int exit = console.run("switchover", "--to", "pg2", "--author", "ann");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out())
                .isEqualTo(
                        """
                        cluster orders: pg1 -> pg2
                          ok  candidate  pg2 streams
                               7.3 ms  pause: pools have paused their clients
                        cluster orders: pg2 is primary in epoch 4
                        """);
        assertThat(asked().to()).isEqualTo("pg2");
        assertThat(asked().author()).isEqualTo("ann");
    }

    @Test
    void shouldReportWhyItWasRolledBack() {
        // Given
        decides(
                request -> request.running(new Epoch(4), GOOD),
                request -> request.ended(sealed("pg1"), "pool rw did not pause in time"));

        // When
        int exit = console.run("switchover");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .isEqualTo(
                        "pgbaton: the switchover of orders was rolled back, and the old primary accepts"
                                + " writes: pool rw did not pause in time\n");
    }

    @Test
    void shouldReportWhyItWasRefused() {
        // Given
        decides(request ->
                request.endedWithoutChange(State.REFUSED, "the pre-flight report objects", BAD));

        // When
        int exit = console.run("switchover");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.out()).contains("pg1 -> ?", "NO  candidate  pg2 is unreachable");
        assertThat(console.err()).contains("was refused, and nothing was changed");
    }

    @Test
    void shouldOnlyRunChecksOnADryRun() {
        // Given
        decides(request -> request.endedWithoutChange(State.CHECKED, null, GOOD));

        // When
        int exit = console.run("switchover", "--dry-run");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out()).contains("ok  candidate", "no blockers for a switchover");
        assertThat(asked().dryRun()).isTrue();
    }

    @Test
    void shouldFailADryRunThatFindsABlocker() {
        // Given
        decides(request -> request.endedWithoutChange(State.CHECKED, null, BAD));

        // When
        int exit = console.run("switchover", "--dry-run", "--json");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.out()).contains("\"state\" : \"CHECKED\"", "\"passed\" : false");
    }

    @Test
    void shouldScheduleASwitchoverWithoutWaitingForIt() {
        // Given
        decides(request -> request.endedWithoutChange(State.CHECKED, null, GOOD));

        // When
        int exit = console.run("switchover", "--at", "2026-11-22T02:00:00Z");

        // Then
        assertThat(exit).isZero();
        assertThat(asked().state()).isEqualTo(State.ASKED);
        assertThat(asked().notBefore()).isEqualTo("2026-11-22T02:00:00Z");
        assertThat(asked().dryRun()).isFalse();
        assertThat(console.out()).contains("2026-11-22 02:00:00Z", "switchover --cancel");
    }

    @Test
    void shouldNotScheduleASwitchoverThatWouldBeRefusedNow() {
        // Given
        decides(request -> request.endedWithoutChange(State.CHECKED, null, BAD));

        // When
        int exit = console.run("switchover", "--at", "2026-11-22T02:00:00Z");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(asked().state()).isEqualTo(State.CHECKED);
    }

    @Test
    void shouldCancelASwitchoverThatHasNotStarted() {
        // Given
        console.store.put(KEY, waiting());

        // When
        int exit = console.run("switchover", "--cancel", "--author", "bob");

        // Then
        assertThat(exit).isZero();
        assertThat(asked().state()).isEqualTo(State.CANCELLED);
        assertThat(asked().reason()).isEqualTo("canceled by bob");
    }

    @Test
    void shouldNotCancelARunningSwitchover() {
        // Given
        console.store.put(KEY, waiting().running(new Epoch(4), GOOD));

        // When
        int exit = console.run("switchover", "--cancel");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(asked().state()).isEqualTo(State.RUNNING);
    }

    @Test
    void shouldNotRequestASwitchoverWhileAnotherIsPending() {
        // Given
        console.store.put(KEY, waiting());

        // When
        int exit = console.run("switchover");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("was already requested by ann");
    }

    @Test
    void shouldCancelTheRequestIfThereIsNoDecider() {
        // When
        int exit = console.run("switchover");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .contains("no failover-coordinator is managing", "the request was canceled");
        assertThat(asked().state()).isEqualTo(State.CANCELLED);
    }

    @Test
    void shouldShowARequestedSwitchoverInStatus() {
        // Given
        console.store.put(KEY, waiting());
        console.store.put(Key.decider("orders"), new Member("d1", "d1:8082", CommandConsole.NOW));

        // When
        int exit = console.run("status");

        // Then
        assertThat(exit).isLessThan(2);
        assertThat(console.out()).contains("REQUESTED switchover to pg2 by ann, not started");
    }

    @Test
    void shouldRefuseAnInvalidTime() {
        // When
        int exit = console.run("switchover", "--at", "tonight");

        // Then
        assertThat(exit).isEqualTo(2);
        assertThat(console.err()).contains("is not a time such as");
    }

    @Test
    void shouldKeepFollowingARequestThatWaitsLongForTransactions() {
        // Given: the coordinator waits for four minutes
        console.whileWaiting =
                () -> {
                    SwitchoverRequest now = asked();
                    boolean over =
                            console.clock().instant().isAfter(CommandConsole.NOW.plusSeconds(240));
                    console.store.put(
                            KEY,
                            over
                                    ? now.running(new Epoch(4), GOOD).ended(sealed("pg2"), null)
                                    : now.waitingForTransactions(GOOD));
                };

        // When
        int exit = console.run("switchover", "--drain-timeout", "5m", "--terminate");

        // Then
        assertThat(exit).isZero();
        assertThat(console.err()).isEmpty();
        assertThat(asked().drain()).isEqualTo(new SwitchoverRequest.Drain(300_000, true));
    }

    @Test
    void shouldStoreTheDrainOptionsWithAScheduledSwitchover() {
        // Given
        decides(request -> request.endedWithoutChange(State.CHECKED, null, GOOD));

        // When
        int exit = console.run("switchover", "--at", "2026-11-22T02:00:00Z", "--terminate");

        // Then
        assertThat(exit).isZero();
        assertThat(asked().notBefore()).isNotNull();
        assertThat(asked().drain()).isEqualTo(new SwitchoverRequest.Drain(2000, true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--drain-timeout=0", "--drain-timeout=2h", "--terminate --cancel"})
    void shouldRefuseDrainOptionsThatMakeNoSense(String options) {
        // When
        int exit = console.run(("switchover " + options).split(" "));

        // Then
        assertThat(exit).isEqualTo(2);
        assertThat(console.err()).contains("--drain-timeout");
    }

    private static SwitchoverRequest waiting() {
        return SwitchoverRequest.request("1", "ann", "pg2", null, false, CommandConsole.NOW);
    }

    private SwitchoverRequest asked() {
        return console.store.get(KEY).orElseThrow().value();
    }

    /** Simulates a decider that takes the next of these steps each time the command waits. */
    @SafeVarargs
    private void decides(UnaryOperator<SwitchoverRequest>... steps) {
        int[] next = {0};
        console.whileWaiting =
                () -> {
                    if (next[0] < steps.length) {
                        console.store.put(KEY, steps[next[0]++].apply(asked()));
                    }
                };
    }

    private static Topology sealed(String primary) {
        QuorumRule rule = new QuorumRule(new Epoch(4), primary, new TreeSet<>(List.of("pg3")), 1);
        return new Topology(new Epoch(4), primary, rule, null, 2, CommandConsole.NOW, "sealed");
    }
}
