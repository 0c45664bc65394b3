package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.time.MainLoops;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.StepGuard;
import io.pgbaton.connect.retry.Backoff;
import io.pgbaton.coordinator.adapter.EvidenceFeed.Activity;
import io.pgbaton.coordinator.adapter.WarmDialer;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.Engine;
import io.pgbaton.coordinator.context.NodePods;
import io.pgbaton.coordinator.domain.evidence.AgedObservation;
import io.pgbaton.coordinator.identity.IdentityWatch;
import io.pgbaton.coordinator.identity.RouteWatch;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.kubernetes.PodLabeler;
import io.pgbaton.coordinator.migration.Migrations;
import io.pgbaton.coordinator.patroni.PatroniEngine;
import io.pgbaton.coordinator.recovery.LeaseGuard;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.site.ActiveSiteEngine;
import io.pgbaton.coordinator.site.SiteEngine;
import io.pgbaton.operations.alerts.AlertBoard;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * One term as a cluster's decider. Evaluates the primary at each new observation, fails over from a
 * failed primary, continues the work of the previous decider, and runs routine maintenance. Runs on
 * one thread. The lease guards every statement and every transaction (I1), so a term that has not
 * noticed its own end does no harm.
 */
final class Term implements Runnable {

    private static final Logger LOG = Logger.getLogger(Term.class);
    private static final Duration TICK = Duration.ofMillis(50);
    private static final Duration WAITING_TICK = Duration.ofMillis(250);
    private static final Duration IDLE_TICK = Duration.ofSeconds(1);
    private static final Duration SLEEPING_TICK = Duration.ofSeconds(3);

    /** How long nothing must have changed before only long delays can still be running. */
    private static final Duration SLEEP_AFTER = Duration.ofSeconds(30);

    /** How long a new term waits for the monitors' observations before its first verdict. */
    private static final Duration FIRST_OBSERVATION_WAIT = Duration.ofMillis(200);

    private static final Duration WARM_UP_INTERVAL = Duration.ofSeconds(1);
    private static final Duration FIRST_RETRY_DELAY = Duration.ofMillis(200);

    private final DeciderContext decider;
    private final Lease lease;
    private final Turns turns;
    private final StepGuard guard;
    private final JournalStore journalStore;
    private final WarmDialer warmDialer;
    private final AlertBoard alerts;
    private final IdentityWatch identities;
    private final RouteWatch routes;
    private final Migrations migrations;
    private final Backoff adoptions = new Backoff(FIRST_RETRY_DELAY, Duration.ofSeconds(3));
    private volatile boolean ended;
    private volatile Runnable progress = () -> {};

    private @Nullable Engine engine;
    private boolean introduced;
    private long retryAt = System.nanoTime();
    private long storeRevision;
    private long warmAt = System.nanoTime();
    private final long firstObservationDeadline =
            System.nanoTime() + FIRST_OBSERVATION_WAIT.toNanos();
    private boolean idle;
    private boolean waiting;
    private long observedBy = System.nanoTime();
    private long changedAt = System.nanoTime();

    Term(DeciderContext given, LeaderGuard leaderGuard, Lease lease, Turns turns) {
        this.turns = turns;
        this.identities = new IdentityWatch(given, leaderGuard, System::nanoTime);
        this.decider = given.withDialer(identities.dialer());
        this.lease = lease;
        StepGuard leaseGuard = new LeaseGuard(lease, decider.timing().margin());
        // A round can last as long as a recovery, so each of its steps counts as progress.
        this.guard =
                step -> {
                    progress.run();
                    leaseGuard.check(step);
                };
        this.warmDialer = new WarmDialer(decider.dialer(), System::nanoTime);
        this.alerts =
                new AlertBoard(
                        decider.store(), decider.cluster(), leaderGuard, decider.events()::publish);
        this.journalStore =
                new JournalStore(decider.store(), decider.cluster(), leaderGuard, guard);
        this.routes = identities.routes(journalStore.token(), System::nanoTime);
        this.migrations =
                new Migrations(
                        decider,
                        leaderGuard,
                        journalStore,
                        spec -> decider.recovery(spec, guard, decider.dialer(), alerts));
    }

    /** Ends the term. No new work is started. */
    void end() {
        ended = true;
        decider.evidence().wake();
    }

    @Override
    public void run() {
        MainLoops.shared().watch(this::runTerm);
    }

    private void runTerm(Runnable advance) {
        LOG.infof(
                "decider term began cluster=%s token=%d", decider.cluster(), journalStore.token());
        NodePods pods = decider.pods();
        PodLabeler podLabeler = pods == null ? null : new PodLabeler(decider, pods, alerts);
        try {
            serve(advance);
        } finally {
            if (podLabeler != null) {
                podLabeler.close();
            }
            // Whatever ended the term, release the lease so that another decider is elected
            // immediately.
            decider.evidence().setActivity(Activity.DISTURBED, "");
            turns.release(decider.cluster());
            closeEngine();
            migrations.close();
            identities.close();
            routes.close();
            alerts.close();
            warmDialer.close();
            lease.close();
            LOG.infof(
                    "decider term ended cluster=%s token=%d",
                    decider.cluster(), journalStore.token());
        }
    }

    private void serve(Runnable advance) {
        progress = advance;
        boolean loaded = false;
        long changeCount = 0;
        while (!ended && lease.remaining().isPositive()) {
            advance.run();
            try {
                if (!loaded) {
                    journalStore.load();
                    loaded = true;
                }
                try {
                    waiting = !mayRun();
                    if (!waiting) {
                        round();
                    }
                } finally {
                    decider.evidence()
                            .setActivity(
                                    activity(),
                                    journalStore.topology().map(Topology::primary).orElse(""));
                }
                long known = changeCount;
                changeCount = decider.evidence().await(known, tick());
                if (changeCount != known) {
                    changedAt = System.nanoTime();
                }
            } catch (StepGuard.LeadershipLost e) {
                LOG.infof(
                        "step aborted, leadership may be lost cluster=%s cause=%s",
                        decider.cluster(), e.getMessage());
                loaded = false;
                pause();
            } catch (StoreUnavailable e) {
                LOG.warnf(
                        "etcd is unavailable cluster=%s cause=%s",
                        decider.cluster(), e.getMessage());
                loaded = false;
                pause();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                ended = true;
            } catch (RuntimeException e) {
                LOG.errorf(e, "decider round failed cluster=%s", decider.cluster());
                loaded = false;
                pause();
            }
        }
    }

    /**
     * Returns whether the next round may run now. Work that has begun, and work that has a deadline
     * of its own, never waits for a turn.
     */
    private boolean mayRun() {
        if (journalStore.openJournal().isPresent()) {
            return true;
        }
        ClusterView view = decider.view().orElse(null);
        ClusterSpec spec = view == null ? null : view.spec();
        Topology topology = journalStore.topology().orElse(null);
        if (view == null
                || spec == null
                || topology == null
                || spec.engine() != ClusterSpec.Engine.STREAMING
                || needsPromptEvidence(view)
                || hasOperation(view)
                || decider.evidence().isIdle()) {
            turns.release(decider.cluster());
            return true;
        }
        boolean failing =
                decider.evidence().snapshot().of(topology.primary()).values().stream()
                        .anyMatch(AgedObservation::hintsAtFailure);
        if (!turns.claim(decider.cluster(), failing)) {
            observedBy = System.nanoTime() + AgedObservation.MAX_AGE.toNanos();
            return false;
        }
        // The monitors learn of the turn only with the next poll.
        return System.nanoTime() - observedBy >= 0 || !awaitsEvidence();
    }

    private Duration tick() {
        if (!idle) {
            return waiting || awaitsEvidence() ? WAITING_TICK : TICK;
        }
        if (!decider.evidence().isIdle()) {
            return WAITING_TICK;
        }
        return System.nanoTime() - changedAt < SLEEP_AFTER.toNanos() ? IDLE_TICK : SLEEPING_TICK;
    }

    /**
     * Returns whether a verdict needs new observations. Their arrival wakes the decider, so
     * frequent rounds would only add to the overload that usually causes this state.
     */
    private boolean awaitsEvidence() {
        ClusterSpec spec = decider.view().map(ClusterView::spec).orElse(null);
        Topology topology = journalStore.topology().orElse(null);
        return spec != null
                && spec.sites() == null
                && topology != null
                && journalStore.openJournal().isEmpty()
                && decider.evidence().snapshot().of(topology.primary()).values().stream()
                        .noneMatch(AgedObservation::fresh);
    }

    private Activity activity() {
        ClusterView view = decider.view().orElse(null);
        if (!idle || view == null || needsPromptEvidence(view)) {
            return Activity.DISTURBED;
        }
        return hasOperation(view) ? Activity.BUSY : Activity.IDLE;
    }

    /**
     * Two kinds of cluster always need prompt evidence. A site can change its role at the other
     * site's request, and with n = 0 the primary's last WAL position decides about a failover.
     */
    private boolean needsPromptEvidence(ClusterView view) {
        return view.spec() == null
                || view.spec().sites() != null
                || journalStore.topology().filter(Term::isSynchronous).isEmpty();
    }

    private boolean hasOperation(ClusterView view) {
        return view.hasOpenRequest()
                || journalStore.migration().current().filter(one -> !one.finished()).isPresent();
    }

    private static boolean isSynchronous(Topology topology) {
        return topology.rules().stream().allMatch(QuorumRule::synchronous);
    }

    private static void pause() {
        Wait.sleep(FIRST_RETRY_DELAY);
    }

    private void round() {
        boolean wasCalm = idle;
        idle = false;
        Optional<ClusterView> view = decider.view();
        if (view.isEmpty() || view.get().spec() == null) {
            return;
        }
        if (requestsChanged(view.get())) {
            journalStore.load();
            storeRevision = view.get().revision();
        }
        if (!migrations.advance(view.get().spec(), wasCalm)) {
            closeEngine();
            return;
        }
        Engine now = engine(view.get().spec());
        keepWarm(now);
        RecoveryContext context = decider.recovery(now.spec(), guard, warmDialer, alerts);
        identities.startDueChecks(view.get(), context);
        routes.startDueTests(view.get(), context);
        Optional<Topology> topology = journalStore.topology();
        if (!introduced) {
            // The previous decider may have died after sealing an epoch and before publishing it.
            topology.ifPresent(now::publishTopology);
            introduced = true;
        }
        if (topology.isEmpty()) {
            if (due()) {
                now.adopt();
                if (journalStore.topology().isEmpty() && journalStore.openJournal().isEmpty()) {
                    retryAt = System.nanoTime() + adoptions.next().toNanos();
                }
            }
            return;
        }
        Journal open = journalStore.openJournal().orElse(null);
        if (open == null ? hasObservations(view.get().spec()) : due()) {
            now.runRound(topology.get(), open);
            idle = now.wasHealthy();
        }
    }

    private boolean hasObservations(ClusterSpec spec) {
        return System.nanoTime() - firstObservationDeadline >= 0
                || spec.failover().vantages().stream().noneMatch(decider.evidence()::needsPoll);
    }

    private void keepWarm(Engine now) {
        if (System.nanoTime() - warmAt < 0) {
            return;
        }
        warmAt = System.nanoTime() + WARM_UP_INTERVAL.toNanos();
        warmDialer.keep(
                now.spec().nodes().stream().map(ClusterSpec.Node::address).toList(),
                now.warmLogins());
    }

    /**
     * Returns whether operators have changed a hold or a request since the book was loaded. The
     * book must then be reloaded, so that its transactions expect the current revisions. The view's
     * revision decreases when etcd has lost data.
     */
    private boolean requestsChanged(ClusterView view) {
        return view.revision() != storeRevision && !journalStore.requests().isUpToDateWith(view);
    }

    private Engine engine(ClusterSpec spec) {
        Engine current = engine;
        if (current == null || !current.spec().equals(spec)) {
            closeEngine();
            adoptions.reset();
            journalStore.restrictEpochsToSite(spec);
            RecoveryContext context = decider.recovery(spec, guard, warmDialer, alerts);
            current =
                    switch (spec.engine()) {
                        case STREAMING -> streaming(context);
                        case PATRONI -> new PatroniEngine(decider, context, journalStore, lease);
                    };
            engine = current;
        }
        return current;
    }

    private void closeEngine() {
        Engine last = engine;
        engine = null;
        if (last != null) {
            last.close();
        }
    }

    private Engine streaming(RecoveryContext context) {
        Supplier<ActiveSiteEngine> activeSite =
                () -> new StreamingEngine(decider, context, journalStore, lease);
        if (context.spec().sites() != null) {
            return new SiteEngine(decider, context, journalStore, activeSite);
        }
        SiteEngine.clearSiteAlerts(context, journalStore);
        return activeSite.get();
    }

    private boolean due() {
        if (System.nanoTime() - retryAt < 0) {
            return false;
        }
        retryAt = System.nanoTime() + FIRST_RETRY_DELAY.toNanos();
        return true;
    }
}
