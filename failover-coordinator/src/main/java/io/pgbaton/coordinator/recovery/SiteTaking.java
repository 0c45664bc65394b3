package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.PromiseForbids;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.domain.Baton;
import io.pgbaton.coordinator.journal.JournalBook;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Begins an epoch in which this site becomes the active site (docs/failover.md, "Two sites"). Each
 * method of doing so leaves an open journal, which is then continued like any other {@link
 * Recovery}.
 */
public final class SiteTaking {
    private final RecoveryContext context;
    private final JournalBook book;
    private final Sites sites;

    public SiteTaking(RecoveryContext context, JournalBook book, Sites sites) {
        this.context = context;
        this.book = book;
        this.sites = sites;
    }

    /**
     * Opens a journal that only pauses this site's pools until the other site hands over. No node
     * is changed.
     *
     * @param known the newest known epoch of the other site
     */
    public Journal await(Epoch known, String why) {
        Journal journal =
                planned(Journal.Kind.SWITCHOVER, after(known), topology().primary(), why)
                        .with(step(Journal.AWAITING, null));
        return begin(journal, null);
    }

    /**
     * Takes the baton by raising the promise of one node. The node must have the baton, and the
     * other site must not have raised its promise in order to stay active (I15).
     *
     * @return the journal, still in its waiting step, or empty if the baton cannot be taken on this
     *     node
     */
    public Optional<Journal> claim(Baton baton, String node) {
        Journal journal =
                book.open()
                        .filter(open -> open.awaits() && open.epoch().compareTo(baton.epoch()) > 0)
                        .map(book::takeOver)
                        .orElseGet(
                                () ->
                                        await(
                                                baton.epoch(),
                                                "site "
                                                        + sites.other()
                                                        + " has handed over to this site"));
        String there =
                "select pg_is_in_recovery() and exists (select from pgbaton.site where epoch = %s and site = %s)"
                        .formatted(baton.epoch(), Sql.literal(baton.site()));
        try (ControlSession control = context.access(journal.promise()).control(node)) {
            if (!baton.canBeTaken(sites, topology().epoch(), control.promised())
                    || !control.execute(there).isTrue()) {
                return Optional.empty();
            }
            control.raisePromise();
            return Optional.of(journal);
        } catch (NodeException | PromiseForbids e) {
            return Optional.empty();
        }
    }

    /**
     * Turns the journal of a successful {@link #claim} into a recovery at this site.
     *
     * @param standbys the standbys that must all be revoked before a candidate is chosen, including
     *     the node that was claimed
     */
    public void take(Journal claimed, Collection<String> standbys) {
        book.site()
                .take(
                        claimed.with(step(Journal.TAKING, "by " + String.join(", ", standbys))),
                        base(standbys));
    }

    /**
     * Begins a forced failover to this site, at an operator's request.
     *
     * @param known the newest epoch that any node is known to have promised
     * @param standbys the standbys that must all be revoked before a candidate is chosen
     */
    public void force(Epoch known, Collection<String> standbys, String why) {
        begin(
                planned(Journal.Kind.FAILOVER, after(known), topology().primary(), why),
                base(standbys));
    }

    /**
     * Makes the site that was last active resume that role, at an operator's request. The new epoch
     * is above any that the other site may have begun unnoticed. This site's primary is re-adopted
     * or replaced.
     *
     * @param known the newest epoch that any node is known to have promised
     */
    public void serveOn(Epoch known, String why) {
        String primary = book.open().map(Journal::oldPrimary).orElse(topology().primary());
        begin(
                planned(Journal.Kind.SWITCHOVER, sites.beyond(newest(known)), primary, why)
                        .with(step(Journal.GIVEN_UP, why)),
                null);
    }

    /**
     * Returns the current topology with the quorum rule {@code ANY 1} of these standbys. A recovery
     * must then revoke all of them, because any one may be the only node with the newest commit
     * (I3).
     */
    private Topology base(Collection<String> standbys) {
        Topology followed = topology();
        return followed.withRule(
                new DurabilityRule(
                        followed.epoch(), followed.primary(), new TreeSet<>(standbys), 1),
                followed.why());
    }

    private Journal begin(Journal journal, @Nullable Topology base) {
        book.site().begin(journal, book.open().orElse(null), context.nodes(), base);
        context.tellStarted(journal, false);
        return journal;
    }

    private Journal planned(Journal.Kind kind, Epoch epoch, String primary, String why) {
        Journal begun =
                Journal.begin(epoch, book.token(), kind, primary, why, context.clock().instant());
        return begun.phase() == RecoveryPhase.REVOKING ? begun : begun.in(RecoveryPhase.REVOKING);
    }

    private Epoch after(Epoch known) {
        return sites.after(newest(known));
    }

    private Epoch newest(Epoch known) {
        return Collections.max(List.of(known, book.newest().epoch()));
    }

    private Journal.Step step(String name, @Nullable String detail) {
        return new Journal.Step(name, context.clock().instant(), 0, detail);
    }

    private Topology topology() {
        return book.topology().orElseThrow(() -> new IllegalStateException("no topology"));
    }
}
