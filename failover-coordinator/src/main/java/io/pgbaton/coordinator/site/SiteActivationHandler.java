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
    private final StandbySiteTakeover taking;
    private final Timers since = new Timers(System::nanoTime);

    SiteActivationHandler(SiteContext site, StandbySiteTakeover taking) {
        this.site = site;
        this.taking = taking;
    }

    /** Performs the next step of the current request, if there is one. */
    void advance(SiteReport.Role role, Topology topology, SiteSnapshot sight) {
        SiteStore book = site.book().site();
        SiteActivationRequest order =
                book.takeRequest().filter(known -> !known.hasEnded()).orElse(null);
        if (order == null) {
            return;
        }
        boolean open = site.book().openJournal().isPresent();
        boolean serves =
                role == SiteReport.Role.SERVES && !site.spec().isRemote(topology.primary());
        SiteActivationRequest.Force force = order.force();
        if (order.expired(site.now())) {
            book.answer(
                    order.ended(
                            SiteActivationRequest.State.REFUSED,
                            "the request expired before a coordinator started it"));
        } else if (serves && !open) {
            book.answer(
                    order.ended(
                            SiteActivationRequest.State.DONE,
                            "site %s is%s active: %s is the primary in epoch %s"
                                    .formatted(
                                            site.sites().here(),
                                            order.waiting() ? " already" : "",
                                            topology.primary(),
                                            topology.epoch())));
        } else if (!order.waiting()) {
            if (role != SiteReport.Role.SERVES && !open) {
                book.answer(
                        order.ended(
                                SiteActivationRequest.State.GIVEN_UP,
                                "the latest epoch is %s, with primary %s (%s)"
                                        .formatted(
                                                topology.epoch(),
                                                topology.primary(),
                                                topology.why())));
            }
        } else if (force != null && !serves) {
            force(order, force, topology, sight);
        } else if (force == null && role == SiteReport.Role.FOLLOWS && !open) {
            taking.checkAndStart(order, topology, sight);
        } else {
            book.answer(
                    order.ended(
                            SiteActivationRequest.State.REFUSED,
                            role == SiteReport.Role.WAITS
                                    ? "site %s is unreachable; if you are sure that it is not active, add --force --reason TEXT"
                                            .formatted(site.sites().other())
                                    : "a switchover or failover is already in progress; see pgbaton site status"));
        }
    }

    private void force(
            SiteActivationRequest order,
            SiteActivationRequest.Force force,
            Topology topology,
            SiteSnapshot sight) {
        // A remote node that appears to accept writes may have responded just before its site
        // was lost. Wait until responses from before the request have expired.
        boolean stale =
                since.track(this, order.id()).compareTo(NodePoller.COUNTS) <= 0
                        && sight.remoteNodes().values().stream()
                                .anyMatch(SiteNodeState::acceptsWrites);
        if (stale || !sight.unasked().isEmpty()) {
            return;
        }
        SiteActivationRequest checked =
                order.withChecks(site.checks(sight, topology).forForcedTakeover(force));
        site.book().site().answer(checked);
        if (checked.hasEnded()) {
            return;
        }
        String why =
                "site %s forced to become active by %s: %s"
                        .formatted(site.sites().here(), order.author(), force.reason());
        LOG.warn(why);
        Epoch known =
                Collections.max(List.of(sight.newest(), site.roleInputs(sight).otherSiteEpoch()));
        SiteTaking begun = new SiteTaking(site.recovery(), site.book(), site.sites());
        if (site.spec().isRemote(topology.primary())) {
            begun.beginForcedFailover(known, sight.candidates().keySet(), why);
        } else {
            begun.forceStayActive(known, why);
        }
        site.book().site().record(sight::withStartTimes);
    }
}
