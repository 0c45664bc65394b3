package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.Judgements;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.requests.PolicySwitchovers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A {@link DeciderFixture} in which pg1 responds but cannot write, together with the {@link
 * PolicySwitchovers} under test.
 */
public final class WritelessPrimary {

    public static final Duration SILENCE = Duration.ofSeconds(3);
    public static final Verdict FULL = new Verdict.DiskFull();

    public final DeciderFixture fixture;
    public final Topology topology;
    public final PolicySwitchovers policy;
    private final AtomicLong nanos = new AtomicLong(-5);

    /**
     * Creates the fixture.
     *
     * @param failover the contents of the cluster file's {@code failover} section, on one line
     */
    public WritelessPrimary(String failover) {
        fixture = new DeciderFixture("  failover: { " + failover + " }\n").healthy();
        topology = fixture.topology("pg1");
        policy =
                new PolicySwitchovers(
                        fixture.context,
                        fixture.journalStore,
                        fleet(),
                        new Refusals(fixture.context, fixture.journalStore),
                        nanos::get);
    }

    /**
     * Reports the verdict for {@code failover.silence}, which is how long it must last to trigger a
     * switchover.
     */
    public void reportForSilence(Verdict verdict) {
        lasts(verdict, SILENCE);
    }

    /** Reports the verdict twice, with the given time in between. */
    public void lasts(Verdict verdict, Duration time) {
        look(verdict);
        nanos.addAndGet(time.toNanos());
        look(verdict);
    }

    public void look(Verdict verdict) {
        policy.requestIfDue(topology, judged(verdict));
    }

    public static Judgement judged(Verdict verdict) {
        return Judgements.of(verdict, "no room");
    }

    public Optional<SwitchoverRequest> asked() {
        return fixture.journalStore.requests().switchover();
    }

    public Refusal refusal() {
        return fixture.journalStore.notices().refusal().orElseThrow();
    }

    public FleetBudget fleet() {
        return new FleetBudget(
                FleetBudget.Limits.DEFAULT, () -> 1, () -> fixture.store.get(Key.fleet()));
    }
}
