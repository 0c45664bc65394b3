package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.domain.site.Baton;
import io.pgbaton.coordinator.journal.JournalStore;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Begins an epoch in which this site becomes the active site (docs/design/failover.md, "Two
 * sites"). Each method of doing so leaves an open journal, which is then continued like any other
 * {@link Recovery}.
 */
public final class SiteTaking {
    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final Sites sites;

    public SiteTaking(RecoveryContext context, JournalStore journalStore, Sites sites) {
        this.context = context;
        this.journalStore = journalStore;
        this.sites = sites;
    }

    /**
     * Opens a journal that only pauses this site's pools until the other site hands over. No node
     * is changed.
     *
     * @param known the newest known epoch of the other site
     */
    public Journal openWaitingJournal(Epoch known, String why) {
        Journal journal =
                planned(Journal.Kind.SWITCHOVER, after(known), topology().primary(), why)
                        .withStep(step(Journal.AWAITING, null));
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
                journalStore
                        .openJournal()
                        .filter(open ->
                                open.awaitingBaton() && open.epoch().compareTo(baton.epoch()) > 0)
                        .map(journalStore::takeOver)
                        .orElseGet(() ->
                                openWaitingJournal(
                                        baton.epoch(),
                                        "site " + sites.other() + " has handed over to this site"));
        String there =
                "select pg_is_in_recovery() and exists (select from pgbaton.site where epoch = %s and site = %s)"
                        .formatted(baton.epoch(), Sql.literal(baton.site()));
        try (ControlSession control = context.access(journal.promise()).openControl(node)) {
            if (!baton.canBeTaken(sites, topology().epoch(), control.readPromise())
                    || !control.execute(there).isTrue()) {
                return Optional.empty();
            }
            control.raisePromise();
            return Optional.of(journal);
        } catch (NodeException | HigherPromiseException e) {
            return Optional.empty();
        }
    }

    /**
     * Turns the journal of a successful {@link #claim} into a recovery at this site.
     *
     * @param standbys the standbys that must all be revoked before a candidate is chosen, including
     *     the node that was claimed
     */
    public void beginTakeover(Journal claimed, Collection<String> standbys) {
        journalStore
                .site()
                .beginTakeover(
                        claimed.withStep(step(Journal.TAKING, "by " + String.join(", ", standbys))),
                        baseTopology(standbys));
    }

    /**
     * Begins a forced failover to this site, at an operator's request.
     *
     * @param known the newest epoch that any node is known to have promised
     * @param standbys the standbys that must all be revoked before a candidate is chosen
     */
    public void beginForcedFailover(Epoch known, Collection<String> standbys, String why) {
        begin(
                planned(Journal.Kind.FAILOVER, after(known), topology().primary(), why),
                baseTopology(standbys));
    }

    /**
     * Makes the site that was last active resume that role, at an operator's request. The new epoch
     * is above any that the other site may have begun unnoticed. This site's primary is re-adopted
     * or replaced.
     *
     * @param known the newest epoch that any node is known to have promised
     */
    public void forceStayActive(Epoch known, String why) {
        String primary =
                journalStore.openJournal().map(Journal::oldPrimary).orElse(topology().primary());
        begin(
                planned(
                                Journal.Kind.SWITCHOVER,
                                sites.firstEpochAboveUnseen(newest(known)),
                                primary,
                                why)
                        .withStep(step(Journal.GIVEN_UP, why)),
                null);
    }

    /**
     * Returns the current topology with the quorum rule {@code ANY 1} of these standbys. A recovery
     * must then revoke all of them, because any one may be the only node with the newest commit
     * (I3).
     */
    private Topology baseTopology(Collection<String> standbys) {
        Topology followed = topology();
        return followed.withRule(
                new QuorumRule(followed.epoch(), followed.primary(), new TreeSet<>(standbys), 1),
                followed.why());
    }

    private Journal begin(Journal journal, @Nullable Topology base) {
        journalStore
                .site()
                .begin(journal, journalStore.openJournal().orElse(null), context.nodes(), base);
        context.publishStarted(journal, false);
        return journal;
    }

    private Journal planned(Journal.Kind kind, Epoch epoch, String primary, String why) {
        Journal begun =
                Journal.begin(
                        epoch, journalStore.token(), kind, primary, why, context.clock().instant());
        return begun.phase() == RecoveryPhase.REVOKING
                ? begun
                : begun.withPhase(RecoveryPhase.REVOKING);
    }

    private Epoch after(Epoch known) {
        return sites.nextEpochAfter(newest(known));
    }

    private Epoch newest(Epoch known) {
        return Collections.max(List.of(known, journalStore.highestPossiblePromise().epoch()));
    }

    private Journal.Step step(String name, @Nullable String detail) {
        return new Journal.Step(name, context.clock().instant(), 0, detail);
    }

    private Topology topology() {
        return journalStore.topology().orElseThrow(() -> new IllegalStateException("no topology"));
    }
}
