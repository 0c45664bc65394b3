package io.pgbaton.coordinator.requests;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.context.Vetoes;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Requests a planned switchover away from a primary that responds but cannot write, if the cluster
 * file has such a policy (docs/design/decisions/0023). The request is written to etcd like an
 * operator's, and {@link Switchovers} handles it. The restrictions on automatic failovers apply:
 * the failover mode, a hold, the time since the last such switchover, and the fleet budget.
 */
public final class PolicySwitchovers {

    private static final Logger LOG = Logger.getLogger(PolicySwitchovers.class);

    /** The minimum interval between two switchovers by policy, whatever the result of the first. */
    static final Duration MIN_INTERVAL = Duration.ofMinutes(1);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final FleetBudget fleet;
    private final Refusals refusals;
    private final Timers timers;
    private String judged = "";
    private boolean heldBack;

    /**
     * The reason why no switchover is requested now, with the failed checks of the last request by
     * name.
     */
    private record Objection(String text, Map<String, String> details) {}

    /**
     * @param nanoTime a monotonic clock
     */
    public PolicySwitchovers(
            RecoveryContext context,
            JournalStore journalStore,
            FleetBudget fleet,
            Refusals refusals,
            LongSupplier nanoTime) {
        this.context = context;
        this.journalStore = journalStore;
        this.fleet = fleet;
        this.refusals = refusals;
        this.timers = new Timers(nanoTime);
    }

    /**
     * Requests a switchover if the policy calls for one. Call this method only while no journal is
     * open and the primary is not declared failed.
     */
    public void requestIfDue(Topology topology, Judgement judgement) {
        heldBack = false;
        if (!due(judgement.verdict())) {
            return;
        }
        Optional<SwitchoverRequest> last = journalStore.requests().switchover();
        if (last.filter(request -> !request.hasEnded()).isPresent()) {
            return;
        }
        Optional<Objection> objection = objection(last);
        if (objection.isPresent()) {
            heldBack = true;
            refusals.report(
                    topology.epoch(),
                    Veto.SWITCHOVER_REFUSED,
                    "%s (%s); the cluster file specifies a switchover in this case, but it is blocked: %s"
                            .formatted(judged, judgement.reason(), objection.get().text()),
                    objection.get().details());
            return;
        }
        LOG.warnf(
                "switchover by policy primary=%s verdict=%s reason=%s",
                topology.primary(), judged, judgement.reason());
        journalStore
                .requests()
                .requestSwitchover(
                        SwitchoverRequest.byPolicy(UUID.randomUUID().toString(), judged, now()),
                        fleet.countingChange(new FleetLedger.Entry(context.spec().name(), now())));
    }

    /** Returns whether a switchover by policy was due at the last check, but was blocked. */
    boolean wasBlocked() {
        return heldBack;
    }

    /**
     * Returns whether the policy calls for a switchover: a matching verdict has lasted for {@code
     * failover.silence}.
     */
    private boolean due(Verdict verdict) {
        judged = verdict.label();
        Duration lasts = timers.track(this, judged);
        ClusterSpec.Failover failover = context.spec().failover();
        ClusterSpec.Reaction reaction =
                switch (verdict) {
                    case Verdict.DiskFull d -> failover.onDiskFull();
                    case Verdict.ReadOnly r -> failover.onReadOnly();
                    default -> ClusterSpec.Reaction.ALERT;
                };
        return reaction == ClusterSpec.Reaction.SWITCHOVER
                && lasts.compareTo(failover.silence()) >= 0;
    }

    /**
     * Returns the first reason not to request a switchover, checked in the same order as in {@link
     * Vetoes}.
     */
    private Optional<Objection> objection(Optional<SwitchoverRequest> last) {
        ClusterSpec.Mode mode = context.spec().failover().mode();
        if (mode != ClusterSpec.Mode.AUTOMATIC) {
            return against("failover.mode is " + mode.name().toLowerCase(Locale.ROOT));
        }
        return journalStore
                .requests()
                .holdInForce(now())
                .flatMap(hold -> against(hold.describe()))
                .or(() -> last.flatMap(this::tooSoonObjection))
                .or(() ->
                        fleet.exceeded(new FleetLedger.Entry(context.spec().name(), now()))
                                .flatMap(PolicySwitchovers::against));
    }

    /**
     * Returns an objection if the last switchover by policy was too recent. One that began has
     * disturbed the clients, so the next waits for {@code failover.blockAfter}; one that was
     * refused has not, so the minimum interval applies.
     */
    private Optional<Objection> tooSoonObjection(SwitchoverRequest last) {
        Duration block = context.spec().failover().holdDuration();
        Duration rest =
                last.epoch() == null || block.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : block;
        if (last.because() == null || now().isAfter(last.asked().plus(rest))) {
            return Optional.empty();
        }
        SwitchoverReport report = last.report();
        String why = last.reason() == null ? "" : ": " + last.reason();
        return Optional.of(
                new Objection(
                        "the last switchover by policy ended as "
                                + last.state().name().toLowerCase(Locale.ROOT).replace('_', '-')
                                + why
                                + "; the next one may begin "
                                + rest.toSeconds()
                                + " s after that one was requested",
                        report == null
                                ? Map.of()
                                : SwitchoverReport.details(report.failedChecks())));
    }

    private static Optional<Objection> against(String text) {
        return Optional.of(new Objection(text, Map.of()));
    }

    private Instant now() {
        return context.clock().instant();
    }
}
