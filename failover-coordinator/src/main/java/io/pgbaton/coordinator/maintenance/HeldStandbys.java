package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.HeldStandbyWal;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.recovery.Deadline;
import io.pgbaton.coordinator.recovery.FollowerRepair;
import io.pgbaton.coordinator.recovery.HeldStandby;
import io.pgbaton.coordinator.recovery.NotRepointed;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.status.StandbyReplay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Handles standbys whose replay is delayed or paused, between recoveries. Depending on the
 * comparison with the primary, restarts such a standby so that {@code node prepare} sets its WAL
 * past the fork aside, or raises an alert. Thread-safe.
 */
final class HeldStandbys {

    private static final Logger LOG = Logger.getLogger(HeldStandbys.class);

    /**
     * The interval between comparisons of a standby that needs no further action. A repointed
     * standby may not stream for hours, and each comparison takes the control lock on the primary.
     */
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(15);

    private final RecoveryContext context;
    private final Map<String, Found> found = new ConcurrentHashMap<>();
    private final Map<String, Restart> restarts = new ConcurrentHashMap<>();

    private record Found(Epoch epoch, HeldStandby standby, Deadline again) {}

    /**
     * The single restart that a standby gets in an epoch, with the reason why another would not
     * help.
     */
    private record Restart(Epoch epoch, String result) {}

    HeldStandbys(RecoveryContext context) {
        this.context = context;
    }

    /**
     * Repairs a standby, held or not. Returns why it does not follow the primary, or null if it
     * does.
     */
    @Nullable NotRepointed repair(FollowerRepair repair, Epoch epoch, String node) {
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
            act(epoch, node, standby);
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

    private void act(Epoch epoch, String node, HeldStandby standby) {
        boolean past = standby.end() == HeldStandbyWal.End.PAST_FORK;
        Restart before = restarts.get(node);
        if (!past) {
            Alert.ofNode(context, node, AlertKind.RESTART_NEEDED).clear();
        }
        if (standby.operatorPaused()) {
            if (past) {
                alert(node, "an operator has paused it, and a restart would resume it");
            }
        } else if (before != null && before.epoch().equals(epoch)) {
            if (past) {
                alert(node, before.result());
            }
        } else if (past || standby.end() == HeldStandbyWal.End.UNKNOWN) {
            Optional<String> problem = context.restart().run(context.spec().nodeOrThrow(node));
            LOG.infof(
                    "restart attempted for a delayed or paused standby node=%s end=%s error=%s",
                    node, standby.end(), problem.orElse("none"));
            restarts.put(
                    node,
                    new Restart(
                            epoch, problem.orElse("its restart did not run pgbaton node prepare")));
        }
    }

    private void alert(String node, String why) {
        Alert.ofNode(context, node, AlertKind.RESTART_NEEDED)
                .raise(
                        Severity.WARNING,
                        "%1$s has received WAL that the new primary does not have, and its replay is paused (%2$s). Do not resume it: stop its PostgreSQL, run pgbaton node prepare --node %1$s --data DIRECTORY there, and start it. It keeps its data"
                                .formatted(node, why));
    }
}
