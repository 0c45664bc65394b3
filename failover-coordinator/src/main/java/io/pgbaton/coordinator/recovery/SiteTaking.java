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
 * How a site begins an epoch in which it gets the writes (docs/failover.md, "Two sites"). Each way
 * ends with an open journal, which goes on as any {@link Recovery} does.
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
     * Has the pools here pause until the other site's word comes; no node is touched.
     *
     * @param known the newest epoch that is known of the other site
     */
    public Journal await(Epoch known, String why) {
        Journal journal =
                planned(Journal.Kind.SWITCHOVER, after(known), topology().primary(), why)
                        .with(step(Journal.AWAITING, null));
        return begin(journal, null);
    }

    /**
     * Takes the baton by one node, which has to have it, and must not have promised the other site
     * to leave it (I15).
     *
     * @return the journal, which still waits; empty where it cannot be taken by this node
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
                                                        + " has handed the writes over"));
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
     * Goes on after a claim.
     *
     * @param standbys all of which are to be revoked before one is chosen; the one of the claim is
     *     among them
     */
    public void take(Journal claimed, Collection<String> standbys) {
        book.site()
                .take(
                        claimed.with(step(Journal.TAKING, "by " + String.join(", ", standbys))),
                        base(standbys));
    }

    /**
     * Begins a failover to this site on a person's word.
     *
     * @param known the newest epoch that any node is known to have promised
     * @param standbys all of which are to be revoked before one is chosen
     */
    public void force(Epoch known, Collection<String> standbys, String why) {
        begin(
                planned(Journal.Kind.FAILOVER, after(known), topology().primary(), why),
                base(standbys));
    }

    /**
     * Has the site that served last go on, on a person's word, in an epoch above what the other one
     * may have begun unseen: its primary is re-adopted, or replaced.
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

    /** For a recovery each of these may be the only one that has the newest commit (I3). */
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
