package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Redialing;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Redial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Handles a primary on which no commit completes, or to which only its voters are still connected.
 * Makes the voters reconnect, each on a separate thread, and declares the primary failed only if it
 * stays stuck afterwards.
 */
final class StuckPrimary {

    private static final Logger LOG = Logger.getLogger(StuckPrimary.class);

    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final Refusals refusals;
    private final LongSupplier nanoTime;
    private volatile Redialing redialing = new Redialing.Idle();
    private Epoch redialed = Epoch.NONE;
    private boolean vetoed;

    /**
     * @param nanoTime a monotonic clock
     */
    StuckPrimary(
            RecoveryContext context,
            JournalStore journalStore,
            Refusals refusals,
            LongSupplier nanoTime) {
        this.context = context;
        this.journalStore = journalStore;
        this.refusals = refusals;
        this.nanoTime = nanoTime;
    }

    /**
     * Makes the voters reconnect if that is due, and returns whether the primary is declared failed
     * as stuck.
     *
     * @param mayRedial whether the voters may be disconnected now
     */
    boolean redialOrDeclareFailed(
            Topology topology, Judgement judgement, BooleanSupplier mayRedial) {
        Duration silence = context.spec().failover().silence();
        long now = nanoTime.getAsLong();
        Redialing known = redialing;
        vetoed = false;
        if (known.stillStuck(judgement.verdict(), silence, now)) {
            List<QuorumRule> rules = Quorum.rules(topology, journalStore.epochs());
            if (known.provesFailure(judgement.verdict(), rules, silence, now)) {
                return true;
            }
            vetoed = true;
            refuse(topology, judgement, known);
        }
        if (known.due(judgement, silence, now) && mayRedial.getAsBoolean()) {
            redial(topology);
        }
        return false;
    }

    /**
     * Returns whether the last check would have declared the primary failed if more voters had
     * reconnected.
     */
    boolean vetoed() {
        return vetoed;
    }

    /** Returns the voters that may be disconnected only because of the latest redial. */
    Set<String> reconnecting(Topology topology) {
        return topology.epoch().equals(redialed)
                        && redialing.isInGrace(
                                context.spec().failover().silence(), nanoTime.getAsLong())
                ? Set.copyOf(topology.voters())
                : Set.of();
    }

    private void refuse(Topology topology, Judgement judgement, Redialing known) {
        Map<String, String> against =
                known instanceof Redialing.Done done ? done.against() : Map.of();
        refusals.report(
                topology.epoch(),
                Veto.TOO_FEW_REACHABLE,
                judgement.verdict().label()
                        + " ("
                        + judgement.reason()
                        + "), but too few standbys could be made to reconnect",
                against);
    }

    private void redial(Topology topology) {
        redialed = topology.epoch();
        redialing = new Redialing.Underway();
        Redial redial =
                new Redial(context.access(new Promise(topology.epoch(), journalStore.token())));
        Set<String> took = new ConcurrentSkipListSet<>();
        Map<String, String> against = new ConcurrentSkipListMap<>();
        List<Thread> threads = new ArrayList<>();
        for (String voter : topology.voters()) {
            threads.add(
                    Thread.ofVirtual()
                            .name("redial-" + voter)
                            .start(() -> {
                                String objection = redial.reconnect(voter);
                                if (objection == null) {
                                    took.add(voter);
                                } else {
                                    against.put(voter, objection);
                                }
                            }));
        }
        Thread.ofVirtual()
                .name("redial")
                .start(() -> {
                    threads.forEach(StuckPrimary::join);
                    LOG.infof(
                            "forced the voters to reconnect primary=%s succeeded=%s failed=%s",
                            topology.primary(), took, against);
                    redialing =
                            new Redialing.Done(
                                    Set.copyOf(took), Map.copyOf(against), nanoTime.getAsLong());
                });
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
