package io.pgbaton.coordinator.domain.finding;

import io.pgbaton.events.PoolObserved;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Which parts of pgbaton itself are there.
 *
 * @param monitors vantage to the address of a health-monitor that is registered there
 * @param coordinators how many failover-coordinators are registered
 * @param storeMembers how many members of etcd this coordinator knows
 * @param storeMissing those of them that do not answer
 * @param storeFilling those that have used up most of their space quota
 * @param storeLearners those that have no vote
 * @param poolsUnled those that no running pool-configurator leads, although one did once
 * @param untold whether receivers of alerts are declared, and no gateway runs that tells them
 * @param kafkaTrouble why events do not reach Kafka although they should; null if they do
 * @param poolsDown name to the reason why no vantage gets an answer from that pool
 * @param poolsShut name to how those fare who want a new connection through that pool
 * @param poolsPaused name to the databases whose clients that pool holds back
 */
public record Parts(
        Map<String, String> monitors,
        int coordinators,
        int storeMembers,
        Collection<String> storeMissing,
        Set<String> storeFilling,
        Set<String> storeLearners,
        Set<String> poolsUnled,
        boolean untold,
        @Nullable String kafkaTrouble,
        Map<String, String> poolsDown,
        Map<String, PoolObserved.Logins> poolsShut,
        Map<String, List<String>> poolsPaused) {

    /** Where nobody could say. */
    public static final Parts UNKNOWN =
            new Parts(
                    Map.of(), 0, 0, List.of(), Set.of(), Set.of(), Set.of(), false, null, Map.of(),
                    Map.of(), Map.of());
}
