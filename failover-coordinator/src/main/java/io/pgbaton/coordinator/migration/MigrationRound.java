package io.pgbaton.coordinator.migration;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.Patroni;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.StoreAccessDenied;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.StreamingStandbys;
import io.pgbaton.coordinator.domain.verdict.Judge;
import io.pgbaton.coordinator.domain.verdict.Verdict;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.journal.MigrationStore;
import io.pgbaton.coordinator.maintenance.RuleChange;
import io.pgbaton.coordinator.migration.MigrationState.Role;
import io.pgbaton.coordinator.recovery.Adoption;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.operations.adoption.AdoptionPlan;
import io.pgbaton.operations.adoption.AdoptionSurvey;
import io.pgbaton.operations.migration.Migration;
import io.pgbaton.operations.patroni.PatroniMember;
import io.pgbaton.operations.patroni.PatroniState;
import io.pgbaton.operations.requests.RunningOperations;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One round of a migration: observes the cluster, and performs the step that {@link MigrationPlan}
 * chooses.
 */
final class MigrationRound {

    private static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(2);

    private final DeciderContext decider;
    private final RecoveryContext streaming;
    private final JournalStore journalStore;
    private final PatroniAgents agents;
    private final Migration migration;
    private final Topology topology;
    private final Patroni patroni;
    private final PatroniKeys keys;
    private final ClusterSnapshot stored;
    private final Epoch nextEpoch;
    private final MigrationNodes nodes;

    /**
     * @param streaming the context of the streaming cluster file, whether or not that file is
     *     active
     */
    MigrationRound(
            DeciderContext decider,
            RecoveryContext streaming,
            JournalStore journalStore,
            PatroniAgents agents) {
        this.decider = decider;
        this.streaming = streaming;
        this.journalStore = journalStore;
        this.agents = agents;
        this.migration = journalStore.migration().current().orElseThrow();
        this.topology = journalStore.topology().orElseThrow();
        this.patroni = patroniOf(migration);
        this.keys = new PatroniKeys(decider.store(), patroni);
        this.stored = ClusterSnapshot.read(decider.store(), decider.cluster());
        this.nextEpoch =
                Collections.max(
                        List.of(
                                migration.origin().unusedEpoch(),
                                journalStore.highestPossiblePromise().epoch().next()));
        this.nodes =
                new MigrationNodes(
                        streaming.access(new Promise(nextEpoch, journalStore.token())),
                        keys,
                        migration.origin().configFiles().keySet());
    }

    static Patroni patroniOf(Migration migration) {
        return Objects.requireNonNull(
                ClusterSpecReader.readStored(migration.patroniFile()).patroni());
    }

    /**
     * @param active the active cluster file, which lacks any member that an operator has removed
     */
    MigrationState observe(ClusterSpec active) {
        Evidence evidence = decider.evidence().snapshot();
        PatroniState state = keys.state();
        boolean cleanup = migration.targetInControl();
        List<String> names =
                streaming.spec().nodes().stream()
                        .map(ClusterSpec.Node::name)
                        .filter(name ->
                                !cleanup
                                        || active.nodes().isEmpty()
                                        || active.node(name).isPresent())
                        .toList();
        return new MigrationState(
                migration.phase(),
                migration.target(),
                state.paused(),
                keys.guarded(),
                state.leader(),
                busy().orElse(null),
                mayReplacePrimary(Judge.judge(active, topology, evidence).verdict()),
                state.synchronous() && state.sync().isEmpty(),
                nodes.observe(
                        names,
                        topology.primary(),
                        name -> migration.phase().failsOver() && evidence.state(name).isEmpty()));
    }

    /**
     * A silent primary without synchronous standbys may still acknowledge commits, and no agent
     * would demote it.
     */
    private boolean mayReplacePrimary(Verdict verdict) {
        return keys.state().sync().isEmpty()
                ? verdict instanceof Verdict.Dead
                : verdict.allowsFailover();
    }

    private Optional<String> busy() {
        PatroniState state = keys.state();
        if (!keys.guarded()
                && (state.move() != null || !topology.primary().equals(state.leader()))) {
            return Optional.of("Patroni is changing its leader");
        }
        if (topology.pending() != null) {
            return Optional.of("the synchronous standbys are being changed");
        }
        return state.members().keySet().stream()
                .filter(name -> streaming.spec().node(name).isEmpty())
                .findFirst()
                .map(name -> "Patroni's member " + name + " is not in the cluster file")
                .or(() ->
                        RunningOperations.find(stored, decider.clock().instant()).stream()
                                .findFirst());
    }

    /**
     * Performs the next step, and stores its result. A failed step is repeated in a later round.
     */
    void advance(MigrationState state) {
        MigrationPlan.Step step = MigrationPlan.next(state);
        try {
            perform(step, state);
        } catch (NodeException | HigherPromiseException | StoreAccessDenied e) {
            report(step.text() + " failed: " + e.getMessage());
        }
    }

    private void perform(MigrationPlan.Step step, MigrationState state) throws NodeException {
        Migration next = migration.withStatus(step.text());
        MigrationStore store = journalStore.migration();
        switch (step.action()) {
            case PAUSE -> store.write(next.inPhase(Migration.Phase.PAUSED), keys.pause());
            case GUARD -> store.write(next.inPhase(Migration.Phase.GUARDED), keys.guard());
            case STOP_AGENTS -> report(agents.stop(patroni, streaming.spec(), step));
            case ADOPT -> adopt(next);
            case DROP_SLOTS ->
                    report(step.text() + tryOnEach(step.nodes(), nodes::dropMemberSlots));
            case START_AGENTS -> report(agents.start(patroni, streaming.spec(), step));
            case RELEASE -> release(next);
            case UNGUARD -> unguard(next, state);
            case RESET_SETTINGS ->
                    report(step.text() + tryOnEach(step.nodes(), nodes::resetSettings));
            case RESUME -> store.write(next.inPhase(Migration.Phase.PATRONI), keys.resume());
            case CANCEL ->
                    store.write(
                            migration
                                    .toward(ClusterSpec.Engine.PATRONI, "pgbaton")
                                    .withStatus(step.text()),
                            List.of());
            case WAIT -> report(step.text());
            case FINISH -> store.write(migration.asFinished(), List.of());
        }
    }

    private void unguard(Migration next, MigrationState state) throws NodeException {
        for (String name : state.names(node -> node.up() && node.role() != Role.OTHER_STANDBY)) {
            nodes.prepareForPatroni(name);
        }
        // Patroni can take over without the other standbys.
        String failures =
                tryOnEach(
                        state.names(node -> node.up() && node.role() == Role.OTHER_STANDBY),
                        nodes::prepareForPatroni);
        journalStore
                .migration()
                .write(
                        next.inPhase(Migration.Phase.PAUSED)
                                .withUsedEpoch(nextEpoch)
                                .withStatus(next.status() + failures),
                        keys.unguard(migration.origin().system()));
    }

    private interface NodeAction {
        void run(String node) throws NodeException;
    }

    /** Returns a clause for each node on which the action has failed. */
    private static String tryOnEach(List<String> names, NodeAction action) {
        StringBuilder failures = new StringBuilder();
        for (String name : names) {
            try {
                action.run(name);
            } catch (NodeException e) {
                failures.append("; ").append(e.getMessage());
            }
        }
        return failures.toString();
    }

    private void adopt(Migration next) throws NodeException {
        AdoptionPlan survey =
                AdoptionSurvey.surveyAboveEpoch(
                        topology.epoch(), streaming.spec(), decider.dialer(), SURVEY_TIMEOUT);
        switch (survey) {
            case AdoptionPlan.Refused refused -> reportRefusal(refused.nodes());
            case AdoptionPlan.Feasible found -> {
                Map<String, String> blockers = adoptionBlockers(found);
                if (!blockers.isEmpty()) {
                    reportRefusal(blockers);
                    return;
                }
                QuorumRule rule = SyncSettings.adoptedRule(found.rule(), nextEpoch, keys.state());
                Outcome outcome =
                        new Adoption(streaming, journalStore)
                                .adoptFromPatroni(
                                        new AdoptionPlan.Feasible(
                                                rule, found.timeline(), List.of(), List.of()),
                                        "migrated from Patroni by " + migration.author(),
                                        adopted ->
                                                journalStore
                                                        .migration()
                                                        .adopt(
                                                                next,
                                                                adopted,
                                                                stored.declaredFile(),
                                                                keys.guardWithoutMembers()));
                if (outcome instanceof Outcome.Refused refused) {
                    reportRefusal(refused.nodes());
                }
            }
        }
    }

    /**
     * The standbys are not compared with the primary, so each must prove its WAL history by
     * streaming from it.
     */
    private Map<String, String> adoptionBlockers(AdoptionPlan.Feasible found) throws NodeException {
        Map<String, String> blockers = new TreeMap<>();
        if (!found.rule().primary().equals(topology.primary())
                || found.timeline() != topology.timeline()) {
            blockers.put(found.rule().primary(), "was promoted during the migration");
        }
        for (ClusterSpec.Node node : streaming.spec().nodes()) {
            if (ServerDetails.read(decider.dialer(), streaming.spec(), node).detached()) {
                blockers.put(node.name(), "is not streaming; see its server log");
            }
        }
        return blockers;
    }

    private void release(Migration next) throws NodeException {
        QuorumRule narrow = SyncSettings.narrowedRule(topology.rule(), keys.state());
        Set<String> following =
                StreamingStandbys.of(streaming.spec(), topology, decider.evidence().snapshot());
        RuleChange change =
                new RuleChange(
                        streaming.access(new Promise(topology.epoch(), journalStore.token())),
                        journalStore);
        if (!following.containsAll(narrow.voters())
                || !change.changeTo(
                        topology, narrow, "migration to Patroni by " + migration.author())) {
            report("waiting for " + String.join(", ", narrow.voters()) + " to catch up");
            return;
        }
        journalStore
                .migration()
                .release(
                        next,
                        keys.state().members().values().stream().map(PatroniMember::node).toList(),
                        stored.declaredFile(),
                        keys.guardWithSyncStandbys(
                                topology.primary(),
                                narrow.synchronous() ? narrow.voters() : List.of()),
                        decider.clock().instant());
        journalStore.topology().ifPresent(streaming::publishTopology);
    }

    private void reportRefusal(Map<String, String> reasons) {
        report(
                "cannot adopt the cluster yet: "
                        + reasons.entrySet().stream()
                                .map(node -> node.getKey() + ": " + node.getValue())
                                .collect(Collectors.joining("; ")));
    }

    private void report(String status) {
        if (!status.equals(migration.status())) {
            journalStore.migration().write(migration.withStatus(status), List.of());
        }
    }
}
