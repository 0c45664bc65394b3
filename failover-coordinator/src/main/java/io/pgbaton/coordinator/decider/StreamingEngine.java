package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.connect.node.Login;
import io.pgbaton.coordinator.alerts.StoreBehind;
import io.pgbaton.coordinator.alerts.VerdictNews;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.Evidence;
import io.pgbaton.coordinator.domain.Judge;
import io.pgbaton.coordinator.domain.Judgement;
import io.pgbaton.coordinator.domain.NextStep;
import io.pgbaton.coordinator.domain.StreamingStandbys;
import io.pgbaton.coordinator.domain.Verdict;
import io.pgbaton.coordinator.journal.JournalBook;
import io.pgbaton.coordinator.orders.Orders;
import io.pgbaton.coordinator.orders.Restorations;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.readiness.SealDiagnosis;
import io.pgbaton.coordinator.recovery.Adoption;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.PoolPauses;
import io.pgbaton.coordinator.recovery.Recovery;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.Switchover;
import io.pgbaton.coordinator.site.HomeEngine;
import io.pgbaton.coordinator.upgrade.MajorUpgrades;
import io.pgbaton.coordinator.upkeep.Upkeep;
import io.pgbaton.operations.alerts.TellingPace;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The engine for plain streaming replication, where pgbaton itself promotes standbys. Each round
 * collects the evidence, asks {@link NextStep} what to do, and does it.
 */
final class StreamingEngine implements HomeEngine {

    private static final Logger LOG = Logger.getLogger(StreamingEngine.class);

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final JournalBook book;
    private final PoolPauses pauses;
    private final VerdictNews news;
    private final Restorations restorations;
    private final StoreBehind behind;
    private final MajorUpgrades upgrades;
    private final Orders orders;
    private final Failovers failovers;
    private final Upkeep upkeep;
    private final ReadinessWatch readiness;
    private final SealDiagnosis diagnosis;
    private final OutcomeHandler outcomes;
    private boolean calm;

    StreamingEngine(
            DeciderContext decider, RecoveryContext context, JournalBook book, Lease lease) {
        LongSupplier nanos = System::nanoTime;
        Refusals refusals = new Refusals(context, book);
        RecoveryContext checking = context.dialling(decider.dialer());
        this.readiness =
                new ReadinessWatch(checking, TellingPace.of(nanos), decider.pools()::fresh);
        this.diagnosis = new SealDiagnosis(checking, nanos);
        this.decider = decider;
        this.context = context;
        this.book = book;
        this.pauses =
                new PoolPauses(decider.store(), decider.cluster(), decider.pools()::outOfService);
        this.news = new VerdictNews(decider, context, book, lease, nanos);
        this.restorations = new Restorations(context, book, nanos);
        this.upgrades = new MajorUpgrades(decider, context, book, pauses, nanos);
        this.behind = new StoreBehind(context, book, refusals, nanos);
        this.orders = new Orders(decider, context, book, pauses, readiness, refusals, nanos);
        this.failovers = new Failovers(context, book, decider.fleet(), refusals, nanos);
        this.upkeep = new Upkeep(decider, context, book, readiness);
        this.outcomes = new OutcomeHandler(book, news, refusals, nanos);
    }

    @Override
    public ClusterSpec spec() {
        return context.spec();
    }

    @Override
    public void tell(Topology topology) {
        context.tellTopology(topology);
    }

    @Override
    public List<Login> kept() {
        return NodeAccess.reusable(spec());
    }

    @Override
    public boolean calm() {
        return calm;
    }

    @Override
    public void adopt() {
        if (!isRestored("") && !isBehind("", decider.evidence().now())) {
            outcomes.ended("", new Adoption(context, book).adopt(), Epoch.FIRST);
        }
    }

    /**
     * The inputs of one round.
     *
     * @param open the open journal, or null if no recovery is in progress
     */
    private record Round(
            Topology topology,
            @Nullable Journal open,
            Evidence evidence,
            Judgement judgement,
            Set<String> following) {

        String from() {
            return open == null ? topology.primary() : open.oldPrimary();
        }

        Epoch epoch() {
            return open == null ? topology.epoch().next() : open.epoch();
        }
    }

    @Override
    public void round(Topology topology, @Nullable Journal open) {
        calm = false;
        Evidence seen = decider.evidence().now();
        Evidence evidence = open == null ? outcomes.since(seen) : seen;
        Round round =
                new Round(
                        topology,
                        open,
                        evidence,
                        Judge.judge(spec(), topology, evidence),
                        StreamingStandbys.of(spec(), topology, evidence));
        if (isRestored(round.from()) || isBehind(round.from(), evidence)) {
            return;
        }
        if (open == null) {
            tell(round);
        }
        Optional<Outcome> ordered = orders.failover(topology, round.judgement(), evidence, open);
        if (ordered.isPresent()) {
            ended(round, ordered.get());
            return;
        }
        NextStep next =
                NextStep.of(
                        new NextStep.Seen(
                                spec(),
                                topology,
                                book.epochs(),
                                open,
                                outcomes.inVain(open),
                                evidence,
                                open == null
                                        && failovers.convicted(
                                                topology, round.judgement(), evidence)));
        switch (next) {
            case NextStep.Abandon(Journal given, String why) -> abandon(round, given, why);
            case NextStep.Resume(Journal begun) -> resume(round, begun);
            case NextStep.Replace r -> replace(round);
            case NextStep.Keep k -> keep(round);
        }
    }

    private void tell(Round round) {
        failovers.saw(round.topology(), round.evidence());
        news.judged(round.topology(), round.judgement());
        news.found(
                round.topology(),
                round.judgement(),
                round.evidence(),
                round.following(),
                upkeep.accountedFor(round.topology(), round.evidence()));
    }

    private void abandon(Round round, Journal open, String why) {
        LOG.warnf("abandoned epoch=%s cause=%s", open.epoch(), why);
        outcomes.over();
        Outcome outcome = new Recovery(context, book).abandon(open, why);
        outcomes.ended(round.from(), outcome, open.epoch().next());
    }

    private void resume(Round round, Journal open) {
        Outcome outcome =
                open.kind() == Journal.Kind.SWITCHOVER
                        ? new Switchover(context, book, pauses).resume(open)
                        : new Recovery(context, book).resume(open);
        ended(round, diagnosis.explained(open, outcome));
        book.open().ifPresent(still -> upkeep.unsealed(still, round.topology()));
    }

    private void replace(Round round) {
        Optional<Outcome> begun =
                failovers.begin(round.topology(), round.judgement(), round.evidence());
        if (begun.isPresent()) {
            ended(round, begun.get());
        } else if (round.judgement().verdict() instanceof Verdict.Stuck) {
            upkeep.around(round.topology(), round.evidence());
        }
    }

    private void keep(Round round) {
        Topology topology = round.topology();
        Evidence evidence = round.evidence();
        Judgement judgement = round.judgement();
        failovers.spared(topology, judgement, evidence);
        Optional<Outcome> moved = orders.others(topology, judgement, evidence);
        if (moved.isPresent()) {
            ended(round, moved.get());
            return;
        }
        if (judgement.verdict().serves()) {
            Optional<Outcome> exchanged = upgrades.serve(topology);
            if (exchanged.isPresent()) {
                ended(round, exchanged.get());
                return;
            }
            if (!orders.heldBack()) {
                outcomes.nothingRefused();
            }
            failovers.healthy();
            upkeep.serving(topology, evidence, outcomes.recent());
        } else if (failovers.vetoed()) {
            upkeep.around(topology, evidence);
        }
        upkeep.strays(topology, evidence);
        calm = judgement.verdict() instanceof Verdict.Healthy;
        if (calm) {
            news.foreseen(
                    topology,
                    evidence,
                    round.following(),
                    then -> readiness.qualified(failovers.succession(topology, then)));
        }
    }

    /** Returns whether an in-place restore is in progress, and advances it if so. */
    private boolean isRestored(String primary) {
        if (!restorations.stands()) {
            return false;
        }
        restorations
                .serve()
                .ifPresent(outcome -> outcomes.ended(primary, outcome, book.newest().epoch()));
        return true;
    }

    /**
     * Returns whether etcd's data is outdated. If so, refuses pending requests, and continues from
     * the nodes' records if an operator has consented.
     */
    private boolean isBehind(String primary, Evidence evidence) {
        if (!behind.stands(evidence)) {
            return false;
        }
        book.topology().ifPresent(topology -> orders.refuse(topology, behind.reason()));
        behind.serve(evidence)
                .ifPresent(outcome -> outcomes.ended(primary, outcome, book.newest().epoch()));
        return true;
    }

    private void ended(Round round, Outcome outcome) {
        outcomes.ended(round.from(), outcome, round.epoch());
    }

    @Override
    public void refuse(Topology topology, String why) {
        orders.refuse(topology, why);
    }

    @Override
    public void close() {
        news.close();
        upkeep.close();
    }
}
