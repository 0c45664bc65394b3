package io.pgbaton.coordinator.kubernetes;

import io.pgbaton.coordinator.context.PoolPods.PoolPod;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Decides which pools must receive no new clients. Used by one thread. */
final class PoolAdmission {

    /** What the health-monitors and etcd report about a pool. */
    enum Health {
        /** The pool responds, and routes to the current epoch's primary. */
        HEALTHY,
        /** The pool does not respond to most of the health-monitors that report on it. */
        UNREACHABLE,
        /** The pool's routing was last updated in an earlier epoch. */
        OUTDATED,
        UNKNOWN
    }

    /** A pool that runs in a pod. */
    record Pool(String name, PoolPod pod, Health health) {}

    /**
     * The pools that have not responded since their pod was last unready. They do not count as
     * failed: a replaced pod is ready before the health-monitors know its address, and a rollout
     * stops the next pod at that moment.
     */
    private final Set<String> starting = new HashSet<>();

    /**
     * Returns the pools to keep out of the Service. A pool is withdrawn only if a healthy one is
     * available, and the last ready pod is never kept out.
     */
    Set<String> poolsToWithdraw(List<Pool> pools) {
        for (Pool pool : pools) {
            if (!pool.pod().ready()) {
                starting.add(pool.name());
            } else if (pool.health() == Health.HEALTHY) {
                starting.remove(pool.name());
            }
        }
        // A pod that names no Service lacks the label, so the Service must not select by it.
        if (pools.stream().anyMatch(pool -> pool.pod().service() == null)) {
            return Set.of();
        }
        List<Pool> ready = pools.stream().filter(pool -> pool.pod().ready()).toList();
        boolean alternative = ready.stream().anyMatch(pool -> pool.health() == Health.HEALTHY);
        Set<String> withdrawn = new TreeSet<>();
        for (Pool pool : pools) {
            boolean stays = pool.pod().withdrawn() && pool.health() != Health.HEALTHY;
            if (stays || (alternative && failed(pool))) {
                withdrawn.add(pool.name());
            }
        }
        return ready.stream().allMatch(pool -> withdrawn.contains(pool.name()))
                ? Set.of()
                : withdrawn;
    }

    private boolean failed(Pool pool) {
        return switch (pool.health()) {
            case OUTDATED -> true;
            case UNREACHABLE -> !starting.contains(pool.name());
            case HEALTHY, UNKNOWN -> false;
        };
    }
}
