package io.pgbaton.coordinator.migration;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.spec.ClusterSpec.Engine;
import io.pgbaton.coordinator.migration.MigrationState.Agent;
import io.pgbaton.coordinator.migration.MigrationState.Node;
import io.pgbaton.coordinator.migration.MigrationState.OwnSetting;
import io.pgbaton.coordinator.migration.MigrationState.Role;
import io.pgbaton.operations.migration.Migration.Phase;
import io.pgbaton.operations.patroni.PatroniState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One state of a model with the primary p, the standbys v and w, and Patroni in synchronous mode.
 * {@link MigrationPlan} and {@link SyncSettings} make the decisions; the effects of the steps and
 * the agents are simulated. Other events can occur between the choice of a step, its effect on the
 * nodes, and its transaction.
 */
final class MigrationModel {

    /** A precaution to omit, so that the model must find a counterexample. */
    enum Omitted {
        NOTHING,
        LEADER_KEY,
        ADOPTING_PATRONIS_RULE,
        NARROWING,
        WAITING_FOR_PATRONIS_SETTING
    }

    private static final List<String> NODES = List.of("p", "v", "w");
    private static final QuorumRule BOTH =
            new QuorumRule(Epoch.FIRST, "p", new TreeSet<>(Set.of("v", "w")), 1);

    private final Omitted omitted;
    private final Map<String, Agent> agents = new TreeMap<>();

    /** The standbys that lack an acknowledged commit. */
    private final Set<String> behind = new TreeSet<>();

    private Phase phase = Phase.PATRONI;
    private Engine target = Engine.STREAMING;
    private boolean primaryUp = true;

    /** Patroni's leader key; empty under the guard, and null if it is absent. */
    private @Nullable String leader = "p";

    private String sync = "w";
    private String patronisSetting = "w";

    /** The voters in pgbaton's setting on the primary; empty if there is no such setting. */
    private Set<String> ownSetting = Set.of();

    private MigrationPlan.@Nullable Step step;
    private boolean nodesChanged;

    MigrationModel(Omitted omitted) {
        this.omitted = omitted;
        NODES.forEach(node -> agents.put(node, Agent.ACTIVE));
    }

    /** Returns the state after each event that can occur next. */
    List<MigrationModel> successors() {
        List<Consumer<MigrationModel>> events =
                new ArrayList<>(
                        List.of(
                                MigrationModel::runDecider,
                                MigrationModel::forgetStep,
                                MigrationModel::reverse,
                                MigrationModel::growRule,
                                MigrationModel::expireLeaderKey,
                                next -> next.primaryUp = false,
                                next -> next.commit("v"),
                                next -> next.commit("w")));
        for (String node : NODES) {
            events.add(next -> next.runAgent(node));
            events.add(next -> next.agents.put(node, Agent.STOPPED));
        }
        return events.stream().map(this::after).toList();
    }

    Optional<String> violation() {
        // Even a paused agent takes a free leader key and promotes, after patronictl failover.
        if (phase == Phase.PGBATON && leader == null && agents.get(sync) != Agent.STOPPED) {
            return Optional.of("both managers can promote");
        }
        if (phase != Phase.PGBATON && behind.contains(sync)) {
            return Optional.of("Patroni would lose a commit");
        }
        if (step != null
                && step.action() == MigrationPlan.Action.STOP_AGENTS
                && agents.get(step.nodes().getFirst()) == Agent.ACTIVE) {
            return Optional.of("stopping the agent stops PostgreSQL");
        }
        return Optional.empty();
    }

    /**
     * Returns whether the migration finishes without further faults. If the primary is dead, {@code
     * to-patroni} must enable a failover instead.
     */
    boolean recovers() {
        MigrationModel run = after(MigrationModel::forgetStep);
        if (!primaryUp) {
            run.target = Engine.PATRONI;
        }
        for (int i = 0; i < 60; i++) {
            run.runDecider();
            MigrationPlan.Step chosen = run.step;
            if (primaryUp
                    ? chosen != null && chosen.action() == MigrationPlan.Action.FINISH
                    : run.phase.failsOver()) {
                return true;
            }
            NODES.stream()
                    .filter(node -> run.agents.get(node) != Agent.STOPPED)
                    .forEach(run::runAgent);
        }
        return false;
    }

    private void runDecider() {
        MigrationPlan.Step chosen = step;
        if (chosen == null) {
            step = MigrationPlan.next(observe());
        } else if (!nodesChanged) {
            nodesChanged = true;
            changeNodes(chosen);
        } else {
            commitTransaction(chosen.action());
            forgetStep();
        }
    }

    private void changeNodes(MigrationPlan.Step chosen) {
        switch (chosen.action()) {
            case STOP_AGENTS -> agents.put(chosen.nodes().getFirst(), Agent.STOPPED);
            case START_AGENTS -> chosen.nodes().forEach(this::runAgent);
            case ADOPT ->
                    arm(
                            omitted == Omitted.ADOPTING_PATRONIS_RULE
                                    ? BOTH
                                    : SyncSettings.adoptedRule(BOTH, Epoch.FIRST, patroni()));
            case RELEASE ->
                    arm(
                            omitted == Omitted.NARROWING
                                    ? BOTH
                                    : SyncSettings.narrowedRule(BOTH, patroni()));
            case RESET_SETTINGS -> ownSetting = Set.of();
            default -> {}
        }
    }

    private void arm(QuorumRule rule) {
        if (primaryUp) {
            ownSetting = rule.voters();
            behind.removeAll(ownSetting);
        } else {
            forgetStep();
        }
    }

    private void commitTransaction(MigrationPlan.Action action) {
        switch (action) {
            case PAUSE -> phase = Phase.PAUSED;
            case GUARD -> {
                phase = Phase.GUARDED;
                leader = omitted == Omitted.LEADER_KEY ? null : "";
            }
            case ADOPT -> phase = Phase.PGBATON;
            case RELEASE -> {
                phase = Phase.GUARDED;
                sync = Collections.min(ownSetting);
            }
            case UNGUARD -> {
                phase = Phase.PAUSED;
                leader = null;
            }
            case RESUME -> phase = Phase.PATRONI;
            default -> {}
        }
    }

    private MigrationState observe() {
        OwnSetting setting =
                omitted == Omitted.WAITING_FOR_PATRONIS_SETTING
                        ? OwnSetting.REMOVABLE
                        : SyncSettings.onPrimary(patronisSetting, patroni());
        List<Node> nodes = new ArrayList<>();
        agents.forEach((name, agent) ->
                nodes.add(
                        name.equals("p")
                                ? new Node(
                                        name,
                                        Role.PRIMARY,
                                        agent,
                                        primaryUp ? null : "down",
                                        primaryUp && !ownSetting.isEmpty()
                                                ? setting
                                                : OwnSetting.ABSENT,
                                        false)
                                : new Node(
                                        name,
                                        name.equals(sync) ? Role.SYNC_STANDBY : Role.OTHER_STANDBY,
                                        agent,
                                        null,
                                        OwnSetting.ABSENT,
                                        false)));
        return new MigrationState(
                phase,
                target,
                phase != Phase.PATRONI,
                guarded(),
                "p".equals(leader) ? leader : null,
                null,
                !primaryUp,
                false,
                nodes);
    }

    private PatroniState patroni() {
        return new PatroniState(
                null,
                new TreeMap<>(),
                new TreeSet<>(Set.of(sync)),
                1,
                null,
                true,
                true,
                false,
                false,
                new TreeMap<>());
    }

    private boolean guarded() {
        return phase.compareTo(Phase.GUARDED) >= 0;
    }

    /** Runs one cycle of an agent, which starts it if it was stopped. */
    private void runAgent(String node) {
        agents.put(node, phase == Phase.PATRONI ? Agent.ACTIVE : Agent.PAUSED);
        if (node.equals("p") && primaryUp && !guarded()) {
            if (leader == null) {
                leader = node;
            } else {
                patronisSetting = sync;
            }
        }
    }

    private void expireLeaderKey() {
        if ("p".equals(leader) && (!primaryUp || agents.get("p") == Agent.STOPPED)) {
            leader = null;
        }
    }

    /** Acknowledges a commit that only this standby has, if the primary's setting allows that. */
    private void commit(String standby) {
        if (primaryUp
                && (ownSetting.isEmpty()
                        ? patronisSetting.equals(standby)
                        : ownSetting.contains(standby))) {
            behind.addAll(BOTH.voters());
            behind.remove(standby);
        }
    }

    private void growRule() {
        if (phase == Phase.PGBATON && step == null) {
            arm(BOTH);
        }
    }

    private void reverse() {
        forgetStep();
        target = target == Engine.PATRONI ? Engine.STREAMING : Engine.PATRONI;
    }

    private void forgetStep() {
        step = null;
        nodesChanged = false;
    }

    private MigrationModel after(Consumer<MigrationModel> event) {
        MigrationModel next = new MigrationModel(omitted);
        next.agents.putAll(agents);
        next.behind.addAll(behind);
        next.phase = phase;
        next.target = target;
        next.primaryUp = primaryUp;
        next.leader = leader;
        next.sync = sync;
        next.patronisSetting = patronisSetting;
        next.ownSetting = ownSetting;
        next.step = step;
        next.nodesChanged = nodesChanged;
        event.accept(next);
        return next;
    }

    /** Returns a text that is equal exactly for equal states. */
    @Override
    public String toString() {
        return Arrays.asList(
                        phase,
                        target,
                        primaryUp,
                        agents,
                        leader,
                        sync,
                        patronisSetting,
                        ownSetting,
                        behind,
                        step,
                        nodesChanged)
                .toString();
    }
}
