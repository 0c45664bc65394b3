package io.pgbaton.cli.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest.State;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FailoverCommandTest {

    private static final Key<ForcedFailoverRequest> KEY = Key.failover("orders");
    private static final FailoverReport FOUND =
            new FailoverReport(
                    "pg1",
                    "pg2",
                    List.of(new SwitchoverReport.Check("candidate", true, "pg2 ends at 0/30")),
                    List.of(
                            new FailoverReport.Line(
                                    "pg1", "old primary", "12 s ago", Lsn.parse("0/70")),
                            new FailoverReport.Line("pg2", "candidate", "now", Lsn.parse("0/30")),
                            new FailoverReport.Line("pg3", "MISSING voter", "never", null)),
                    List.of("pg3"),
                    64L,
                    null);
    private static final FailoverReport HEALTHY =
            new FailoverReport(
                    "pg1",
                    "pg2",
                    List.of(
                            new SwitchoverReport.Check(
                                    "primary", false, "pg1 is healthy; use pgbaton switchover")),
                    List.of(),
                    List.of(),
                    0L,
                    0L);

    private final CommandConsole console = new CommandConsole();
    private final List<ForcedFailoverRequest> asked = new ArrayList<>();

    @BeforeEach
    void aCluster() {
        console.store.put(
                Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW));
    }

    @Test
    void shouldShowThePossibleDataLossAndRequireTypingTheName() {
        // Given
        decides(FOUND);
        console.typed = Optional.of("orders");

        // When
        int exit = run();

        // Then
        assertThat(exit).isZero();
        assertThat(console.out())
                .startsWith(
                        """
                        cluster orders: forced failover pg1 -> pg2
                          ok  candidate  pg2 ends at 0/30

                        NODE  ROLE           LAST SEEN  END OF WAL
                        pg1   old primary    12 s ago         0/70
                        pg2   candidate      now              0/30
                        pg3   MISSING voter  never               -

                        possible data loss: 64 more bytes of WAL were observed on other nodes; \
                        maximum: unknown, because later writes could not be observed
                        """)
                .contains("done: forced");
        assertThat(console.questions).hasSize(1);
        assertThat(asked).extracting(ForcedFailoverRequest::dryRun).containsExactly(true, false);
        assertThat(asked.getLast().without()).containsExactly("pg3");
        assertThat(asked.getLast().author()).isEqualTo("ann");
        assertThat(asked.getLast().why()).isEqualTo("it burns");
    }

    @Test
    void shouldRequestNothingIfAnotherNameIsTyped() {
        // Given
        decides(FOUND);
        console.typed = Optional.of("users");

        // When
        int exit = run();

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("\"users\" does not match the cluster's name");
        assertThat(asked).extracting(ForcedFailoverRequest::dryRun).containsExactly(true);
    }

    @Test
    void shouldRequireTheNameIfThereIsNoTerminal() {
        // Given
        decides(FOUND);

        // When
        int exit = run();

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("pass --confirm orders");

        // When
        int confirmed = run("--confirm", "orders", "--to", "pg2", "--fenced");

        // Then
        assertThat(confirmed).isZero();
        assertThat(asked.getLast().to()).isEqualTo("pg2");
        assertThat(asked.getLast().fenced()).isTrue();
    }

    @Test
    void shouldSuggestASwitchoverIfTheClusterIsHealthy() {
        // Given
        decides(HEALTHY);

        // When
        int exit = run("--confirm", "orders");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.out()).contains("NO  primary    pg1 is healthy; use pgbaton switchover");
        assertThat(asked).extracting(ForcedFailoverRequest::dryRun).containsExactly(true);
    }

    @Test
    void shouldOnlyRunChecksOnADryRun() {
        // Given
        decides(FOUND);

        // When
        int exit = run("--dry-run", "--json");

        // Then
        assertThat(exit).isZero();
        assertThat(console.out()).contains("\"missing\" : [ \"pg3\" ]");
        assertThat(console.questions).isEmpty();
    }

    @Test
    void shouldReportWhatItWaitsFor() {
        // Given
        decides(FOUND);
        console.store.put(
                Key.refusal("orders"),
                new Refusal(
                        new Epoch(4),
                        "too-few-reachable",
                        "promoted, but the marker is not acknowledged",
                        Map.of(),
                        CommandConsole.NOW));

        // When
        run("--confirm", "orders");

        // Then
        assertThat(console.out())
                .containsOnlyOnce(
                        "waiting: too-few-reachable: promoted, but the marker is not acknowledged");
    }

    @Test
    void shouldReportWhyItWasRefused() {
        // Given
        console.whileWaiting =
                () ->
                        answer(request ->
                                request.dryRun()
                                        ? request.endedWithoutChange(State.CHECKED, null, FOUND)
                                        : request.endedWithoutChange(
                                                State.REFUSED, "it changed", HEALTHY));

        // When
        int exit = run("--confirm", "orders");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("was refused, and nothing was changed: it changed");
        assertThat(console.out()).contains("NO  primary");
    }

    @Test
    void shouldNeedForceAndAReason() {
        // Then
        assertThat(console.run("failover", "--reason", "it burns")).isEqualTo(2);
        assertThat(console.run("failover", "--force")).isEqualTo(2);
        assertThat(console.run("failover", "--force", "--reason", " ")).isEqualTo(2);
    }

    private int run(String... more) {
        List<String> args =
                new ArrayList<>(
                        List.of("failover", "--force", "--reason", "it burns", "--author", "ann"));
        args.addAll(List.of(more));
        return console.run(args.toArray(String[]::new));
    }

    /**
     * Simulates a decider that returns this pre-flight report and executes the requested failover.
     */
    private void decides(FailoverReport found) {
        console.whileWaiting =
                () ->
                        answer(request -> {
                            if (request.dryRun()) {
                                return request.endedWithoutChange(State.CHECKED, null, found);
                            }
                            return request.waiting()
                                    ? request.running(new Epoch(4), found)
                                    : request.ended(sealed());
                        });
    }

    private void answer(UnaryOperator<ForcedFailoverRequest> decision) {
        ForcedFailoverRequest request = console.store.get(KEY).orElseThrow().value();
        if (request.hasEnded()) {
            return;
        }
        if (request.waiting()) {
            asked.add(request);
        }
        console.store.put(KEY, decision.apply(request));
    }

    private static Topology sealed() {
        QuorumRule rule =
                new QuorumRule(new Epoch(4), "pg2", new TreeSet<>(List.of("pg1", "pg3")), 1);
        return new Topology(
                new Epoch(4), "pg2", rule, null, 2, CommandConsole.NOW, "forced by ann: it burns");
    }
}
