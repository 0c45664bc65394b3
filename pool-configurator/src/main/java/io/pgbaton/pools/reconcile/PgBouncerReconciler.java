package io.pgbaton.pools.reconcile;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.pools.domain.DatabaseState;
import io.pgbaton.pools.domain.PauseReason;
import io.pgbaton.pools.domain.PgBouncerAction;
import io.pgbaton.pools.domain.PgBouncerPlan;
import io.pgbaton.pools.domain.PgBouncerSnapshot;
import io.pgbaton.pools.domain.PoolDeclaration;
import io.pgbaton.pools.domain.Target;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Reconciles a PgBouncer by checking its state, planning and acting, until no action is left. A new
 * pause is sent before the first check, because clients may meanwhile be reaching a dead primary.
 */
final class PgBouncerReconciler implements PoolReconciler {

    private static final Logger LOG = Logger.getLogger(PgBouncerReconciler.class);
    private static final Duration PAUSE_RESPONSE_TIMEOUT = Duration.ofMillis(20);
    private static final int MAX_PASSES = 8;

    /**
     * How long the pause of a switchover waits for server logins. The wait is part of the drain
     * timeout.
     */
    private static final Duration LOGIN_WAIT = Duration.ofMillis(500);

    /** The interval at which a settled pool's connections are checked, and not only its routes. */
    private static final Duration FULL_CHECK = Duration.ofSeconds(5);

    private final PoolIdentity identity;
    private final PoolAccess.OfPgBouncer pgbouncer;
    private final PoolReporter reporter;
    private final LastCheck last;
    private final Runnable paused;
    private final ManualPauses manualPauses;
    private final ConnectionRenewal renewal;
    private final InstantSource clock;
    private @Nullable PgBouncerPlan verified;
    private boolean unhardened;
    private Instant fullCheckDue = Instant.MIN;

    /** Whether the last run ended after a brief check. */
    private boolean brief;

    /** The time at which a pause that has not been sent yet was requested. */
    private @Nullable Instant pauseRequested;

    /**
     * Creates a reconciler for one PgBouncer.
     *
     * @param paused called as soon as a new pause has been sent, after a short wait for its
     *     response
     */
    PgBouncerReconciler(
            PoolIdentity identity,
            PoolAccess.OfPgBouncer pgbouncer,
            InstantSource clock,
            PoolReporter reporter,
            LastCheck last,
            Runnable paused) {
        this.identity = identity;
        this.pgbouncer = pgbouncer;
        this.reporter = reporter;
        this.last = last;
        this.paused = paused;
        this.clock = clock;
        this.renewal = new ConnectionRenewal(identity, pgbouncer, clock);
        this.manualPauses = new ManualPauses(pgbouncer.maintenance(), clock);
    }

    @Override
    public Outcome run(
            PoolDeclaration declaration,
            boolean queue,
            boolean newPause,
            Epoch seen,
            BooleanSupplier overtaken)
            throws ConsoleFailure, IOException {
        Target target = declaration.target();
        if (target == null) {
            return Outcome.RESTART;
        }
        List<String> databases = identity.spec().databases();
        renewal.declare(target.check());
        manualPauses.refreshIfPending();
        if (queue) {
            manualPauses.recordConfiguratorPause();
        }
        PgBouncerPlan plan =
                new PgBouncerPlan(
                        identity.cluster(), target, databases, queue, manualPauses.names());
        last.settled(plan.equals(verified) && last.settled());
        if (newPause) {
            pauseRequested = clock.instant();
        }
        if (queue
                && pauseRequested != null
                && plan.refusal(seen, pgbouncer.fragment().read()).isEmpty()) {
            if (waitsForLogins(declaration, pauseRequested)) {
                return Outcome.UNDERWAY;
            }
            pauseRequested = null;
            pgbouncer.console().pause(databases, PAUSE_RESPONSE_TIMEOUT);
            paused.run();
        }
        pauseRequested = null;
        brief = false;
        for (int i = 0; i < MAX_PASSES; i++) {
            boolean asItWas = i == 0 && plan.equals(verified);
            PgBouncerSnapshot snapshot = readSnapshot();
            manualPauses.retainPaused(paused(snapshot));
            if (asItWas && isStillSettled(plan, seen, snapshot)) {
                brief = true;
                manualPauses.clearPending();
                return verified(plan);
            }
            List<PgBouncerAction> actions = plan(plan, seen, snapshot);
            if (queue && onlyUnpaused(actions) && pgbouncer.console().isGloballyPaused()) {
                return verified(plan);
            }
            Outcome left =
                    asItWas && onlyPaused(actions) ? handleUnexplainedPause(plan, snapshot) : null;
            if (left != null) {
                return left;
            }
            if (asItWas && !refused(actions)) {
                Optional<String> drift = plan.drift(snapshot);
                drift.ifPresent(
                        d -> reporter.drifted(plan.target().epoch(), plan.expectation(), d));
            }
            if (actions.isEmpty()) {
                renewal.advance(queue);
                fullCheckDue = clock.instant().plus(FULL_CHECK);
                manualPauses.clearPending();
                return verified(plan);
            }
            if (actions.getFirst() instanceof PgBouncerAction.Refuse refusal) {
                last.settled(false);
                reporter.reportFailure(target.epoch(), refusal.reason());
                return Outcome.REFUSED;
            }
            last.settled(false);
            for (PgBouncerAction action : actions) {
                perform(action);
            }
            if (overtaken.getAsBoolean()) {
                return Outcome.RESTART;
            }
        }
        throw new ConsoleFailure(notAppliedMessage(plan), null);
    }

    /** Returns whether the routes are as declared, and nothing else needs a check yet. */
    private boolean isStillSettled(PgBouncerPlan plan, Epoch seen, PgBouncerSnapshot snapshot) {
        return !plan.queue()
                && last.settled()
                && renewal.isIdle()
                && clock.instant().isBefore(fullCheckDue)
                && plan.next(seen, snapshot).isEmpty();
    }

    /**
     * Returns whether a planned pause has to wait. {@code PAUSE} interrupts server logins, and
     * PgBouncer then rejects the clients that arrive just after {@code RESUME} (decision 0141).
     */
    private boolean waitsForLogins(PoolDeclaration declaration, Instant since)
            throws ConsoleFailure {
        return declaration.pauseReason() instanceof PauseReason.Recovering recovering
                && recovering.planned()
                && clock.instant().isBefore(since.plus(LOGIN_WAIT))
                && pgbouncer.console().pools().stream()
                        .filter(pool -> identity.spec().databases().contains(pool.database()))
                        .anyMatch(pool -> pool.loggingIn() > 0);
    }

    @Override
    public boolean hasDeferredCommand() {
        return renewal.isWaiting();
    }

    @Override
    public boolean isDrained() {
        return pgbouncer.console().isDrained(identity.spec().databases());
    }

    @Override
    public void keepReady() {
        if (!brief) {
            pgbouncer.console().keepConnected(identity.spec().databases());
        }
    }

    @Override
    public void resumeClients() {
        for (String database : last.databases().keySet()) {
            try {
                if (identity.spec().databases().contains(database)
                        && !manualPauses.names().contains(database)) {
                    pgbouncer.console().resume(database);
                }
            } catch (ConsoleFailure e) {
                LOG.warnf("cannot resume a paused database %s reason=%s", identity, e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        pgbouncer.console().close();
        pgbouncer.fragment().close();
    }

    private List<PgBouncerAction> plan(PgBouncerPlan plan, Epoch seen, PgBouncerSnapshot snapshot)
            throws ConsoleFailure {
        List<PgBouncerAction> actions = plan.next(seen, snapshot);
        if (!actions.isEmpty() || plan.queue()) {
            return actions;
        }
        return plan.next(
                seen,
                new PgBouncerSnapshot(
                        snapshot.fragment(),
                        snapshot.databases(),
                        pgbouncer.console().servers(),
                        pgbouncer.addresses().apply(plan.target().host())));
    }

    /**
     * Handles databases that are paused for no known reason. Returns the outcome of the run, or
     * null if the databases should be resumed.
     */
    private @Nullable Outcome handleUnexplainedPause(PgBouncerPlan plan, PgBouncerSnapshot snapshot)
            throws ConsoleFailure {
        return switch (manualPauses.classify(paused(snapshot))) {
            case DOUBTFUL -> Outcome.RECHECK;
            case BY_HAND -> {
                String found = "paused by an operator, and left paused: " + manualPauses.names();
                reporter.drifted(plan.target().epoch(), plan.expectation(), found);
                yield Outcome.RESTART;
            }
            case LEFT_BEHIND -> null;
        };
    }

    private static boolean onlyPaused(List<PgBouncerAction> actions) {
        return !actions.isEmpty()
                && actions.stream().allMatch(PgBouncerAction.Resume.class::isInstance);
    }

    private static boolean onlyUnpaused(List<PgBouncerAction> actions) {
        return !actions.isEmpty()
                && actions.stream().allMatch(PgBouncerAction.Pause.class::isInstance);
    }

    private Set<String> paused(PgBouncerSnapshot snapshot) {
        return snapshot.databases().values().stream()
                .filter(DatabaseState::paused)
                .map(DatabaseState::name)
                .filter(identity.spec().databases()::contains)
                .collect(Collectors.toSet());
    }

    private static boolean refused(List<PgBouncerAction> actions) {
        return !actions.isEmpty() && actions.getFirst() instanceof PgBouncerAction.Refuse;
    }

    private PgBouncerSnapshot readSnapshot() throws ConsoleFailure, IOException {
        String text = pgbouncer.fragment().read();
        Map<String, DatabaseState> found = pgbouncer.console().databases();
        last.recordResponse(found);
        return new PgBouncerSnapshot(text, found, List.of(), Set.of());
    }

    private Outcome verified(PgBouncerPlan plan) {
        verified = plan;
        last.settled(!renewal.isWaiting());
        if (unhardened) {
            unhardened = false;
            reporter.runLater(this::harden);
        }
        return Outcome.SETTLED;
    }

    private void perform(PgBouncerAction action) throws ConsoleFailure, IOException {
        LOG.debugf("performing a PgBouncer action %s action=%s", identity, action);
        switch (action) {
            case PgBouncerAction.Pause pause ->
                    pgbouncer.console().pause(List.of(pause.database()), PAUSE_RESPONSE_TIMEOUT);
            case PgBouncerAction.WriteFragment write ->
                    unhardened |= pgbouncer.fragment().replace(write.fragment());
            case PgBouncerAction.Reload reload -> renewal.reloadNow();
            case PgBouncerAction.DeferredReload reload -> renewal.scheduleReload();
            case PgBouncerAction.Resume resume -> pgbouncer.console().resume(resume.database());
            case PgBouncerAction.KillConnections cut -> {
                LOG.infof(
                        "closing connections to a server that is no longer the target %s connections=%s",
                        identity, cut.servers());
                pgbouncer.console().killConnections(cut.database(), cut.servers());
            }
            case PgBouncerAction.Refuse refuse -> throw new IllegalStateException(refuse.reason());
        }
    }

    private void harden() {
        try {
            pgbouncer.fragment().syncDirectory();
        } catch (IOException e) {
            LOG.warnf(
                    "cannot sync the include file to disk, so a crash may undo its last change %s reason=%s",
                    identity, e.getMessage());
        }
    }

    private String notAppliedMessage(PgBouncerPlan plan) {
        return "PgBouncer did not apply the configuration: expected "
                + plan.expectation()
                + "; found "
                + last.databases().values().stream()
                        .filter(d -> plan.databases().contains(d.name()))
                        .map(d -> d.name() + " at " + d.endpoint() + (d.paused() ? ", paused" : ""))
                        .sorted()
                        .toList()
                + ". Check that pgbouncer.ini has a %include for "
                + identity.spec().fragment()
                + " and no later entry with the same database name, and see PgBouncer's log";
    }
}
