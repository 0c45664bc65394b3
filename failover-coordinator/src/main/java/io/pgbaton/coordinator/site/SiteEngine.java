package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.SiteReport;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.connect.node.Login;
import io.pgbaton.coordinator.context.Chores;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.Engine;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.Since;
import io.pgbaton.coordinator.domain.SiteRole;
import io.pgbaton.coordinator.domain.SiteSight;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalBook;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.alerts.TellingPace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Manages one site of a cluster that spans two sites (docs/failover.md, "Two sites"). Each round
 * determines this site's {@linkplain SiteRole role}. While the site is active, its nodes are
 * managed as if there were no other site.
 */
public final class SiteEngine implements Engine {
    private static final Logger LOG = Logger.getLogger(SiteEngine.class);

    /**
     * How long a normally transient role must last before it is reported. The first polls of a
     * decider's term, and those of a site that is booting, end within this time.
     */
    private static final Duration UNSURE = Duration.ofSeconds(3);

    private final SiteContext site;
    private final Supplier<HomeEngine> homes;
    private final FarUpkeep far;
    private final OwnRestarts restarts;
    private final Giving giving;
    private final Following following;
    private final Taking taking;
    private final TakeOrders orders;
    private final SiteNews news;
    private final Since since = new Since(System::nanoTime);
    private HomeEngine home;
    private Refusals refusals;
    private SiteReport.@Nullable Role last;

    /**
     * Creates the engine.
     *
     * @param homes creates the engine that manages this site's nodes; a new one is used for each
     *     period in which the site is active
     */
    public SiteEngine(
            DeciderContext decider,
            RecoveryContext context,
            JournalBook book,
            Supplier<HomeEngine> homes) {
        this.site =
                new SiteContext(
                        decider,
                        context,
                        book,
                        new NodeLooks(context.spec(), decider.dialer(), decider.evidence()::wake),
                        new Chores());
        ReadinessWatch readiness =
                new ReadinessWatch(
                        context.dialling(decider.dialer()), TellingPace.of(System::nanoTime));
        this.homes = homes;
        this.home = homes.get();
        this.refusals = new Refusals(context, book);
        this.far = new FarUpkeep(site);
        this.restarts = new OwnRestarts(site);
        this.giving = new Giving(site, restarts);
        this.following = new Following(site, restarts, readiness);
        this.taking = new Taking(site, readiness, following::found);
        this.orders = new TakeOrders(site, taking);
        this.news = new SiteNews(site);
    }

    /**
     * Resolves any remaining alerts about sites, for a cluster whose file no longer declares a
     * second site.
     */
    public static void absent(RecoveryContext context, JournalBook book) {
        if (book.site().report().isPresent()) {
            SiteNews.forget(context);
        }
    }

    @Override
    public ClusterSpec spec() {
        return site.spec();
    }

    @Override
    public void tell(Topology topology) {
        home.tell(topology);
    }

    @Override
    public List<Login> kept() {
        return home.kept();
    }

    @Override
    public boolean calm() {
        return last == SiteReport.Role.SERVES ? home.calm() : last == SiteReport.Role.FOLLOWS;
    }

    @Override
    public void adopt() {
        SiteRole standing = site.standing(site.looks().now());
        Sites sites = site.sites();
        if (standing.role() == SiteReport.Role.REPLACED) {
            following.replaced(standing);
        } else if (sites.owns(Epoch.FIRST) || !standing.ours().equals(Epoch.NONE)) {
            home.adopt();
        } else if (standing.sight().unasked().isEmpty()) {
            refusals.tell(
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
    public void round(Topology topology, @Nullable Journal open) {
        SiteRole before = site.standing(site.looks().now());
        step(before, topology);
        SiteRole after = site.standing(site.looks().now());
        while (before.role() != after.role()) {
            before = after;
            step(before, topology());
            after = site.standing(site.looks().now());
        }
        SiteReport.Role role = after.role();
        if (role != SiteReport.Role.WAITS || unsure(role)) {
            orders.serve(role, topology(), after.sight());
            news.tell(role, topology(), after.sight());
        }
    }

    /**
     * Returns whether this site has been in a normally transient role for long enough to report it.
     */
    private boolean unsure(SiteReport.Role role) {
        return since.known(this, role).compareTo(UNSURE) > 0;
    }

    private void step(SiteRole standing, Topology topology) {
        SiteReport.Role role = standing.role();
        enter(role);
        SiteSight sight = standing.sight();
        switch (role) {
            case SERVES -> serves(topology, standing.open(), sight);
            case GIVES -> gives(Objects.requireNonNull(standing.open()));
            case REPLACED -> replaced(standing, topology);
            case FOLLOWS -> follows(topology, sight);
            case WAITS -> waits(topology);
        }
        if (role != SiteReport.Role.SERVES && (role != SiteReport.Role.WAITS || unsure(role))) {
            home.refuse(
                    topology,
                    "site %s is not the active site; see pgbaton site status"
                            .formatted(site.sites().here()));
        }
    }

    private void enter(SiteReport.Role role) {
        since.lasts(this, role);
        if (role == last) {
            return;
        }
        LOG.infof("site role changed site=%s role=%s", site.sites().here(), role);
        refusals = new Refusals(site.recovery(), site.book());
        if (role == SiteReport.Role.FOLLOWS) {
            home.close();
            home = homes.get();
            following.begins();
            news.follows();
        }
        last = role;
    }

    private void serves(Topology topology, @Nullable Journal open, SiteSight sight) {
        if (!sight.home().isEmpty()) {
            site.book().site().record(sight::witnessing);
        }
        home.round(topology, open);
        Topology sealed = topology();
        boolean behind =
                site.book()
                        .notices()
                        .refusal()
                        .filter(refusal -> refusal.veto().equals(Refusal.ETCD_BEHIND))
                        .isPresent();
        if (site.book().open().isEmpty() && !behind && !spec().isFar(sealed.primary())) {
            far.round(sealed, sight);
            returned(sealed, sight);
            giving.round(sealed, sight);
        }
    }

    private void returned(Topology topology, SiteSight sight) {
        Set<String> nodes = sight.onTheLine(topology);
        nodes.forEach(restarts::returned);
        site.book().site().record(record -> record.returned(nodes));
    }

    private void gives(Journal open) {
        Map<String, String> against = giving.gives(open);
        if (!against.isEmpty()) {
            refusals.tell(
                    open.epoch(),
                    Veto.SITE_WAITS,
                    "this site handed over to site %s, but cannot determine whether that site took over; restore the link or that site's nodes, or make sure that it is not active and run here: pgbaton site take --force --reason TEXT"
                            .formatted(site.sites().other()),
                    against);
        }
    }

    private void replaced(SiteRole standing, Topology topology) {
        if (unsure(SiteReport.Role.REPLACED)) {
            refusals.tell(
                    topology.epoch(),
                    Veto.SITE_WAITS,
                    "site %s has begun to take over, but no primary is visible there; see pgbaton status at that site, or make sure that it is not active and run here: pgbaton site take --force --reason TEXT"
                            .formatted(site.sites().other()),
                    Map.of());
        }
        following.replaced(standing);
    }

    private void follows(Topology topology, SiteSight sight) {
        if (taking.takes(topology, sight)) {
            return;
        }
        site.book().open().ifPresent(open -> taking.awaits(open, topology, sight));
        following.round(topology, sight);
        returned(topology(), sight);
    }

    private void waits(Topology topology) {
        if (unsure(SiteReport.Role.WAITS)) {
            refusals.tell(
                    topology.epoch(),
                    Veto.SITE_WAITS,
                    "site %s had a complete outage, and cannot determine whether site %s is active; restore the link, or make sure that the other site is not active and run here: pgbaton site take --force --reason TEXT"
                            .formatted(site.sites().here(), site.sites().other()),
                    Map.of());
        }
    }

    private Topology topology() {
        return site.book().topology().orElseThrow(() -> new IllegalStateException("no topology"));
    }

    @Override
    public void close() {
        site.chores().close();
        site.looks().close();
        home.close();
    }
}
