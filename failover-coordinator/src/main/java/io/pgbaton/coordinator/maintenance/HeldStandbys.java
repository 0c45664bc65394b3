package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.coordinator.domain.HeldStandbyWal;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.FollowerRepair;
import io.pgbaton.coordinator.recovery.HeldStandby;
import io.pgbaton.coordinator.recovery.NotRepointed;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Need;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Purpose;
import io.pgbaton.operations.status.StandbyReplay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Handles standbys whose replay is delayed or paused, between recoveries. Depending on the
 * comparison with the primary, restarts such a standby so that {@code node prepare} sets its WAL
 * past the fork aside, or raises an alert. Thread-safe.
 */
final class HeldStandbys {

    /**
     * The interval between comparisons of a standby that needs no further action. A repointed
     * standby may not stream for hours, and each comparison takes the control lock on the primary.
     */
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(15);

    private final RecoveryContext context;
    private final Map<String, Found> found = new ConcurrentHashMap<>();
    private final NodeRestarts restarts;

    private record Found(Epoch epoch, HeldStandby standby, Deadline again) {}

    HeldStandbys(RecoveryContext context, NodeRestarts restarts) {
        this.restarts = restarts;
        this.context = context;
    }

    /**
     * Repairs a standby, held or not. Returns why it does not follow the primary, or null if it
     * does.
     */
    @Nullable NotRepointed repair(FollowerRepair repair, Epoch epoch, String node) {
        Need need = new Need(context.spec().nodeOrThrow(node), Purpose.HELD_REPLAY, epoch);
        // Read first: a comparison says nothing about a restart that ends during it.
        boolean restarted =
                restarts.result(need).filter(run -> run.problem().isEmpty()).isPresent();
        List<HeldStandby> held = new ArrayList<>();
        NotRepointed objection = repair.repair(node, held::add);
        if (held.isEmpty()) {
            found.remove(node);
            return objection;
        }
        HeldStandby standby = held.getFirst();
        boolean settled =
                standby.repointed()
                        || (standby.end() == HeldStandbyWal.End.PAST_FORK
                                && standby.operatorPaused());
        found.put(
                node,
                new Found(
                        epoch,
                        standby,
                        Deadline.after(settled ? RECHECK_INTERVAL : Duration.ZERO)));
        if (standby.replayed() != HeldStandbyWal.Replayed.DIVERGED) {
            act(need, standby, restarted);
        }
        return objection;
    }

    /** Returns whether a standby that does not stream is due for a repair. */
    boolean due(String node, Epoch epoch) {
        Found last = found.get(node);
        return last == null || !last.epoch().equals(epoch) || last.again().passed();
    }

    /**
     * Returns whether this held standby was repointed according to its last comparison in this
     * epoch.
     */
    boolean repointed(String node, Epoch epoch) {
        return namesMatching(epoch, HeldStandby::repointed).contains(node);
    }

    /**
     * Returns the held standbys whose replayed WAL is proven not to have diverged from this epoch's
     * primary.
     */
    Set<String> notDiverged(Epoch epoch) {
        return namesMatching(
                epoch, standby -> standby.replayed() == HeldStandbyWal.Replayed.ON_LINE);
    }

    /**
     * Returns the running held standbys that need no separate alert for not streaming, because that
     * is expected or because this class raises an alert for them.
     */
    Set<String> exemptFromAlert(Epoch epoch, Evidence evidence) {
        return namesMatching(
                        epoch,
                        standby ->
                                standby.end() == HeldStandbyWal.End.PAST_FORK
                                        || (standby.repointed() && !standby.operatorPaused()))
                .stream()
                .filter(node -> evidence.state(node).filter(StandbyReplay::hasLocalWal).isPresent())
                .collect(Collectors.toSet());
    }

    private Set<String> namesMatching(Epoch epoch, Predicate<HeldStandby> which) {
        return found.entrySet().stream()
                .filter(entry ->
                        entry.getValue().epoch().equals(epoch)
                                && which.test(entry.getValue().standby()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * @param restarted whether a restart has succeeded in this epoch, so that another would not
     *     help
     */
    private void act(Need need, HeldStandby standby, boolean restarted) {
        String node = need.node().name();
        boolean past = standby.end() == HeldStandbyWal.End.PAST_FORK;
        if (!past) {
            new RestartAlert(context, node).clear();
        }
        if (standby.operatorPaused()) {
            if (past) {
                alert(node, "an operator has paused it, and a restart would resume it");
            }
        } else if (restarted) {
            if (past) {
                alert(node, "its restart did not run pgbaton node prepare");
            }
        } else if (past || standby.end() == HeldStandbyWal.End.UNKNOWN) {
            restarts.startIfDue(
                    need,
                    context.restart(),
                    NodeRestarts.RETRY,
                    () -> {},
                    problem -> problem.filter(_ -> past).ifPresent(why -> alert(node, why)));
        }
    }

    private void alert(String node, String why) {
        new RestartAlert(context, node)
                .raise(
                        Severity.WARNING,
                        "has received WAL that the new primary does not have, and its replay is paused. Do not resume it; it keeps its data after a restart",
                        why,
                        false);
    }
}
