package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.SwitchoverReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.PoolObserved;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the monitors saw of a pool lately.
 *
 * @param reachable whether its console answered any of them
 * @param detail for people
 * @param remarks what is wrong with its settings
 * @param paused databases whose clients wait
 * @param shut how those fare who want a new connection through it, if not well
 * @param queryWait how long it lets a client queue; zero: no limit; null: unknown
 * @param outOfService whether Kubernetes sends no clients to it, as while its pod shuts down
 */
public record PoolReachability(
        boolean reachable,
        String detail,
        List<String> remarks,
        List<String> paused,
        PoolObserved.@Nullable Logins shut,
        @Nullable Duration queryWait,
        boolean outOfService) {

    public PoolReachability {
        remarks = List.copyOf(remarks);
        paused = List.copyOf(paused);
    }

    /** One that lets clients in, as far as is known. */
    public PoolReachability(
            boolean reachable, String detail, List<String> remarks, List<String> paused) {
        this(reachable, detail, remarks, paused, null, null, false);
    }

    /** One that is set as it should be. */
    public PoolReachability(boolean reachable, String detail) {
        this(reachable, detail, List.of(), List.of());
    }

    /** Returns these observations for a pool that receives no clients. */
    public PoolReachability asOutOfService() {
        return new PoolReachability(reachable, detail, remarks, paused, shut, queryWait, true);
    }

    /**
     * Whether a switchover may go by a pool. One that nobody has looked at lately may be there: its
     * pause will tell, and is bounded.
     *
     * @param pools by name, those that were seen
     */
    public static SwitchoverReport.Check check(
            ClusterSpec.Pool pool, Map<String, PoolReachability> pools) {
        String name = "pool " + pool.name();
        PoolReachability sight = pools.get(pool.name());
        if (sight != null && sight.outOfService()) {
            return new SwitchoverReport.Check(
                    name, true, "receives no new clients, so the switchover does not wait for it");
        }
        if (!pool.queues() && (sight == null || sight.reachable())) {
            String detail = "cannot hold its clients back: they are disconnected";
            return new SwitchoverReport.Check(
                    name, true, sight == null ? detail : sight.remarked(detail));
        }
        return sight == null
                ? new SwitchoverReport.Check(name, true, "not seen by any vantage lately")
                : new SwitchoverReport.Check(
                        name, sight.reachable(), sight.remarked(sight.detail()));
    }

    private String remarked(String text) {
        return remarks.isEmpty() ? text : text + "; " + String.join("; ", remarks);
    }
}
