package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.verdict.StorageError;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.readiness.LoginAttempt;
import io.pgbaton.operations.readiness.ReplicationLoginProbe;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Declares a primary failed that rejects new logins because of its own storage, once enough voters
 * have confirmed that with logins of their own (docs/design/failover.md, "Broken storage"). Used
 * only on the decider's thread.
 */
final class BrokenStorage {

    private static final Logger LOG = Logger.getLogger(BrokenStorage.class);

    /** How long the error must last before the voters test it, and the pause between two tests. */
    private static final Duration MIN_DURATION = Duration.ofSeconds(10);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final Timers timers;
    private final Executor background;

    /**
     * The voters that confirm the current error. A test that ends after the error writes to a
     * discarded set.
     */
    private Set<String> confirming = ConcurrentHashMap.newKeySet();

    private Epoch tested = Epoch.NONE;

    /**
     * @param nanoTime a monotonic clock
     */
    BrokenStorage(
            RecoveryContext context,
            JournalStore journalStore,
            LongSupplier nanoTime,
            Executor background) {
        this.context = context;
        this.journalStore = journalStore;
        this.timers = new Timers(nanoTime);
        this.background = background;
    }

    /**
     * Has the voters test the primary if that is due, and returns whether the primary is declared
     * failed.
     */
    boolean testOrDeclareFailed(Topology topology, Verdict verdict) {
        StorageError error = verdict instanceof Verdict.NoLogins logins ? logins.storage() : null;
        if (error == null
                || error.lasted().compareTo(MIN_DURATION) < 0
                || context.spec().failover().noLogins().isZero()) {
            tested = Epoch.NONE;
            return false;
        }
        if (!topology.epoch().equals(tested)) {
            tested = topology.epoch();
            confirming = ConcurrentHashMap.newKeySet();
        }
        Set<String> result = confirming;
        for (String voter : topology.voters()) {
            if (timers.claimIfDue(voter, Timers.FOREVER)) {
                background.execute(() -> test(topology, voter, error, result));
            }
        }
        return Quorum.hasEnoughRevoked(
                Quorum.rules(topology, journalStore.epochs()), Set.copyOf(result));
    }

    /**
     * A voter confirms the error if the primary rejects its login with the same message, and a
     * voter accepts that login.
     */
    private void test(Topology topology, String voter, StorageError error, Set<String> result) {
        try {
            List<LoginAttempt> attempts =
                    new ReplicationLoginProbe(context.dialer(), context.spec(), context.routes())
                            .probeFrom(
                                    voter,
                                    Stream.concat(
                                                    Stream.of(topology.primary()),
                                                    topology.voters().stream())
                                            .toList());
            LoginAttempt atPrimary = attempts.getFirst();
            boolean confirms =
                    atPrimary.result() != LoginAttempt.Result.UNTESTED
                            && error.isIn(atPrimary.detail())
                            && attempts.stream()
                                    .anyMatch(attempt ->
                                            attempt.result() == LoginAttempt.Result.SUCCEEDED);
            if (confirms ? result.add(voter) : result.remove(voter)) {
                LOG.warnf(
                        "a voter tested the primary's storage error voter=%s confirmed=%s error=%s",
                        voter, confirms, error.message());
            }
        } finally {
            timers.postpone(voter, MIN_DURATION);
        }
    }
}
