package io.pgbaton.coordinator.migration;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.migration.Migration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The observations from which {@link MigrationPlan} chooses the next step.
 *
 * @param paused whether Patroni's maintenance mode is on
 * @param guarded whether the guard is complete
 * @param leader the member that holds Patroni's leader key, or null
 * @param busy why the roles may be about to change, or null if they are stable
 * @param primaryFailed whether the primary has failed and may be replaced
 * @param awaitsSyncStandby whether Patroni is in synchronous mode and has no synchronous standby
 */
record MigrationState(
        Migration.Phase phase,
        ClusterSpec.Engine target,
        boolean paused,
        boolean guarded,
        @Nullable String leader,
        @Nullable String busy,
        boolean primaryFailed,
        boolean awaitsSyncStandby,
        List<Node> nodes) {

    /**
     * A node's role, in the order in which the agents are stopped. If stopping an agent also stops
     * PostgreSQL, that is found out on the least important node. The agents that could replace a
     * failed primary run longest.
     */
    enum Role {
        OTHER_STANDBY,
        PRIMARY,
        SYNC_STANDBY
    }

    /** The state of a node's Patroni process. */
    enum Agent {
        STOPPED,
        ACTIVE,
        PAUSED
    }

    /** The state of pgbaton's {@code synchronous_standby_names}, which overrides Patroni's. */
    enum OwnSetting {
        ABSENT,
        REMOVABLE,
        /** Without the setting, a standby in Patroni's key {@code sync} could lack commits. */
        NEEDED
    }

    /**
     * One node.
     *
     * @param error why PostgreSQL could not be queried, or null if it responds
     * @param memberSlots whether it has replication slots for Patroni's members
     */
    record Node(
            String name,
            Role role,
            Agent agent,
            @Nullable String error,
            OwnSetting setting,
            boolean memberSlots) {

        boolean up() {
            return error == null;
        }
    }

    /** Returns the names of the matching nodes, ordered by role. */
    List<String> names(Predicate<Node> filter) {
        return nodes.stream()
                .filter(filter)
                .sorted(Comparator.comparing(Node::role))
                .map(Node::name)
                .toList();
    }
}
