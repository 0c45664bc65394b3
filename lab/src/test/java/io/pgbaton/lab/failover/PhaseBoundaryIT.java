package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.HostState;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabBuilder;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.drill.DrillOutcome;
import io.pgbaton.lab.drill.FailoverDrill;
import io.pgbaton.lab.fault.BoundaryAgent;
import io.pgbaton.lab.fault.BoundaryTrigger;
import io.pgbaton.lab.fault.ProcessFault;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.ServiceKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests I10: while clients write, the decider is killed, or frozen for longer than its lease, at
 * each phase boundary of the journal. A successor must finish the recovery, and a frozen decider
 * must do no harm when it resumes.
 */
@Tag("long-failover")
class PhaseBoundaryIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static @TempDir Path folder;
    private static BoundaryTrigger trigger;
    private static CompletableFuture<Void> starting = CompletableFuture.completedFuture(null);

    @RegisterExtension
    static final AdoptedLab ADOPTED = new AdoptedLab(PhaseBoundaryIT::withBoundaries);

    private static Lab lab;

    private boolean repaired;

    private static LabBuilder withBoundaries(LabBuilder builder) {
        trigger = new BoundaryTrigger(folder.resolve("trigger"));
        assertThat(trigger.directory().toFile().mkdir()).isTrue();
        return builder.newestPostgres()
                .jvmOption(ServiceKind.FAILOVER_COORDINATOR, BoundaryAgent.option(folder, trigger));
    }

    @BeforeAll
    static void takeLab() {
        lab = ADOPTED.lab();
    }

    @AfterAll
    static void awaitStarts() {
        starting.handle((started, failure) -> failure).join();
    }

    /**
     * Cleans up after a failed test, which may leave one coordinator frozen and another still
     * starting.
     */
    @AfterEach
    void letGoOn() {
        if (!repaired) {
            trigger.victim().ifPresent(victim -> lab.signal(victim.instance(), "CONT"));
            awaitStarts();
        }
        trigger.disarm();
    }

    /** Returns one phase boundary before the new primary accepts writes, and one after. */
    static Stream<Arguments> aroundThePromotion() {
        return Stream.of(
                Arguments.of(RecoveryPhase.PROMOTING, ProcessFault.FROZEN),
                Arguments.of(RecoveryPhase.SEALING, ProcessFault.KILLED));
    }

    static Stream<Arguments> furtherBoundaries() {
        return Stream.of(
                Arguments.of(RecoveryPhase.REVOKING, ProcessFault.KILLED),
                Arguments.of(RecoveryPhase.REVOKING, ProcessFault.FROZEN),
                Arguments.of(RecoveryPhase.PROMOTING, ProcessFault.KILLED),
                Arguments.of(RecoveryPhase.SEALING, ProcessFault.FROZEN),
                Arguments.of(RecoveryPhase.DONE, ProcessFault.KILLED),
                Arguments.of(RecoveryPhase.DONE, ProcessFault.FROZEN));
    }

    @ParameterizedTest(name = "{1} at {0}")
    @MethodSource("aroundThePromotion")
    void shouldEndWithOneSealedPrimaryAndLoseNothing(RecoveryPhase phase, ProcessFault fault) {
        failOver(phase, fault);
    }

    @ParameterizedTest(name = "{1} at {0}")
    @MethodSource("furtherBoundaries")
    void shouldEndWithOneSealedPrimaryAndLoseNothingAtTheOtherBoundaries(
            RecoveryPhase phase, ProcessFault fault) {
        failOver(phase, fault);
    }

    private void failOver(RecoveryPhase phase, ProcessFault fault) {
        // Given
        trigger.arm(phase, fault);
        Thaw thaw = new Thaw(fault);

        // When
        DrillOutcome outcome;
        try (FailoverDrill drill = new FailoverDrill(lab, 4, 100)) {
            outcome = drill.run(thaw);
        }

        // Then
        assertThat(outcome.good()).as("%s", outcome).isTrue();
        assertThat(outcome.total()).as("the news of it, too").isPresent();
        assertThatTheJournalIsDone(phase);
        thaw.assertHarmless();
        repairLab(fault, () -> lab.reclone(outcome.oldPrimary(), outcome.writable().getFirst()));
    }

    @Test
    void shouldReadoptTheOldPrimaryWhenTheDeciderDiesAtReadopting() {
        takeBack(ProcessFault.KILLED);
    }

    @Test
    void shouldReadoptTheOldPrimaryWhenTheDeciderHangsAtReadopting() {
        takeBack(ProcessFault.FROZEN);
    }

    private void takeBack(ProcessFault fault) {
        // Given
        trigger.arm(RecoveryPhase.READOPTING, fault);
        Topology before = topology();
        PostgresServer primary = lab.node(before.primary());
        FalseAlarm alarm = new FalseAlarm(lab, primary.name());
        Thaw thaw = new Thaw(fault);
        try (LoadClient load = ADOPTED.load()) {

            // When
            alarm.raise();
            await().atMost(TIMEOUT).until(() -> trigger.victim().isPresent());
            alarm.reconnectPrimary();
            await().atMost(TIMEOUT).until(() -> topology().epoch().compareTo(before.epoch()) > 0);
            thaw.recovered();

            // Then
            ADOPTED.assertWritesGoOn(load, primary.name());
            assertThat(topology().primary()).isEqualTo(primary.name());
            assertThatTheJournalIsDone(RecoveryPhase.READOPTING);
            assertThat(ADOPTED.etcd().get(Key.epoch(LabClusterFile.CLUSTER, topology().epoch())))
                    .hasValueSatisfying(record ->
                            assertThat(record.outcome()).isEqualTo(EpochRecord.Outcome.READOPTED));
            thaw.assertHarmless();
        }
        repairLab(fault, alarm::end);
    }

    /**
     * A requested switchover goes through the same journal phases, and no client statement fails.
     */
    @Test
    void shouldSwitchOverOnRequestWithoutAFailedStatement() {
        // When
        DrillOutcome outcome;
        try (FailoverDrill drill = new FailoverDrill(lab, 4, 100, SwitchoverOrder::submit)) {
            outcome = drill.run(FailoverDrill.Listener.NONE);
        }

        // Then
        assertThat(outcome.good() && outcome.moved()).as("%s", outcome).isTrue();
        assertThat(outcome.load().failedStatements()).as("%s", outcome).isZero();
        assertThat(SwitchoverOrder.awaitEnd(lab).state()).isEqualTo(SwitchoverRequest.State.DONE);
        repaired = true;
    }

    private static void assertThatTheJournalIsDone(RecoveryPhase hitAt) {
        long victim = trigger.victim().orElseThrow().token();
        Journal journal = ADOPTED.etcd().get(Key.recovery(LabClusterFile.CLUSTER)).orElseThrow();
        assertThat(journal.phase()).isEqualTo(RecoveryPhase.DONE);
        if (hitAt == RecoveryPhase.DONE) {
            assertThat(journal.token()).as("its own").isEqualTo(victim);
        } else {
            assertThat(journal.token()).as("a successor's").isGreaterThan(victim);
        }
    }

    /**
     * Repairs the lab after a test. If a coordinator was killed, waits for the one killed in the
     * previous test and starts this one in the background; two coordinators are enough for the next
     * test. A coordinator that was only frozen needs no restart.
     */
    private void repairLab(ProcessFault fault, Runnable rest) {
        rest.run();
        if (fault == ProcessFault.KILLED) {
            starting.join();
            String dead = trigger.victim().orElseThrow().instance();
            assertThat(lab.state(dead)).isEqualTo(HostState.DOWN);
            starting = CompletableFuture.runAsync(() -> lab.start(dead));
        }
        repaired = true;
    }

    private static Topology topology() {
        return ADOPTED.topology();
    }

    /**
     * Resumes the frozen coordinator after the others have finished its recovery, and checks that
     * it does no harm.
     */
    private static final class Thaw implements FailoverDrill.Listener {
        private final ProcessFault fault;
        private Map<String, Promise> promises = Map.of();
        private long epoch;

        Thaw(ProcessFault fault) {
            this.fault = fault;
        }

        @Override
        public void recovered() {
            epoch = topology().epoch().number();
            promises = Promises.of(lab);
            BoundaryTrigger.Victim victim = trigger.victim().orElseThrow();
            if (fault == ProcessFault.FROZEN) {
                lab.signal(victim.instance(), "CONT");
                String gone =
                        "term ended cluster=%s token=%d"
                                .formatted(LabClusterFile.CLUSTER, victim.token());
                await().atMost(TIMEOUT).until(() -> log(victim.instance()).contains(gone));
            }
        }

        void assertHarmless() {
            assertThat(topology().epoch().number()).isEqualTo(epoch);
            assertThat(Promises.of(lab))
                    .isNotEmpty()
                    .allSatisfy((node, promise) ->
                            assertThat(promise)
                                    .isGreaterThanOrEqualTo(
                                            promises.getOrDefault(node, Promise.NONE)));
        }

        private static String log(String host) {
            try {
                return Files.readString(lab.logs(host).getFirst());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
