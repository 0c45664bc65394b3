package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.site.SiteNodeState;
import io.pgbaton.coordinator.domain.site.SiteSnapshot;
import io.pgbaton.coordinator.journal.SiteStore;
import io.pgbaton.coordinator.recovery.SiteTaking;
import java.util.Collections;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * Handles requests to make this site active ({@code pgbaton site take}). Each result is derived
 * from the state in etcd, so that a successor of the decider reports the same.
 */
final class SiteActivationHandler {
    private static final Logger LOG = Logger.getLogger(SiteActivationHandler.class);

    private final SiteContext site;
    private final StandbySiteTakeover takeover;
    private final Timers timers = new Timers(System::nanoTime);

    SiteActivationHandler(SiteContext site, StandbySiteTakeover takeover) {
        this.site = site;
        this.takeover = takeover;
    }

    /** Performs the next step of the current request, if there is one. */
    void advance(SiteReport.Role role, Topology topology, SiteSnapshot snapshot) {
        SiteStore siteStore = site.journalStore().site();
        SiteActivationRequest request =
                siteStore.takeRequest().filter(known -> !known.hasEnded()).orElse(null);
        if (request == null) {
            return;
        }
        boolean open = site.journalStore().openJournal().isPresent();
        boolean serves =
                role == SiteReport.Role.SERVES && !site.spec().isRemote(topology.primary());
        SiteActivationRequest.Force force = request.force();
        if (request.expired(site.now())) {
            siteStore.answer(
                    request.ended(
                            SiteActivationRequest.State.REFUSED,
                            "the request expired before a coordinator started it"));
        } else if (serves && !open) {
            siteStore.answer(
                    request.ended(
                            SiteActivationRequest.State.DONE,
                            "site %s is%s active: %s is the primary in epoch %s"
                                    .formatted(
                                            site.sites().here(),
                                            request.waiting() ? " already" : "",
                                            topology.primary(),
                                            topology.epoch())));
        } else if (!request.waiting()) {
            if (role != SiteReport.Role.SERVES && !open) {
                siteStore.answer(
                        request.ended(
                                SiteActivationRequest.State.GIVEN_UP,
                                "the latest epoch is %s, with primary %s (%s)"
                                        .formatted(
                                                topology.epoch(),
                                                topology.primary(),
                                                topology.why())));
            }
        } else if (force != null && !serves) {
            force(request, force, topology, snapshot);
        } else if (force == null && role == SiteReport.Role.FOLLOWS && !open) {
            takeover.checkAndStart(request, topology, snapshot);
        } else {
            siteStore.answer(
                    request.ended(
                            SiteActivationRequest.State.REFUSED,
                            role == SiteReport.Role.WAITS
                                    ? "site %s is unreachable; if you are sure that it is not active, add --force --reason TEXT"
                                            .formatted(site.sites().other())
                                    : "a switchover or failover is already in progress; see pgbaton site status"));
        }
    }

    private void force(
            SiteActivationRequest request,
            SiteActivationRequest.Force force,
            Topology topology,
            SiteSnapshot snapshot) {
        // A remote node that appears to accept writes may have responded just before its site
        // was lost. Wait until responses from before the request have expired.
        boolean stale =
                timers.track(this, request.id()).compareTo(NodePoller.RESPONSE_VALIDITY) <= 0
                        && snapshot.remoteNodes().values().stream()
                                .anyMatch(SiteNodeState::acceptsWrites);
        if (stale || !snapshot.unasked().isEmpty()) {
            return;
        }
        SiteActivationRequest checked =
                request.withChecks(site.checks(snapshot, topology).forForcedTakeover(force));
        site.journalStore().site().answer(checked);
        if (checked.hasEnded()) {
            return;
        }
        String why =
                "site %s forced to become active by %s: %s"
                        .formatted(site.sites().here(), request.author(), force.reason());
        LOG.warn(why);
        Epoch known =
                Collections.max(
                        List.of(snapshot.newest(), site.roleInputs(snapshot).otherSiteEpoch()));
        SiteTaking begun = new SiteTaking(site.recovery(), site.journalStore(), site.sites());
        if (site.spec().isRemote(topology.primary())) {
            begun.beginForcedFailover(known, snapshot.candidates().keySet(), why);
        } else {
            begun.forceStayActive(known, why);
        }
        site.journalStore().site().record(snapshot::withStartTimes);
    }
}
