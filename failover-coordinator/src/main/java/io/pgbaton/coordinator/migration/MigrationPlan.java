package io.pgbaton.coordinator.migration;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.migration.MigrationState.Agent;
import io.pgbaton.coordinator.migration.MigrationState.Node;
import io.pgbaton.coordinator.migration.MigrationState.OwnSetting;
import io.pgbaton.coordinator.migration.MigrationState.Role;
import io.pgbaton.operations.migration.Migration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses the next step of a migration (I17). The choice depends only on the current state, so any
 * decider can continue or reverse a migration. Performs no I/O.
 */
final class MigrationPlan {

    /** The kinds of step; docs/design/failover.md describes them. */
    enum Action {
        PAUSE,
        GUARD,
        STOP_AGENTS,
        ADOPT,
        DROP_SLOTS,
        START_AGENTS,
        RELEASE,
        UNGUARD,
        RESET_SETTINGS,
        RESUME,
        /** Reverses the migration, because an operator has reactivated Patroni. */
        CANCEL,
        WAIT,
        FINISH
    }

    /** A step, with the nodes that it applies to and its description for the operator. */
    record Step(Action action, List<String> nodes, String text) {}

    private final MigrationState state;

    private MigrationPlan(MigrationState state) {
        this.state = state;
    }

    static Step next(MigrationState state) {
        if (state.phase() == Migration.Phase.GUARDED
                && !state.guarded()
                && state.leader() == null) {
            return step(Action.GUARD, "restoring the guard in Patroni's keys");
        }
        if (state.phase() == Migration.Phase.PGBATON && !state.guarded()) {
            return step(Action.WAIT, "waiting for the guard in Patroni's keys to be restored");
        }
        MigrationPlan plan = new MigrationPlan(state);
        return state.target() == ClusterSpec.Engine.PATRONI
                ? plan.towardPatroni()
                : plan.towardPgbaton();
    }

    private Step towardPgbaton() {
        Step cancel = step(Action.CANCEL, "Patroni was reactivated, so the migration is reversed");
        return switch (state.phase()) {
            case PATRONI -> awaitStable().orElse(step(Action.PAUSE, "pausing Patroni"));
            case PAUSED ->
                    !state.paused()
                            ? cancel
                            : awaitServers()
                                    .or(() -> startAgents(_ -> true))
                                    .or(this::awaitPause)
                                    .or(this::awaitLeader)
                                    .or(this::awaitSyncStandby)
                                    .or(this::awaitStable)
                                    .orElse(
                                            step(
                                                    Action.GUARD,
                                                    "setting the guard that keeps Patroni from promoting"));
            case GUARDED ->
                    !state.guarded()
                            ? cancel
                            : awaitServers()
                                    .or(this::stopAgents)
                                    .orElse(step(Action.ADOPT, "adopting the cluster"));
            case PGBATON ->
                    stopAgents()
                            .or(() ->
                                    on(
                                            Node::memberSlots,
                                            Action.DROP_SLOTS,
                                            "dropping Patroni's replication slots on "))
                            .or(this::awaitServers)
                            .orElse(step(Action.FINISH, ""));
        };
    }

    private Step towardPatroni() {
        return switch (state.phase()) {
            case PGBATON ->
                    awaitServers()
                            .or(() -> startAgents(_ -> true))
                            .or(this::awaitPause)
                            .or(this::awaitStable)
                            .orElse(
                                    step(
                                            Action.RELEASE,
                                            "handing the synchronous standbys over to Patroni"));
            case GUARDED ->
                    startAgents(node -> node.up() && neededToResume(node))
                            .orElse(step(Action.UNGUARD, "removing the guard"));
            case PAUSED ->
                    startAgents(this::neededToResume)
                            .or(() -> resetSettings(node -> node.role() != Role.OTHER_STANDBY))
                            .or(() -> state.primaryFailed() ? Optional.empty() : awaitLeader())
                            .filter(_ -> state.paused())
                            .orElse(step(Action.RESUME, "resuming Patroni"));
            case PATRONI ->
                    resetSettings(_ -> true)
                            .or(() -> startAgents(_ -> true))
                            .or(this::awaitServers)
                            .or(() ->
                                    on(
                                            node -> node.setting() == OwnSetting.NEEDED,
                                            Action.WAIT,
                                            "waiting for Patroni to set synchronous_standby_names on "))
                            .or(() ->
                                    on(
                                            node -> !state.paused() && node.agent() == Agent.PAUSED,
                                            Action.WAIT,
                                            "waiting for Patroni to resume on "))
                            .or(this::awaitSyncStandby)
                            .orElse(step(Action.FINISH, ""));
        };
    }

    /**
     * Returns whether a node's agent must run before Patroni is resumed. Patroni would replace a
     * running primary that has no agent.
     */
    private boolean neededToResume(Node node) {
        return switch (node.role()) {
            case PRIMARY -> !state.primaryFailed();
            case SYNC_STANDBY -> node.up();
            case OTHER_STANDBY ->
                    node.up()
                            && (!state.primaryFailed()
                                    || state.names(other -> other.role() == Role.SYNC_STANDBY)
                                            .isEmpty());
        };
    }

    private Optional<Step> startAgents(Predicate<Node> wanted) {
        return on(
                wanted.and(node -> node.agent() == Agent.STOPPED),
                Action.START_AGENTS,
                "starting Patroni on ");
    }

    /** An agent that is not paused would stop PostgreSQL when it exits. */
    private Optional<Step> stopAgents() {
        return awaitPause()
                .or(() ->
                        on(
                                node -> node.agent() == Agent.PAUSED,
                                Action.STOP_AGENTS,
                                "stopping Patroni on "));
    }

    private Optional<Step> resetSettings(Predicate<Node> wanted) {
        return on(
                wanted.and(node -> node.setting() == OwnSetting.REMOVABLE),
                Action.RESET_SETTINGS,
                "removing pgbaton's settings on ");
    }

    private Optional<Step> awaitPause() {
        return on(
                node -> node.agent() == Agent.ACTIVE,
                Action.WAIT,
                "waiting for Patroni to pause on ");
    }

    private Optional<Step> awaitLeader() {
        return state.leader() == null
                ? Optional.of(
                        step(
                                Action.WAIT,
                                "waiting for the primary's agent to take Patroni's leader key"))
                : Optional.empty();
    }

    private Optional<Step> awaitSyncStandby() {
        return Optional.of(step(Action.WAIT, "waiting for Patroni to choose a synchronous standby"))
                .filter(_ -> state.awaitsSyncStandby());
    }

    private Optional<Step> awaitStable() {
        return Optional.ofNullable(state.busy())
                .map(why -> step(Action.WAIT, "waiting, because " + why));
    }

    private Optional<Step> awaitServers() {
        return state.nodes().stream()
                .filter(node -> !node.up())
                .findFirst()
                .map(node ->
                        step(
                                Action.WAIT,
                                "waiting for PostgreSQL on %s (%s)"
                                        .formatted(node.name(), node.error())));
    }

    private Optional<Step> on(Predicate<Node> filter, Action action, String text) {
        List<String> nodes = state.names(filter);
        return nodes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Step(action, nodes, text + String.join(", ", nodes)));
    }

    private static Step step(Action action, String text) {
        return new Step(action, List.of(), text);
    }
}
