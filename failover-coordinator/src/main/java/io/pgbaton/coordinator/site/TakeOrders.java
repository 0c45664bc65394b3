package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.SiteReport;
import io.pgbaton.cluster.domain.SiteTake;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.domain.NodeLook;
import io.pgbaton.coordinator.domain.Since;
import io.pgbaton.coordinator.domain.SiteSight;
import io.pgbaton.coordinator.journal.SiteBook;
import io.pgbaton.coordinator.recovery.SiteTaking;
import java.util.Collections;
import java.util.List;
import org.jboss.logging.Logger;

/**
 * Handles requests to make this site active ({@code pgbaton site take}). Each result is derived
 * from the state in etcd, so that a successor of the decider reports the same.
 */
final class TakeOrders {
    private static final Logger LOG = Logger.getLogger(TakeOrders.class);

    private final SiteContext site;
    private final Taking taking;
    private final Since since = new Since(System::nanoTime);

    TakeOrders(SiteContext site, Taking taking) {
        this.site = site;
        this.taking = taking;
    }

    /** Performs the next step of the current request, if there is one. */
    void serve(SiteReport.Role role, Topology topology, SiteSight sight) {
        SiteBook book = site.book().site();
        SiteTake order = book.order().filter(known -> !known.over()).orElse(null);
        if (order == null) {
            return;
        }
        boolean open = site.book().open().isPresent();
        boolean serves = role == SiteReport.Role.SERVES && !site.spec().isFar(topology.primary());
        SiteTake.Force force = order.force();
        if (order.expired(site.now())) {
            book.answer(
                    order.ended(
                            SiteTake.State.REFUSED,
                            "the request expired before a coordinator started it"));
        } else if (serves && !open) {
            book.answer(
                    order.ended(
                            SiteTake.State.DONE,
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
                                SiteTake.State.GIVEN_UP,
                                "the latest epoch is %s, with primary %s (%s)"
                                        .formatted(
                                                topology.epoch(),
                                                topology.primary(),
                                                topology.why())));
            }
        } else if (force != null && !serves) {
            force(order, force, topology, sight);
        } else if (force == null && role == SiteReport.Role.FOLLOWS && !open) {
            taking.ask(order, topology, sight);
        } else {
            book.answer(
                    order.ended(
                            SiteTake.State.REFUSED,
                            role == SiteReport.Role.WAITS
                                    ? "site %s is unreachable; if you are sure that it is not active, add --force --reason TEXT"
                                            .formatted(site.sites().other())
                                    : "a switchover or failover is already in progress; see pgbaton site status"));
        }
    }

    private void force(SiteTake order, SiteTake.Force force, Topology topology, SiteSight sight) {
        // A remote node that appears to accept writes may have responded just before its site
        // was lost. Wait until responses from before the request have expired.
        boolean stale =
                since.lasts(this, order.id()).compareTo(NodeLooks.COUNTS) <= 0
                        && sight.far().values().stream().anyMatch(NodeLook::takesWrites);
        if (stale || !sight.unasked().isEmpty()) {
            return;
        }
        SiteTake checked = order.checked(site.checks(sight, topology).forced(force));
        site.book().site().answer(checked);
        if (checked.over()) {
            return;
        }
        String why =
                "site %s forced to become active by %s: %s"
                        .formatted(site.sites().here(), order.author(), force.reason());
        LOG.warn(why);
        Epoch known = Collections.max(List.of(sight.newest(), site.standing(sight).theirs()));
        SiteTaking begun = new SiteTaking(site.recovery(), site.book(), site.sites());
        if (site.spec().isFar(topology.primary())) {
            begun.force(known, sight.candidates().keySet(), why);
        } else {
            begun.serveOn(known, why);
        }
        site.book().site().record(sight::witnessing);
    }
}
