package io.pgbaton.coordinator.domain.evidence;

import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.PoolObserved;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A summary of the monitors' recent observations of a pool.
 *
 * @param reachable whether the pool's admin console answered any monitor
 * @param detail a description for operators
 * @param remarks the problems in the pool's settings
 * @param paused the paused databases, whose clients wait
 * @param shut the result of new logins through the pool if they fail; otherwise null
 * @param queryWait how long the pool lets a client queue; zero for no limit, null if unknown
 * @param outOfService whether Kubernetes sends no clients to the pool, as while its pod shuts down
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

    /** Creates a summary for a pool with no known login failures. */
    public PoolReachability(
            boolean reachable, String detail, List<String> remarks, List<String> paused) {
        this(reachable, detail, remarks, paused, null, null, false);
    }

    /** Creates a summary for a pool with no problems in its settings and no paused databases. */
    public PoolReachability(boolean reachable, String detail) {
        this(reachable, detail, List.of(), List.of());
    }

    /** Returns these observations for a pool that receives no clients. */
    public PoolReachability asOutOfService() {
        return new PoolReachability(reachable, detail, remarks, paused, shut, queryWait, true);
    }

    /**
     * Returns the switchover's pre-flight check for a pool. A pool without recent observations
     * passes, because it may be running: the attempt to pause it will show that, and has a timeout.
     *
     * @param pools the pools that were recently observed, by name
     */
    public static SwitchoverReport.Check check(
            ClusterSpec.Pool pool, Map<String, PoolReachability> pools) {
        String name = "pool " + pool.name();
        PoolReachability reachability = pools.get(pool.name());
        if (reachability != null && reachability.outOfService()) {
            return new SwitchoverReport.Check(
                    name, true, "receives no new clients, so the switchover does not wait for it");
        }
        if (!pool.queues() && (reachability == null || reachability.reachable())) {
            String detail = "cannot queue its clients, so they will be disconnected";
            return new SwitchoverReport.Check(
                    name, true, reachability == null ? detail : reachability.withRemarks(detail));
        }
        return reachability == null
                ? new SwitchoverReport.Check(name, true, "not observed by any vantage recently")
                : new SwitchoverReport.Check(
                        name,
                        reachability.reachable(),
                        reachability.withRemarks(reachability.detail()));
    }

    private String withRemarks(String text) {
        return remarks.isEmpty() ? text : text + "; " + String.join("; ", remarks);
    }
}
