package io.pgbaton.coordinator.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.coordinator.decider.DeciderFixture;
import io.pgbaton.coordinator.decider.FakeDecider;
import io.pgbaton.coordinator.domain.Judgements;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerdictRecorderTest {

    private final FakeDecider decider = new FakeDecider();
    private final DeciderFixture alerts = new DeciderFixture("");
    private final VerdictRecorder recorder =
            new VerdictRecorder(alerts.alerting(), decider.journalStore, decider::nanos);

    private void judged(Verdict verdict) {
        recorder.update(FakeDecider.TOPOLOGY, Judgements.of(verdict, "a reason"));
    }

    private void lasting(Verdict verdict) {
        judged(verdict);
        decider.pass(Duration.ofSeconds(1));
        judged(verdict);
    }

    @Test
    void shouldStoreNothingWhileItIsHealthy() {
        // When
        lasting(new Verdict.Healthy());

        // Then
        assertThat(decider.journalStore.notices().verdict()).isEmpty();
        assertThat(alerts.reported).isEmpty();
    }

    @Test
    void shouldStoreAPersistentVerdict() {
        // Given
        judged(new Verdict.UnreachableFrom(List.of("c")));
        assertThat(decider.journalStore.notices().verdict()).isEmpty();

        // When
        lasting(new Verdict.UnreachableFrom(List.of("b", "c")));

        // Then
        assertThat(decider.journalStore.notices().verdict())
                .hasValueSatisfying(stored -> {
                    assertThat(stored.verdict()).isEqualTo("unreachable-from");
                    assertThat(stored.primary()).isEqualTo("pg2");
                    assertThat(stored.reason()).isEqualTo("a reason");
                });
        assertThat(alerts.reported).isEmpty();
    }

    /**
     * A short-lived verdict is not written to etcd, so that a failover does not wait for the write.
     */
    @Test
    void shouldNotStoreATransientVerdict() {
        // When
        judged(new Verdict.Suspected(List.of("a")));
        decider.pass(Duration.ofMillis(999));
        judged(new Verdict.Dead());

        // Then
        assertThat(decider.journalStore.notices().verdict()).isEmpty();
    }

    @Test
    void shouldStoreTwoWritableNodesAtOnce() {
        // When
        judged(new Verdict.Zombie(List.of("pg1")));

        // Then
        assertThat(decider.journalStore.notices().verdict())
                .get()
                .extracting("verdict")
                .isEqualTo("zombie");
    }

    @Test
    void shouldRaiseAnAlertAndResolveIt() {
        // When
        lasting(new Verdict.DiskFull());
        lasting(new Verdict.DiskFull());
        await().until(() -> alerts.reported.size() == 1);
        lasting(new Verdict.Healthy());

        // Then
        await().until(() -> alerts.reported.size() == 2);
        assertThat(decider.journalStore.notices().verdict()).isEmpty();
        assertThat(alerts.reported)
                .satisfiesExactly(
                        opened ->
                                assertThat(opened)
                                        .isInstanceOfSatisfying(
                                                AlertOpened.class,
                                                alert -> {
                                                    assertThat(alert.alert())
                                                            .isEqualTo("disk-full");
                                                    assertThat(alert.runbook())
                                                            .isEqualTo("refusals.md#disk-full");
                                                }),
                        resolved ->
                                assertThat(resolved)
                                        .isInstanceOfSatisfying(
                                                AlertResolved.class,
                                                alert ->
                                                        assertThat(alert.alert())
                                                                .isEqualTo("disk-full")));
    }

    /** The decider that opened the alert has been replaced. */
    @Test
    void shouldResolveAnAlertThatAPredecessorRaised() {
        // Given
        lasting(new Verdict.ReadOnly());
        await().until(() -> alerts.reported.size() == 1);
        VerdictRecorder successor =
                new VerdictRecorder(alerts.alerting(), decider.journalStore, decider::nanos);
        Judgement healthy = Judgements.of(new Verdict.Healthy(), "answers");

        // When
        successor.update(FakeDecider.TOPOLOGY, healthy);
        decider.pass(Duration.ofSeconds(1));
        successor.update(FakeDecider.TOPOLOGY, healthy);

        // Then
        await().until(() -> alerts.reported.size() == 2);
        assertThat(alerts.reported.getLast())
                .isInstanceOfSatisfying(
                        AlertResolved.class,
                        alert -> assertThat(alert.alert()).isEqualTo("read-only"));
    }
}
