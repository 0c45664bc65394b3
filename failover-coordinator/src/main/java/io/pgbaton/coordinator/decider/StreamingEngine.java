package io.pgbaton.coordinator.decider;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.connect.node.Login;
import io.pgbaton.coordinator.alerts.OutdatedEtcdHandler;
import io.pgbaton.coordinator.alerts.RoundReporter;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.NextStep;
import io.pgbaton.coordinator.domain.Quorum;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.StreamingStandbys;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.maintenance.ClusterMaintenance;
import io.pgbaton.coordinator.maintenance.UnconfirmedCommits;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.readiness.SealDiagnosis;
import io.pgbaton.coordinator.recovery.Adoption;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.Recovery;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import io.pgbaton.coordinator.recovery.switchover.Switchover;
import io.pgbaton.coordinator.requests.InPlaceRestores;
import io.pgbaton.coordinator.requests.OperatorRequests;
import io.pgbaton.coordinator.site.ActiveSiteEngine;
import io.pgbaton.coordinator.upgrade.MajorUpgrades;
import io.pgbaton.operations.alerts.AlertClock;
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
final class StreamingEngine implements ActiveSiteEngine {

    private static final Logger LOG = Logger.getLogger(StreamingEngine.class);

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final PoolPauses pauses;
    private final RoundReporter reporter;
    private final InPlaceRestores restorations;
    private final OutdatedEtcdHandler outdatedEtcd;
    private final MajorUpgrades upgrades;
    private final OperatorRequests requests;
    private final Failovers failovers;
    private final ClusterMaintenance maintenance;
    private final ReadinessWatch readiness;
    private final SealDiagnosis diagnosis;
    private final OutcomeHandler outcomes;
    private final UnconfirmedCommits unconfirmed = new UnconfirmedCommits(System::nanoTime);
    private boolean idle;

    StreamingEngine(
            DeciderContext decider,
            RecoveryContext context,
            JournalStore journalStore,
            Lease lease) {
        LongSupplier nanoTime = System::nanoTime;
        Refusals refusals = new Refusals(context, journalStore);
        RecoveryContext checking = context.withDialer(decider.dialer());
        this.readiness = new ReadinessWatch(checking, AlertClock.of(nanoTime), decider);
        this.diagnosis = new SealDiagnosis(checking, nanoTime);
        this.decider = decider;
        this.context = context;
        this.journalStore = journalStore;
        this.pauses =
                new PoolPauses(decider.store(), decider.cluster(), decider.pools()::outOfService);
        this.reporter = new RoundReporter(decider, context, journalStore, lease, nanoTime);
        this.restorations =
                new InPlaceRestores(context, journalStore, decider.restarts(), nanoTime);
        this.upgrades = new MajorUpgrades(decider, context, journalStore, pauses, nanoTime);
        this.outdatedEtcd = new OutdatedEtcdHandler(context, journalStore, refusals, nanoTime);
        this.requests =
                new OperatorRequests(
                        decider, context, journalStore, pauses, readiness, refusals, nanoTime);
        this.failovers = new Failovers(context, journalStore, decider.fleet(), refusals, nanoTime);
        this.maintenance = new ClusterMaintenance(decider, context, journalStore, readiness);
        this.outcomes = new OutcomeHandler(journalStore, reporter, refusals, nanoTime);
    }

    @Override
    public ClusterSpec spec() {
        return context.spec();
    }

    @Override
    public void publishTopology(Topology topology) {
        context.publishTopology(topology);
    }

    @Override
    public List<Login> warmLogins() {
        return NodeAccess.reusableLogins(spec());
    }

    @Override
    public boolean wasHealthy() {
        return idle;
    }

    @Override
    public void adopt() {
        if (!advanceRestoreIfRunning("")
                && !handleOutdatedEtcd("", decider.evidence().snapshot())) {
            outcomes.handle("", new Adoption(context, journalStore).adopt(), Epoch.FIRST);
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
    public void runRound(Topology topology, @Nullable Journal open) {
        idle = false;
        Evidence seen = decider.evidence().snapshot();
        Evidence evidence = open == null ? outcomes.withoutObsolete(seen) : seen;
        Round round =
                new Round(
                        topology,
                        open,
                        evidence,
                        failovers.judge(topology, evidence),
                        StreamingStandbys.of(spec(), topology, evidence));
        if (advanceRestoreIfRunning(round.from()) || handleOutdatedEtcd(round.from(), evidence)) {
            return;
        }
        if (open == null && recordUnconfirmedCommits(topology)) {
            return;
        }
        if (open == null
                && round.judgement().verdict().servesClients()
                && recordReadiness(topology)) {
            return;
        }
        maintenance.restartBlockedStandbys(evidence, open != null);
        if (open == null) {
            maintenance.endSilentStreams(topology, evidence);
            publishRound(round);
        }
        Optional<Outcome> ordered =
                requests.handleFailover(topology, round.judgement(), evidence, open);
        if (ordered.isPresent()) {
            ended(round, ordered.get());
            return;
        }
        NextStep next =
                NextStep.of(
                        new NextStep.Seen(
                                spec(),
                                topology,
                                journalStore.epochs(),
                                open,
                                outcomes.timeWithoutProgress(open),
                                outcomes.isPromoting(open),
                                evidence,
                                open == null
                                        && failovers.tryDeclareFailed(
                                                topology, round.judgement(), evidence)));
        switch (next) {
            case NextStep.Abandon(Journal given, String why) -> abandon(round, given, why);
            case NextStep.Resume(Journal begun) -> resume(round, begun);
            case NextStep.FailOver r -> replace(round);
            case NextStep.Keep k -> keep(round);
        }
    }

    /** Returns whether the topology has changed, so that the round must begin again. */
    private boolean recordUnconfirmedCommits(Topology topology) {
        Topology found =
                unconfirmed.check(
                        topology, decider.evidence().lastAnswers().get(topology.primary()));
        if (found.equals(topology)) {
            return false;
        }
        LOG.warnf("commits may be acknowledged without a standby cause=%s", found.unconfirmed());
        journalStore.write(found);
        return true;
    }

    /** Returns whether the topology has changed, so that the round must begin again. */
    private boolean recordReadiness(Topology topology) {
        Topology found = readiness.recordIn(topology);
        if (found.equals(topology)) {
            return false;
        }
        LOG.infof("readiness of the nodes has changed notReady=%s", found.nodesNotReady());
        journalStore.write(found);
        return true;
    }

    private void publishRound(Round round) {
        failovers.recordPrimaryPosition(round.topology(), round.evidence());
        reporter.publishVerdict(round.topology(), round.judgement());
        reporter.alertOnFindings(
                round.topology(),
                round.judgement(),
                round.evidence(),
                round.following(),
                maintenance.exemptFromAlert(round.topology(), round.evidence()));
    }

    private void abandon(Round round, Journal open, String why) {
        LOG.warnf("abandoned epoch=%s cause=%s", open.epoch(), why);
        outcomes.stopRecoveryTimer();
        Outcome outcome = new Recovery(context, journalStore).abandon(open, why);
        outcomes.handle(round.from(), outcome, open.epoch().next());
    }

    private void resume(Round round, Journal open) {
        Outcome outcome =
                open.kind() == Journal.Kind.SWITCHOVER
                        ? new Switchover(context, journalStore, pauses).resume(open)
                        : failovers.recovery(round.topology()).resume(open);
        ended(round, diagnosis.withDiagnosis(open, outcome));
        journalStore
                .openJournal()
                .ifPresent(still -> maintenance.restartNodesForSeal(still, round.topology()));
    }

    private void replace(Round round) {
        requests.releaseRestartHold(round.topology(), round.judgement());
        Optional<Outcome> begun =
                failovers.begin(round.topology(), round.judgement(), round.evidence());
        if (begun.isPresent()) {
            ended(round, begun.get());
        } else if (round.judgement().verdict() instanceof Verdict.Stuck) {
            maintenance.repairStandbysAndRule(round.topology(), round.evidence());
        }
    }

    private void keep(Round round) {
        Topology topology = round.topology();
        Evidence evidence = round.evidence();
        Judgement judgement = round.judgement();
        failovers.reportUnconfirmedFailure(topology, judgement, evidence);
        Optional<Outcome> moved =
                requests.handleRestartsAndSwitchovers(topology, judgement, evidence);
        if (moved.isPresent()) {
            ended(round, moved.get());
            return;
        }
        if (judgement.verdict().servesClients()) {
            Optional<Outcome> exchanged = upgrades.advance(topology);
            if (exchanged.isPresent()) {
                ended(round, exchanged.get());
                return;
            }
            if (!requests.wasPolicySwitchoverBlocked()) {
                outcomes.clearRefusal();
            }

            maintenance.maintainWhileServing(topology, evidence, outcomes.primaryChangedRecently());
        } else if (failovers.vetoed()) {
            maintenance.repairStandbysAndRule(topology, evidence);
        }
        maintenance.fenceStrayPrimaries(topology, evidence);
        idle = judgement.verdict() instanceof Verdict.Healthy;
        if (idle) {
            reporter.updateOutlook(
                    topology,
                    evidence,
                    round.following(),
                    then -> readiness.adjustForecast(failovers.succession(topology, then)));
        }
    }

    /** Returns whether an in-place restore is in progress, and advances it if so. */
    private boolean advanceRestoreIfRunning(String primary) {
        if (!restorations.isInProgress()) {
            return false;
        }
        restorations
                .advance()
                .ifPresent(outcome ->
                        outcomes.handle(
                                primary, outcome, journalStore.highestPossiblePromise().epoch()));
        return true;
    }

    /**
     * Returns whether etcd's data is outdated. If so, refuses pending requests, and continues from
     * the nodes' records if an operator has consented.
     */
    private boolean handleOutdatedEtcd(String primary, Evidence evidence) {
        if (!outdatedEtcd.isOutdated(evidence)) {
            return false;
        }
        journalStore
                .topology()
                .ifPresent(topology -> requests.refuse(topology, outdatedEtcd.reason()));
        outdatedEtcd
                .refuseOrRecover(evidence)
                .ifPresent(outcome ->
                        outcomes.handle(
                                primary, outcome, journalStore.highestPossiblePromise().epoch()));
        return true;
    }

    private void ended(Round round, Outcome outcome) {
        Outcome explained =
                ReplayDiagnosis.explain(
                        outcome,
                        Quorum.rules(round.topology(), journalStore.epochs()),
                        decider.evidence().snapshot());
        outcomes.handle(round.from(), explained, round.epoch());
    }

    @Override
    public void refuse(Topology topology, String why) {
        requests.refuse(topology, why);
    }

    @Override
    public void close() {
        reporter.close();
        maintenance.close();
    }
}
