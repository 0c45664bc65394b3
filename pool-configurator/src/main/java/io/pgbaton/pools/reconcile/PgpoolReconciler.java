package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.pools.domain.DatabaseState;
import io.pgbaton.pools.domain.PgpoolAction;
import io.pgbaton.pools.domain.PgpoolBackend;
import io.pgbaton.pools.domain.PgpoolCommandRetry;
import io.pgbaton.pools.domain.PgpoolPlan;
import io.pgbaton.pools.domain.PoolDeclaration;
import io.pgbaton.pools.domain.ReachedNode;
import io.pgbaton.pools.domain.Target;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles a pgpool-II, which cannot queue its clients.
 *
 * <ol>
 *   <li>After a failover or switchover, the configurator that holds the {@link PoolClaim} sends
 *       pgpool a command that names the new primary.
 *   <li>pgpool acknowledges a command before executing it, so it counts as rerouted only once a new
 *       session reaches the target ({@link PgpoolPlan#fulfilledBy}). Anything that waits for this
 *       pool continues then. If no session can be opened, for example without TLS or a password,
 *       pgpool's own report is used.
 *   <li>A command that has no effect is repeated at increasing intervals.
 *   <li>From the next check on, the live standbys are reattached, except those that {@link
 *       PgpoolStandbys} keeps detached. If pgpool sends no queries to standbys, all of them are
 *       detached instead.
 * </ol>
 *
 * <p>A watchdog's leader executes the commands sent to any member, including duplicates, and closes
 * all sessions each time. Any other member is therefore left to the leader's configurator, and gets
 * a command only if it has not been rerouted in time.
 *
 * <p>PCP restarts one second after each command, so a failure is reported only if it persists.
 */
final class PgpoolReconciler implements PoolReconciler {

    private static final Logger LOG = Logger.getLogger(PgpoolReconciler.class);

    private final PoolIdentity identity;
    private final PoolAccess.OfPgpool access;
    private final InstantSource clock;
    private final PoolReporter reporter;
    private final LastCheck last;
    private final PgpoolStandbys standbys;
    private final PgpoolQuarantine quarantine;
    private @Nullable Target served;
    private @Nullable PgpoolCommandRetry retry;
    private @Nullable LeftToLeader left;
    private @Nullable Instant failingSince;

    PgpoolReconciler(
            PoolIdentity identity,
            PoolAccess.OfPgpool access,
            InstantSource clock,
            PoolReporter reporter,
            LastCheck last) {
        this.identity = identity;
        this.access = access;
        this.clock = clock;
        this.reporter = reporter;
        this.last = last;
        this.standbys = new PgpoolStandbys(access.pgpool(), access.maintenance(), clock);
        this.quarantine = new PgpoolQuarantine(access.pgpool());
    }

    @Override
    public Outcome run(
            PoolDeclaration declaration,
            boolean queue,
            boolean newPause,
            Epoch seen,
            BooleanSupplier overtaken) {
        Target target = declaration.target();
        if (target == null) {
            return Outcome.RESTART;
        }
        if (seen.compareTo(target.epoch()) > 0) {
            last.settled(false);
            reporter.reportFailure(
                    target.epoch(),
                    "epoch "
                            + target.epoch()
                            + " is lower than epoch "
                            + seen
                            + ", which has already been applied to this pool");
            return Outcome.REFUSED;
        }
        PgpoolPlan plan = new PgpoolPlan(target, declaration.timeline());
        boolean reported =
                (retry != null && retry.target().equals(target)) || hasPendingCommand(target);
        if (served != null && !served.node().equals(target.node()) && !reported) {
            // Send the command first, because a test session might wait for the old primary's dead
            // host.
            sendCommand(plan);
        }
        try {
            ReachedNode reached = access.pgpool().reached(target);
            if (!reached.identified() && !hasPendingCommand(target) && quarantine.enforce(target)) {
                return quarantined(target);
            }
            return plan.fulfilledBy(reached)
                    ? onRouted(plan, reached.streaming(), null)
                    : onMisrouted(
                            plan,
                            reached.describe(),
                            "pgpool routes to "
                                    + reached.describe()
                                    + " instead of "
                                    + target.node());
        } catch (ConsoleFailure e) {
            return onNoSession(plan, String.valueOf(e.getMessage()));
        }
    }

    private Outcome quarantined(Target target) {
        last.recordResponse(Map.of());
        last.settled(false);
        reporter.reportFailure(
                target.epoch(),
                "the server at %s is not identified as %s, so its backend is detached; correct the address or its DNS record"
                        .formatted(target.endpoint(), target.node()));
        return Outcome.REFUSED;
    }

    /**
     * Handles a failed test session by relying on pgpool's own report, because clients may work
     * even if the configurator cannot log in.
     */
    private Outcome onNoSession(PgpoolPlan plan, String reason) {
        Target target = plan.target();
        if (hasPendingCommand(target)) {
            return Outcome.UNDERWAY;
        }
        try {
            if (quarantine.enforce(target)) {
                return quarantined(target);
            }
            return access.pgpool().writesTo(target)
                    ? onRouted(plan, standbysOf(target), reason)
                    : onMisrouted(plan, "no confirmed primary", reason);
        } catch (ConsoleFailure e) {
            return onProblem(plan, reason + "; " + e.getMessage());
        }
    }

    private Set<String> standbysOf(Target target) {
        try {
            return access.pgpool().standbysOf(target);
        } catch (ConsoleFailure e) {
            LOG.debugf("cannot list the streaming standbys %s reason=%s", identity, e.getMessage());
            return Set.of();
        }
    }

    /**
     * Handles a pgpool that routes to the target, and attaches or detaches its standbys from the
     * second check on.
     *
     * @param problem a problem that remains despite the correct routing, or null if there is none
     */
    private Outcome onRouted(PgpoolPlan plan, Set<String> streaming, @Nullable String problem) {
        Target target = plan.target();
        boolean first = !target.equals(served);
        served = target;
        retry = null;
        left = null;
        last.recordResponse(databases(target));
        last.settled(true);
        if (first) {
            failingSince = null;
            return Outcome.SETTLED;
        }
        try {
            List<PgpoolBackend> backends = access.pgpool().backends();
            if (access.pgpool().usesOnlyThePrimary()) {
                detachStandbys(plan, backends);
            } else {
                reattachStandbys(plan, backends, streaming);
            }
        } catch (ConsoleFailure e) {
            return onProblem(plan, String.valueOf(e.getMessage()));
        } catch (StoreUnavailable e) {
            LOG.debugf(
                    "not reattaching standbys because etcd is unavailable %s reason=%s",
                    identity, e.getMessage());
        }
        if (problem != null) {
            return onProblem(plan, problem);
        }
        failingSince = null;
        return Outcome.SETTLED;
    }

    private void detachStandbys(PgpoolPlan plan, List<PgpoolBackend> backends)
            throws ConsoleFailure {
        for (int standby : plan.attachedToOtherNodes(backends)) {
            if (access.claim().tryClaim(plan.target().epoch())) {
                perform(new PgpoolAction.Detach(standby));
            }
        }
    }

    private void reattachStandbys(
            PgpoolPlan plan, List<PgpoolBackend> backends, Set<String> streaming)
            throws ConsoleFailure {
        String primary = plan.target().node();
        Set<String> returning = standbys.reattachable(backends, primary, streaming);
        for (PgpoolBackend standby : plan.backendsToAttach(backends, returning)) {
            if (access.pgpool().isWatchdogStandby()
                    || !access.claim().tryClaim(plan.target().epoch())) {
                return;
            }
            perform(new PgpoolAction.Attach(standby.id()));
            standbys.reattached(standby.node());
        }
    }

    private Outcome onMisrouted(PgpoolPlan plan, String found, String reason) {
        Target target = plan.target();
        if (last.settled() && target.equals(served)) {
            reporter.drifted(target.epoch(), target.endpoint(), found);
        }
        last.recordResponse(Map.of());
        last.settled(false);
        String obstacle = hasPendingCommand(target) ? null : sendCommand(plan);
        return hasPendingCommand(target)
                ? Outcome.UNDERWAY
                : onProblem(plan, obstacle == null ? reason : reason + "; " + obstacle);
    }

    /**
     * Returns whether a command for the target may still take effect, either this configurator's
     * own or one expected from the configurator of the watchdog's leader.
     */
    private boolean hasPendingCommand(Target target) {
        if (left != null
                && left.target().equals(target)
                && clock.instant().isBefore(left.until())) {
            return true;
        }
        return retry != null
                && !(retry.action() instanceof PgpoolAction.Attach)
                && retry.mayStillTakeEffect(target, clock.instant());
    }

    /**
     * Sends the next command that routes pgpool to the target, unless another configurator is
     * responsible. Returns the problem that prevented the command, or null if there was none.
     */
    private @Nullable String sendCommand(PgpoolPlan plan) {
        Target target = plan.target();
        try {
            List<PgpoolBackend> backends = access.pgpool().backends();
            boolean onlyThePrimary = access.pgpool().usesOnlyThePrimary();
            PgpoolAction action = plan.nextCommand(backends, onlyThePrimary);
            if (action instanceof PgpoolAction.Refuse refuse) {
                return refuse.reason();
            }
            if ((left == null || !left.target().equals(target))
                    && access.pgpool().isWatchdogStandby()) {
                left = new LeftToLeader(target, clock.instant().plus(PgpoolCommandRetry.TIMEOUT));
                return null;
            }
            PgpoolCommandRetry next =
                    PgpoolCommandRetry.next(retry, target, action, clock.instant());
            if (next == null || !access.claim().tryClaim(target.epoch())) {
                return null;
            }
            if (next.times() > 1 && access.pgpool().writesTo(target)) {
                return "pgpool reports that its primary is " + target.node();
            }
            if (!onlyThePrimary) {
                recordManualDetaches(backends, target);
            }
            retry = next;
            perform(action);
            return null;
        } catch (ConsoleFailure | StoreUnavailable e) {
            return e.getMessage();
        }
    }

    /**
     * Records which standbys an operator has detached. This must precede a command that changes the
     * primary, which detaches all standbys and makes a manual detach unrecognizable.
     */
    private void recordManualDetaches(List<PgpoolBackend> backends, Target target) {
        try {
            standbys.reattachable(backends, target.node());
        } catch (ConsoleFailure | StoreUnavailable e) {
            LOG.warnf(
                    "cannot record the manually detached standbys, so they may be reattached %s reason=%s",
                    identity, e.getMessage());
        }
    }

    private void perform(PgpoolAction action) throws ConsoleFailure {
        LOG.infof("sending a PCP command to pgpool %s action=%s", identity, action);
        switch (action) {
            case PgpoolAction.Attach attach -> access.pgpool().attach(attach.backend());
            case PgpoolAction.SetPrimary lead -> access.pgpool().setPrimary(lead.backend());
            case PgpoolAction.Detach detach -> access.pgpool().detach(detach.backend());
            case PgpoolAction.Replace replace ->
                    access.pgpool().replace(replace.detach(), replace.attach());
            case PgpoolAction.Refuse refuse -> throw new IllegalStateException(refuse.reason());
        }
    }

    /**
     * Reports a problem once it has persisted. Clients that reach the target are still served,
     * whatever else is wrong.
     */
    private Outcome onProblem(PgpoolPlan plan, String reason) {
        Instant now = clock.instant();
        if (failingSince == null) {
            failingSince = now;
        }
        boolean lasting = !now.isBefore(failingSince.plus(PgpoolCommandRetry.TIMEOUT));
        if (lasting) {
            last.settled(false);
            reporter.reportFailure(plan.target().epoch(), reason);
        }
        LOG.debugf("pgpool check failed %s reason=%s", identity, reason);
        return lasting && plan.target().equals(served) ? Outcome.REFUSED : Outcome.RECHECK;
    }

    private Map<String, DatabaseState> databases(Target target) {
        Map<String, DatabaseState> databases = new HashMap<>();
        for (String name : identity.spec().databases()) {
            databases.put(name, new DatabaseState(name, target.host(), target.port(), false));
        }
        return databases;
    }

    /**
     * The deadline until which routing to a target is left to the configurator of the watchdog's
     * leader.
     */
    private record LeftToLeader(Target target, Instant until) {}
}
