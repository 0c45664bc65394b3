package io.pgbaton.coordinator.readiness;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.readiness.LoginAttempt;
import io.pgbaton.operations.readiness.ReplicationLoginProbe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Diagnoses why no standby acknowledges an epoch's marker, by testing each node's replication login
 * to the new primary. The logins run on separate threads, so the recovery never waits for them.
 */
public final class SealDiagnosis {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    /** One node's replication login to the primary of one epoch. */
    private record Route(Epoch epoch, String from, String to) {}

    private final ClusterSpec spec;
    private final ReplicationLoginProbe probe;
    private final Timers timers;
    private final Set<Route> running = ConcurrentHashMap.newKeySet();
    private final Map<Route, LoginAttempt> results = new ConcurrentHashMap<>();

    /**
     * @param context a context whose dialer opens a new session each time
     * @param nanoTime a monotonic clock
     */
    public SealDiagnosis(RecoveryContext context, LongSupplier nanoTime) {
        this.spec = context.spec();
        this.probe = new ReplicationLoginProbe(context.dialer(), spec, context.routes());
        this.timers = new Timers(nanoTime);
    }

    /**
     * Returns the outcome of a recovery attempt, extended with the replication logins that are
     * known to fail.
     *
     * @param journal the journal at the start of the attempt
     */
    public Outcome withDiagnosis(Journal journal, Outcome outcome) {
        String primary = waitingNode(journal);
        if (primary == null
                || !(outcome instanceof Outcome.Open open)
                || open.veto() != Veto.TOO_FEW_REACHABLE) {
            return outcome;
        }
        results.keySet().removeIf(route -> !route.epoch().equals(journal.epoch()));
        boolean due = timers.claimIfDue(this, CHECK_INTERVAL);
        SortedMap<String, String> failures = new TreeMap<>();
        for (ClusterSpec.Node node : spec.nodes()) {
            Route route = new Route(journal.epoch(), node.name(), primary);
            if (due && !node.name().equals(primary) && running.add(route)) {
                Thread.ofVirtual().name("seal-diagnosis").start(() -> test(route));
            }
            LoginAttempt attempt = results.get(route);
            if (attempt != null && attempt.result() == LoginAttempt.Result.FAILED) {
                failures.put(node.name(), attempt.failure(spec.credentials().replication()));
            }
        }
        if (failures.isEmpty()) {
            return outcome;
        }
        Map<String, String> nodes = new TreeMap<>(open.nodes());
        nodes.putAll(failures);
        return new Outcome.Open(
                open.veto(),
                "%s; %s %s"
                        .formatted(
                                open.reason(),
                                failures.firstKey(),
                                failures.firstEntry().getValue()),
                nodes);
    }

    /** Returns the node that waits for standbys in the journal's phase, or null if none does. */
    private static @Nullable String waitingNode(Journal journal) {
        Journal.Candidate candidate = journal.candidate();
        if (journal.phase() == RecoveryPhase.READOPTING) {
            return journal.oldPrimary();
        }
        return journal.phase() == RecoveryPhase.SEALING && candidate != null
                ? candidate.node()
                : null;
    }

    private void test(Route route) {
        try {
            results.put(route, probe.probeFrom(route.from(), List.of(route.to())).getFirst());
        } finally {
            running.remove(route);
        }
    }
}
