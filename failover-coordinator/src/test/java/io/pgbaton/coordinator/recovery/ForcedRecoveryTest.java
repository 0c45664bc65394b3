package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.Epochs;
import io.pgbaton.events.RecoveryAborted;
import io.pgbaton.events.RecoveryAdvanced;
import io.pgbaton.events.RecoveryStarted;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests forced failovers. r1 is dead and r3 cannot be revoked, although {@code ANY 1 (r2,r3)}
 * requires both voters to be revoked.
 */
class ForcedRecoveryTest {

    private static final FailoverReport FOUND =
            new FailoverReport("r1", "r2", List.of(), List.of(), List.of("r3"), null, null);

    private final RecoveryFixture fixture = new RecoveryFixture();

    @BeforeEach
    void withoutR3() {
        fixture.r3.denied.add("primary_conninfo");
    }

    @Test
    void shouldNotPromoteWithoutAForcedFailoverRequest() {
        // When
        Outcome outcome = new Recovery(fixture.context, fixture.journalStore).begin("r1", "dead");

        // Then
        assertThat(veto(outcome)).isEqualTo(Veto.TOO_FEW_REVOKED);
        assertThat(fixture.r2.standby).isTrue();
    }

    @Test
    void shouldPromoteWithoutAVoterThatTheOperatorWaived() {
        // When
        Outcome outcome = ordered(order("r3"), null);

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(fixture.r2.standby).isFalse();
        assertThat(fixture.journalStore.requests().failover().orElseThrow().runsIn(new Epoch(2)))
                .isTrue();
        assertThat(record(2).journal())
                .satisfies(journal ->
                        assertThat(journal.reason())
                                .isEqualTo(
                                        "forced by ann, accepting the loss of commits that exist only on r3: it"
                                                + " burns"));
        assertThat(fixture.reported)
                .hasAtLeastOneElementOfType(RecoveryStarted.class)
                .filteredOn(RecoveryStarted.class::isInstance)
                .first()
                .extracting(event -> ((RecoveryStarted) event).reason())
                .asString()
                .contains("ann", "it burns");
    }

    @Test
    void shouldNotPromoteWithoutAVoterThatWasNotWaived() {
        // When
        Outcome outcome = ordered(order(), null);

        // Then
        assertThat(veto(outcome)).isEqualTo(Veto.TOO_FEW_REVOKED);
        assertThat(fixture.r2.standby).isTrue();
    }

    /**
     * A forced failover applies only to its own epoch, and a later epoch must prove everything
     * again.
     */
    @Test
    void shouldNotApplyAWaiverToAnotherEpoch() {
        // Given
        fixture.journalStore.succession().begin(order("r3"), FOUND, RecoveryFixture.NOW);
        Journal begun = fixture.journalStore.openJournal().orElseThrow();
        QuorumRule rule = new QuorumRule(begun.epoch(), "r3", new TreeSet<>(List.of("r2")), 1);
        Fork fork = new Fork(1, Lsn.parse("0/3000000"), Lsn.parse("0/2FFFFF0"));
        Journal open =
                fixture.journalStore.write(
                        begun.withCandidate(new Journal.Candidate("r3", rule, fork), Map.of()));

        // When
        Outcome outcome =
                new Recovery(fixture.context, fixture.journalStore).abandon(open, "a test");

        // Then
        assertThat(veto(outcome)).isEqualTo(Veto.TOO_FEW_REVOKED);
    }

    @Test
    void shouldContinueInTheOpenEpochIfNoCandidateWasChosen() {
        // Given
        new Recovery(fixture.context, fixture.journalStore).begin("r1", "dead");
        Journal open = fixture.journalStore.openJournal().orElseThrow();

        // When
        Outcome outcome = ordered(order("r3"), open);

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(fixture.journalStore.topology().orElseThrow().epoch()).isEqualTo(open.epoch());
        assertThat(Objects.requireNonNull(record(2).journal()).steps())
                .anySatisfy(step -> {
                    assertThat(step.name()).isEqualTo("ordered");
                    assertThat(step.detail()).contains("forced by ann");
                });
        assertThat(fixture.reported)
                .filteredOn(RecoveryAdvanced.class::isInstance)
                .anySatisfy(event ->
                        assertThat(((RecoveryAdvanced) event).detail()).contains("forced by ann"));
    }

    /** I10: an epoch never has two candidates. */
    @Test
    void shouldAbandonAnEpochWhoseCandidateIsLost() {
        // Given
        Journal open = withR3Chosen(fixture);

        // When
        Outcome outcome = ordered(order("r3"), open);

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
        assertThat(fixture.journalStore.topology().orElseThrow().epoch()).isEqualTo(new Epoch(3));
        assertThat(record(2).outcome()).isEqualTo(EpochRecord.Outcome.ABANDONED);
        assertThat(fixture.reported).hasAtLeastOneElementOfType(RecoveryAborted.class);
    }

    /**
     * When an open epoch is replaced, r1 may be back, may have followed r3, and may have
     * acknowledged r3's last commits. The fence command would then power off r1 before its WAL
     * position is read. Those commits would be lost, or no node could be promoted.
     */
    @Test
    void shouldRunTheFenceCommandOnlyIfNoEpochWasOpen(@TempDir Path directory) {
        // Given
        RecoveryFixture replacing = fencing(directory.resolve("replacing"));
        RecoveryFixture first = fencing(directory.resolve("first"));
        Journal open = withR3Chosen(replacing);

        // When
        Outcome replaced = ordered(replacing, order("r3"), open);
        Outcome begun = ordered(first, order("r3"), null);

        // Then
        assertThat(List.of(replaced, begun)).hasOnlyElementsOfType(Outcome.Sealed.class);
        // A recovery does not wait for the command. Once the later command has finished, an earlier
        // one would have finished too.
        await().until(() -> Files.exists(directory.resolve("first-r1")));
        assertThat(directory.resolve("replacing-r1")).doesNotExist();
    }

    /** If the decider dies, its successor continues the forced failover under the same request. */
    @Test
    void shouldBeContinuedByTheNextDecider() {
        // Given
        fixture.journalStore.succession().begin(order("r3"), FOUND, RecoveryFixture.NOW);
        Journal open = fixture.journalStore.openJournal().orElseThrow();
        assertThat(open.phase()).isEqualTo(RecoveryPhase.REVOKING);

        // When
        Outcome outcome = new Recovery(fixture.context, fixture.journalStore).resume(open);

        // Then
        assertThat(outcome).isInstanceOf(Outcome.Sealed.class);
    }

    private Outcome ordered(ForcedFailoverRequest request, @Nullable Journal open) {
        return ordered(fixture, request, open);
    }

    private static Outcome ordered(
            RecoveryFixture fixture, ForcedFailoverRequest request, @Nullable Journal open) {
        return new Recovery(fixture.context, fixture.journalStore)
                .forcedFailover(request, FOUND, open);
    }

    /**
     * Returns this test's fixture with a fence command that creates a file, named after {@code
     * marker}, a dash and the node.
     */
    private static RecoveryFixture fencing(Path marker) {
        RecoveryFixture fencing =
                new RecoveryFixture(
                        "  fence: { command: [touch, '%s-{node}'] }\n".formatted(marker));
        fencing.r3.denied.add("primary_conninfo");
        return fencing;
    }

    /** Opens epoch 2 with r3 as its candidate, and returns its journal. */
    private static Journal withR3Chosen(RecoveryFixture fixture) {
        Journal begun = Epochs.begin(fixture.journalStore, "r1", "dead", RecoveryFixture.NOW);
        QuorumRule rule = new QuorumRule(begun.epoch(), "r3", new TreeSet<>(List.of("r2")), 1);
        Fork fork = new Fork(1, Lsn.parse("0/3000000"), Lsn.parse("0/3000000"));
        return fixture.journalStore.write(
                begun.withCandidate(new Journal.Candidate("r3", rule, fork), Map.of()));
    }

    private static ForcedFailoverRequest order(String... without) {
        return ForcedFailoverRequest.dryRun(
                        "1", "ann", "it burns", null, false, RecoveryFixture.NOW)
                .confirm("2", List.of(without), RecoveryFixture.NOW);
    }

    private EpochRecord record(int epoch) {
        return fixture.journalStore.epochs().stream()
                .filter(e -> e.epoch().equals(new Epoch(epoch)))
                .findFirst()
                .orElseThrow();
    }

    private static Veto veto(Outcome outcome) {
        return ((Outcome.Open) outcome).veto();
    }
}
