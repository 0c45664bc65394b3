package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.PromiseForbids;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.coordinator.journal.JournalBook;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The part of the site that serves in a planned move to the other one (docs/failover.md, "Two
 * sites").
 *
 * <ol>
 *   <li>as in a {@link Switchover}: calm, own, prepare, the pools pause, standstill;
 *   <li>the journal says {@code giving}: from here on nobody at this site gets the writes;
 *   <li>the primary commits the {@link Baton}.
 * </ol>
 *
 * <p>Then the other site takes it ({@link SiteTaking}), or this one {@linkplain #keep keeps} the
 * writes. What fails before the second step, and what was kept, goes on as a switchover that was
 * given up.
 */
public final class Handover {
    private final RecoveryContext context;
    private final JournalBook book;
    private final PoolPauses pauses;
    private final StepTimes times;

    /** One run, in the hands of the thread that calls it. */
    public Handover(RecoveryContext context, JournalBook book, PoolPauses pauses) {
        this.context = context;
        this.book = book;
        this.pauses = pauses;
        this.times = new StepTimes(context.clock());
    }

    /**
     * Leaves an open journal: one that {@linkplain Journal#gives gives}, or one that is given up.
     *
     * @param site that is to serve
     * @throws GivenUp why it cannot begin: nothing was touched
     */
    public void begin(Topology topology, String site, String author) throws GivenUp {
        Journal planned =
                book.succession()
                        .plan(
                                Journal.Kind.SWITCHOVER,
                                topology.primary(),
                                "to site " + site + ", asked for by " + author,
                                context.clock().instant());
        try (PoolPauses.Look look = pauses.look();
                Standstill standstill =
                        new Standstill(context.access(planned.promise()), topology.primary())) {
            try {
                standstill.awaitTransactions(Deadline.after(context.timing().switchover()));
            } catch (NodeException | PromiseForbids e) {
                throw new GivenUp(String.valueOf(e.getMessage()));
            }
            times.ended("calm", null);
            context.tellStarted(book.succession().begin(planned, List.of()), false);
            times.ended("own", null);
            try {
                halt(topology, look, standstill);
            } catch (GivenUp | NodeException | PromiseForbids e) {
                note(Journal.GIVEN_UP, String.valueOf(e.getMessage()));
                return;
            }
            context.tellAdvanced(
                    note(Journal.GIVING, "to site " + site),
                    "site " + site + " may take the writes");
            try {
                standstill.lastCommit(
                        "insert into pgbaton.site (epoch, site) values (%s, %s)"
                                .formatted(planned.epoch(), Sql.literal(site)));
            } catch (NodeException e) {
                // Nobody knows whether it has left the primary: the other site's nodes tell.
                context.tellAdvanced(open(), "the last commit is in doubt: " + e.getMessage());
            }
        }
    }

    private void halt(Topology topology, PoolPauses.Look look, Standstill standstill)
            throws GivenUp, NodeException {
        standstill.prepare();
        Journal revoking = book.write(times.into(open()).in(RecoveryPhase.REVOKING));
        Deadline deadline = Deadline.after(context.timing().switchover());
        look.await(context.spec(), revoking.epoch(), deadline);
        standstill.awaitTransactions(deadline);
        times.ended("pause", null);
        times.ended("standstill", "at " + standstill.halt(topology.epoch(), deadline));
    }

    /**
     * Has every node of the other site promise the epoch that gives, after which none of them can
     * take the baton.
     *
     * @return the nodes that have not, and why; empty: the writes stay here, and the journal says
     *     so
     */
    public Map<String, String> keep(Journal giving) {
        NodeAccess access = context.access(book.takeOver(giving).promise());
        Map<String, String> against = new TreeMap<>();
        for (ClusterSpec.Node node : context.spec().farNodes()) {
            try (ControlSession control = access.control(node.name())) {
                control.raisePromise();
            } catch (NodeException | PromiseForbids e) {
                against.put(node.name(), String.valueOf(e.getMessage()));
                return against;
            }
        }
        times.ended(Journal.KEPT, null);
        note(Journal.GIVEN_UP, "the other site did not take the writes in time");
        return against;
    }

    private Journal note(String step, String detail) {
        times.ended(step, detail);
        return book.write(times.into(open()));
    }

    private Journal open() {
        return book.open().orElseThrow(() -> new IllegalStateException("no journal is open"));
    }
}
