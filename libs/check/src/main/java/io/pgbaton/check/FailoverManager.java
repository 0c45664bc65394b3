package io.pgbaton.check;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The failover manager that was detected in a cluster, and its expected behavior. Implementations
 * perform no I/O.
 */
interface FailoverManager {

    /** Returns the manager's name, or null if none was detected. */
    @Nullable String name();

    /**
     * Returns whether the manager would promote a standby automatically.
     *
     * @param allowed the standbys that the manager does not exclude from promotion
     * @param notes collects the manager's problems, and what could not be determined about it
     */
    Claim wouldFailOver(
            DiscoveredCluster discovered, List<Server> allowed, ClusterSpec spec, Notes notes);

    /**
     * Returns the nodes that this failover manager, such as Patroni or repmgr, knows as members.
     */
    default List<ClusterSpec.Node> members() {
        return List.of();
    }

    /** Returns the reason why the manager would not promote the standby, if there is one. */
    default Optional<String> exclusionReason(Server standby) {
        return Optional.empty();
    }

    /**
     * Returns whether a standby's own {@code synchronous_standby_names} applies once it is
     * promoted.
     */
    default boolean leavesSettings() {
        return true;
    }

    /** Returns whether the check knows which settings a promoted standby would have. */
    default boolean predictable() {
        return true;
    }

    /**
     * Returns the reason why clients could not write to the standby after its promotion, if there
     * is one.
     */
    default Optional<WriteBlocker> findWriteBlocker(
            Server successor, DiscoveredCluster discovered) {
        return WriteBlocker.ofOwnSettings(successor, discovered, _ -> true);
    }

    /** Returns advice on enabling synchronous replication without making a failover impossible. */
    default String synchronousRemedy(DiscoveredCluster discovered) {
        return discovered.standbys().size() + discovered.loose().size() < 2
                ? "add a second standby before enabling synchronous replication, because with only one, commits hang whenever it is down or promoted; or accept the risk of data loss"
                : "set synchronous_standby_names = 'ANY 1 (...)' on every node, listing the other nodes, or accept the risk of data loss";
    }

    /** Returns advice on changing which standbys are synchronous. */
    default String voterRemedy() {
        return "correct synchronous_standby_names";
    }

    /** Returns the cluster's Patroni scope, or null if the manager is not Patroni. */
    default @Nullable String scope() {
        return null;
    }

    /** Lists the standbys that the manager would not promote, each with the reason. */
    default String describeExcluded(DiscoveredCluster discovered) {
        return String.join(
                "; ",
                discovered.standbys().stream()
                        .flatMap(one ->
                                exclusionReason(one).map(why -> one.name() + ": " + why).stream())
                        .toList());
    }
}
