package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Patroni;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.connect.node.Login;
import io.pgbaton.coordinator.alerts.MisroutedPoolAlert;
import io.pgbaton.coordinator.alerts.RoundReporter;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.Engine;
import io.pgbaton.coordinator.context.LastRoleChange;
import io.pgbaton.coordinator.context.Refusals;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.StreamingStandbys;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.StepTimes;
import io.pgbaton.operations.patroni.PatroniMember;
import io.pgbaton.operations.patroni.PatroniState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Manages a cluster that runs under Patroni. Patroni elects the leader, promotes it, and rejoins
 * old primaries. pgbaton reads Patroni's keys, verifies by SQL which node accepts writes, and
 * routes clients to that node. It never writes Patroni's keys, changes a setting, or fences or
 * promotes a node (docs/operate/patroni.md).
 *
 * <ol>
 *   <li>When the primary is losing the leader role or has lost it ({@link LeaderDeparture}), a
 *       journal is opened, and the pools pause their clients.
 *   <li>Patroni's leader key names a node, and that node confirms that it accepts writes.
 *   <li>The new epoch is sealed, and the pools route to that node.
 * </ol>
 */
public final class PatroniEngine implements Engine {

    private static final Logger LOG = Logger.getLogger(PatroniEngine.class);

    /**
     * How long one round waits for Patroni's new leader before the decider attends to its other
     * work.
     */
    private static final Duration LEADER_WAIT_PER_ROUND = Duration.ofMillis(500);

    private static final int TRIES = 3;

    private final DeciderContext decider;
    private final RecoveryContext context;
    private final JournalStore journalStore;
    private final PatroniFeed patroni;
    private final WriteProof proof;
    private final LastRoleChange lastRoleChange;
    private final RoundReporter reporter;
    private final Refusals refusals;
    private final PatroniMaintenance maintenance;
    private final PatroniRecovery recovery;
    private final PatroniSwitchovers switchovers;
    private final UnprovenLeaderAlert unproven;

    private boolean idle;

    /** Times the wait for Patroni as one step, although it spans many rounds. */
    private @Nullable StepTimes times;

    private Epoch timed = Epoch.NONE;

    /** The last reported reason why the cluster could not be adopted. */
    private String refused = "";

    public PatroniEngine(
            DeciderContext decider,
            RecoveryContext context,
            JournalStore journalStore,
            Lease lease) {
        this(decider, context, journalStore, lease, System::nanoTime);
    }

    /**
     * @param nanoTime a monotonic clock
     */
    public PatroniEngine(
            DeciderContext decider,
            RecoveryContext context,
            JournalStore journalStore,
            Lease lease,
            LongSupplier nanoTime) {
        Patroni declared = Objects.requireNonNull(context.spec().patroni());
        this.decider = decider;
        this.context = context;
        this.journalStore = journalStore;
        this.patroni = new PatroniFeed(decider.store(), declared, decider.evidence()::wake);
        this.proof = new WriteProof(decider.dialer(), context.spec().credentials().monitor());
        this.lastRoleChange = new LastRoleChange(nanoTime);
        this.reporter = new RoundReporter(decider, context, journalStore, lease, nanoTime);
        this.refusals = new Refusals(context, journalStore);
        PatroniApi api = new PatroniHttp(declared.tls());
        this.maintenance =
                new PatroniMaintenance(
                        context,
                        journalStore,
                        new MisroutedPoolAlert(decider.cached(), context, nanoTime),
                        new PatroniReadiness(context, api, decider.pools()::fresh, nanoTime),
                        nanoTime);
        this.recovery = new PatroniRecovery(context, journalStore, patroni, proof);
        this.switchovers =
                new PatroniSwitchovers(decider, context, journalStore, api, declared, nanoTime);
        this.unproven = new UnprovenLeaderAlert(context, nanoTime);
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
    public void adopt() {
        Optional<PatroniState> state = patroni.currentState();
        if (state.isEmpty()) {
            patroni.accessError().ifPresent(this::refuse);
            return;
        }
        maintenance.recordMembers(state.get());
        String leader = state.get().leader();
        PatroniMember member = leader == null ? null : state.get().members().get(leader);
        if (member == null) {
            refuse(patroni.noLeaderMessage());
            return;
        }
        Optional<QuorumRule> rule = state.get().rule(Epoch.FIRST, member.name());
        if (rule.isEmpty()) {
            refuse(
                    member.name()
                            + " is the only member of the Patroni cluster: there is no standby to fail over to");
            return;
        }
        switch (checkWritesWithRetry(member)) {
            case WriteProof.Answer.Unproven(String why) -> refuse(why);
            case WriteProof.Answer.Writes(int timeline) -> adopt(rule.get(), timeline);
        }
    }

    /**
     * Checks whether a member accepts writes, in up to three attempts. This is the first connection
     * to it, and one slow response should not cause the adoption to be refused.
     */
    private WriteProof.Answer checkWritesWithRetry(PatroniMember member) {
        WriteProof.Answer answer = proof.check(member.node().address());
        for (int tried = 1;
                answer instanceof WriteProof.Answer.Unproven && tried < TRIES;
                tried++) {
            answer = proof.check(member.node().address());
        }
        return answer;
    }

    private void adopt(QuorumRule rule, int timeline) {
        Topology first =
                new Topology(
                        Epoch.FIRST,
                        rule.primary(),
                        rule,
                        null,
                        timeline,
                        context.clock().instant(),
                        "adopted by `pgbaton apply`, managed by Patroni");
        journalStore.adopt(first);
        refusals.clear();
        context.publishTopology(first);
        proof.close();
    }

    private void refuse(String why) {
        if (!why.equals(refused)) {
            refused = why;
            refusals.forceNextReport();
        }
        refusals.report(Epoch.FIRST, Veto.NOT_ADOPTABLE, why, Map.of());
    }

    /**
     * Returns no logins to keep sessions open for: with Patroni, pgbaton only reads from the nodes,
     * over a separate session.
     */
    @Override
    public List<Login> warmLogins() {
        return List.of();
    }

    @Override
    public boolean wasHealthy() {
        return idle;
    }

    @Override
    public void runRound(Topology topology, @Nullable Journal open) {
        idle = false;
        if (open == null) {
            judge(topology);
        } else {
            resume(open);
        }
    }

    private void judge(Topology topology) {
        Evidence evidence = lastRoleChange.withoutObsolete(decider.evidence().snapshot());
        Judgement judgement = Judge.judge(spec(), topology, evidence);
        reporter.publishVerdict(topology, judgement);
        Optional<PatroniState> state = patroni.currentState();
        if (state.isEmpty()) {
            return;
        }
        Optional<LeaderDeparture> departure =
                LeaderDeparture.of(
                        topology, state.get(), judgement, evidence, context.clock().instant());
        if (departure.isPresent()) {
            begin(topology, departure.get());
            return;
        }
        unproven.clear();
        switchovers.handleRequest(topology, state.get(), judgement, evidence);
        if (journalStore.openJournal().isEmpty()) {
            maintenance.runRound(topology, state.get(), evidence, patroni.accessError());
            reporter.alertOnFindings(
                    topology,
                    judgement,
                    evidence,
                    StreamingStandbys.ofAnySlot(spec(), evidence),
                    Set.of());
            // Keep the rounds frequent while Patroni has a switchover request: it may become due
            // at any moment.
            idle = judgement.verdict() instanceof Verdict.Healthy && state.get().move() == null;
            if (idle) {
                // Patroni chooses the synchronous standbys itself, and replaces one that is
                // lost.
                reporter.updateOutlook(
                        topology,
                        evidence,
                        Set.of(),
                        then ->
                                PatroniSuccession.of(
                                        spec(), topology.primary(), state.get(), then));
            }
        }
    }

    private void begin(Topology topology, LeaderDeparture departure) {
        Journal planned =
                journalStore
                        .succession()
                        .plan(
                                departure.kind(),
                                topology.primary(),
                                departure.reason(),
                                context.clock().instant());
        Journal revoking =
                planned.phase() == RecoveryPhase.REVOKING
                        ? planned
                        : planned.withPhase(RecoveryPhase.REVOKING);
        LOG.infof(
                "Patroni leader change detected from=%s reason=%s",
                topology.primary(), departure.reason());
        Journal open = journalStore.succession().begin(revoking, List.of());
        context.publishStarted(open, false);
        resume(open);
    }

    private void resume(Journal open) {
        boolean foreign = open.token() != journalStore.token();
        Journal journal = switchovers.recordRefusal(journalStore.takeOver(open));
        if (foreign) {
            context.publishStarted(journal, true);
        }
        Topology before =
                journalStore.topology().orElseThrow(() -> new IllegalStateException("no topology"));
        PatroniRecovery.Found found =
                recovery.awaitLeaderAndSeal(
                        journal,
                        before,
                        timesOf(journal),
                        LEADER_WAIT_PER_ROUND,
                        () -> canResumeOnOldPrimary(journal, before));
        switch (found) {
            case PatroniRecovery.Found.NoPrimary(String why) ->
                    unproven.recordUnproven(
                            why, patroni.currentState().filter(PatroniState::paused).isPresent());
            case PatroniRecovery.Found.Leader(Topology next) -> {
                lastRoleChange.recordSeal(before.primary(), next.primary());
                reporter.clearSuspicion();
                refusals.clear();
                unproven.clear();
                proof.close();
            }
        }
    }

    private StepTimes timesOf(Journal open) {
        if (times == null || !timed.equals(open.epoch())) {
            times = new StepTimes(context.clock());
            timed = open.epoch();
        }
        return times;
    }

    /**
     * Returns whether clients may be resumed on the old primary, which still holds Patroni's leader
     * key.
     */
    private boolean canResumeOnOldPrimary(Journal open, Topology before) {
        Judgement judgement = Judge.judge(spec(), before, decider.evidence().snapshot());
        Instant now = context.clock().instant();
        return !switchovers.isInProgress(open)
                && patroni.currentState()
                        .filter(state ->
                                StayingPrimary.canResumeClients(open, state, judgement, now))
                        .isPresent();
    }

    @Override
    public void close() {
        reporter.close();
        patroni.close();
        proof.close();
    }
}
