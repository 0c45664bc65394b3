package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.events.PoolObserved;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of pgbaton's own components and of the services that they depend on.
 *
 * @param monitors the address of a registered health-monitor for each vantage
 * @param overloaded the vantages whose health-monitors report that they get too little CPU time
 * @param coordinators the number of registered failover-coordinators
 * @param storeMembers the number of etcd members that this coordinator knows
 * @param storeMissing the etcd members that do not respond
 * @param storeFilling the etcd members that have used most of their space quota
 * @param storeLearners the etcd members that have no vote
 * @param poolsWithoutConfigurator the pools that once had a pool-configurator and have no running
 *     one
 * @param gatewayMissing whether alert receivers are declared but no gateway is running to notify
 *     them
 * @param kafkaTrouble why events do not reach Kafka although they should; null if they do
 * @param poolsDown for each pool that no vantage can reach, the reason
 * @param poolsShut for each pool through which new logins fail, the result of those logins
 * @param poolsPaused for each pool, the paused databases
 * @param addresses where the running etcd members and coordinators are
 */
public record ComponentStatus(
        Map<String, String> monitors,
        Set<String> overloaded,
        int coordinators,
        int storeMembers,
        Collection<String> storeMissing,
        Set<String> storeFilling,
        Set<String> storeLearners,
        Set<String> poolsWithoutConfigurator,
        boolean gatewayMissing,
        @Nullable String kafkaTrouble,
        Map<String, String> poolsDown,
        Map<String, PoolObserved.Logins> poolsShut,
        Map<String, List<String>> poolsPaused,
        Addresses addresses) {

    /** A running service, with its instance name and the address of its HTTP interface. */
    public record Instance(String name, String address) {}

    /**
     * The addresses of the components that a failover needs, besides the health-monitors.
     *
     * @param etcdVoters the etcd members that respond and count toward the quorum
     */
    public record Addresses(List<String> etcdVoters, List<Instance> coordinators) {
        public static final Addresses NONE = new Addresses(List.of(), List.of());
    }

    /** The value to use when nothing is known about the components. */
    public static final ComponentStatus UNKNOWN =
            new ComponentStatus(
                    Map.of(),
                    Set.of(),
                    0,
                    0,
                    List.of(),
                    Set.of(),
                    Set.of(),
                    Set.of(),
                    false,
                    null,
                    Map.of(),
                    Map.of(),
                    Map.of(),
                    Addresses.NONE);

    /** Returns the number of etcd members that count toward the quorum. */
    int etcdVoters() {
        return storeMembers - storeLearners.size();
    }
}
