package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.connect.node.Login;
import io.pgbaton.coordinator.context.BackgroundTasks;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.Engine;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.domain.site.SiteRole;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.alerts.AlertClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Manages one site of a cluster that spans two sites (docs/design/failover.md, "Two sites"). Each
 * round determines this site's {@linkplain SiteRole role}. While the site is active, its nodes are
 * managed as if there were no other site.
 */
public final class SiteEngine implements Engine {
    private static final Logger LOG = Logger.getLogger(SiteEngine.class);

    /**
     * How long a normally transient role must last before it is reported. The first polls of a
     * decider's term, and those of a site that is booting, end within this time.
     */
    private static final Duration TRANSITION_GRACE = Duration.ofSeconds(3);

    private final SiteContext site;
    private final Supplier<ActiveSiteEngine> activeSiteEngines;
    private final StandbySiteMaintenance remoteMaintenance;
    private final OwnRestarts restarts;
    private final ActiveSiteHandover handover;
    private final StandbySiteDuties standbyDuties;
    private final StandbySiteTakeover takeover;
    private final SiteActivationHandler activations;
    private final SiteAlerts siteAlerts;
    private final Timers timers = new Timers(System::nanoTime);
    private ActiveSiteEngine activeSite;
    private Refusals refusals;
    private SiteReport.@Nullable Role last;

    /**
     * Creates the engine.
     *
     * @param activeSiteEngines creates the engine that manages this site's nodes; a new one is used
     *     for each period in which the site is active
     */
    public SiteEngine(
            DeciderContext decider,
            RecoveryContext context,
            JournalStore journalStore,
            Supplier<ActiveSiteEngine> activeSiteEngines) {
        this.site =
                new SiteContext(
                        decider,
                        context,
                        journalStore,
                        new NodePoller(context.spec(), decider.dialer(), decider.evidence()::wake),
                        new BackgroundTasks());
        ReadinessWatch readiness =
                new ReadinessWatch(
                        context.withDialer(decider.dialer()),
                        AlertClock.of(System::nanoTime),
                        decider.routineLogins());
        this.activeSiteEngines = activeSiteEngines;
        this.activeSite = activeSiteEngines.get();
        this.refusals = new Refusals(context, journalStore);
        this.remoteMaintenance = new StandbySiteMaintenance(site);
        this.restarts = new OwnRestarts(context, decider.restarts());
        this.handover = new ActiveSiteHandover(site, restarts);
        this.standbyDuties = new StandbySiteDuties(site, restarts, readiness);
        this.takeover = new StandbySiteTakeover(site, readiness, standbyDuties::findings);
        this.activations = new SiteActivationHandler(site, takeover);
        this.siteAlerts = new SiteAlerts(site, standbyDuties::takeover);
    }

    /**
     * Resolves any remaining alerts about sites, for a cluster whose file no longer declares a
     * second site.
     */
    public static void clearSiteAlerts(RecoveryContext context, JournalStore journalStore) {
        if (journalStore.site().report().isPresent()) {
            SiteAlerts.clearSiteAlerts(context);
        }
    }

    @Override
    public ClusterSpec spec() {
        return site.spec();
    }

    @Override
    public void publishTopology(Topology topology) {
        activeSite.publishTopology(topology);
    }

    @Override
    public List<Login> warmLogins() {
        return activeSite.warmLogins();
    }

    @Override
    public boolean wasHealthy() {
        return last == SiteReport.Role.SERVES
                ? activeSite.wasHealthy()
                : last == SiteReport.Role.FOLLOWS;
    }

    @Override
    public void adopt() {
        SiteRole roleInputs = site.roleInputs(site.poller().currentState());
        Sites sites = site.sites();
        if (roleInputs.role() == SiteReport.Role.REPLACED) {
            standbyDuties.fenceAndBecomeStandbySite(roleInputs);
        } else if (sites.owns(Epoch.FIRST) || !roleInputs.ownEpoch().equals(Epoch.NONE)) {
            activeSite.adopt();
        } else if (roleInputs.snapshot().unasked().isEmpty()) {
            refusals.report(
                    Epoch.FIRST,
                    Veto.NOT_ADOPTABLE,
                    "no node shows that site %s is active; sites.first must name the site with the primary, and the cluster file must be applied there first"
                            .formatted(sites.other()),
                    Map.of());
        }
    }

    /**
     * Runs one round. If the site's role changes, the new role's step runs immediately, so that a
     * site switchover proceeds without delay.
     */
    @Override
    public void runRound(Topology topology, @Nullable Journal open) {
        SiteRole before = site.roleInputs(site.poller().currentState());
        step(before, topology);
        SiteRole after = site.roleInputs(site.poller().currentState());
        while (before.role() != after.role()) {
            before = after;
            step(before, topology());
            after = site.roleInputs(site.poller().currentState());
        }
        SiteReport.Role role = after.role();
        if (role != SiteReport.Role.WAITS || isStuckInTransition(role)) {
            activations.advance(role, topology(), after.snapshot());
            siteAlerts.updateReportAndAlerts(role, topology(), after.snapshot());
        }
    }

    /**
     * Returns whether this site has been in a normally transient role for long enough to report it.
     */
    private boolean isStuckInTransition(SiteReport.Role role) {
        return timers.timeInState(this, role).compareTo(TRANSITION_GRACE) > 0;
    }

    private void step(SiteRole roleInputs, Topology topology) {
        SiteReport.Role role = roleInputs.role();
        enter(role);
        SiteSnapshot snapshot = roleInputs.snapshot();
        switch (role) {
            case SERVES -> serves(topology, roleInputs.open(), snapshot);
            case GIVES -> continueHandover(Objects.requireNonNull(roleInputs.open()));
            case REPLACED -> replaced(roleInputs, topology);
            case FOLLOWS -> follows(topology, snapshot);
            case WAITS -> reportIfWaiting(topology);
        }
        if (role != SiteReport.Role.SERVES
                && (role != SiteReport.Role.WAITS || isStuckInTransition(role))) {
            activeSite.refuse(
                    topology,
                    "site %s is not the active site; see pgbaton site status"
                            .formatted(site.sites().here()));
        }
    }

    private void enter(SiteReport.Role role) {
        timers.track(this, role);
        if (role == last) {
            return;
        }
        LOG.infof("site role changed site=%s role=%s", site.sites().here(), role);
        refusals = new Refusals(site.recovery(), site.journalStore());
        if (role == SiteReport.Role.FOLLOWS) {
            activeSite.close();
            activeSite = activeSiteEngines.get();
            standbyDuties.resetMonitoring();
            siteAlerts.clearActiveSiteAlerts();
        }
        last = role;
    }

    private void serves(Topology topology, @Nullable Journal open, SiteSnapshot snapshot) {
        if (!snapshot.localNodes().isEmpty()) {
            site.journalStore().site().record(snapshot::withStartTimes);
        }
        activeSite.runRound(topology, open);
        Topology sealed = topology();
        boolean behind =
                site.journalStore()
                        .notices()
                        .refusal()
                        .filter(refusal -> refusal.veto().equals(Refusal.ETCD_BEHIND))
                        .isPresent();
        if (site.journalStore().openJournal().isEmpty()
                && !behind
                && !spec().isRemote(sealed.primary())) {
            remoteMaintenance.runRound(sealed, snapshot);
            returned(sealed, snapshot);
            handover.runRound(sealed, snapshot);
        }
    }

    private void returned(Topology topology, SiteSnapshot snapshot) {
        Set<String> nodes = snapshot.nodesSharingHistory(topology);
        nodes.forEach(restarts::markRejoined);
        // Before the first poll, this would create a record without start times, by which an
        // active site concludes that it had a complete outage.
        if (!nodes.isEmpty()) {
            site.journalStore().site().record(record -> record.withRejoined(nodes));
        }
    }

    private void continueHandover(Journal open) {
        Map<String, String> against = handover.continueHandover(open);
        if (!against.isEmpty()) {
            refusals.report(
                    open.epoch(),
                    Veto.SITE_WAITS,
                    "this site handed over to site %s, but cannot determine whether that site took over; restore the link or that site's nodes, or make sure that it is not active and run here: pgbaton site take --force --reason TEXT"
                            .formatted(site.sites().other()),
                    against);
        }
    }

    private void replaced(SiteRole roleInputs, Topology topology) {
        if (isStuckInTransition(SiteReport.Role.REPLACED)) {
            refusals.report(
                    topology.epoch(),
                    Veto.SITE_WAITS,
                    "site %s has begun to take over, but no primary is visible there; see pgbaton status at that site, or make sure that it is not active and run here: pgbaton site take --force --reason TEXT"
                            .formatted(site.sites().other()),
                    Map.of());
        }
        standbyDuties.fenceAndBecomeStandbySite(roleInputs);
    }

    private void follows(Topology topology, SiteSnapshot snapshot) {
        if (takeover.tryTakeBaton(topology, snapshot)) {
            return;
        }
        site.journalStore()
                .openJournal()
                .ifPresent(open -> takeover.abortIfRefusedOrLate(open, topology, snapshot));
        standbyDuties.runRound(topology, snapshot);
        returned(topology(), snapshot);
    }

    private void reportIfWaiting(Topology topology) {
        if (isStuckInTransition(SiteReport.Role.WAITS)) {
            refusals.report(
                    topology.epoch(),
                    Veto.SITE_WAITS,
                    "site %s had a complete outage, and cannot determine whether site %s is active; restore the link, or make sure that the other site is not active and run here: pgbaton site take --force --reason TEXT"
                            .formatted(site.sites().here(), site.sites().other()),
                    Map.of());
        }
    }

    private Topology topology() {
        return site.journalStore()
                .topology()
                .orElseThrow(() -> new IllegalStateException("no topology"));
    }

    @Override
    public void close() {
        site.tasks().close();
        site.poller().close();
        activeSite.close();
    }
}
