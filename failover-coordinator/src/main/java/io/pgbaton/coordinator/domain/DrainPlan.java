package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.Quantity;
import io.pgbaton.coordinator.domain.evidence.PoolReachability;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The plan by which a planned change of the primary handles running transactions. Has no side
 * effects.
 *
 * @param timeout how long the switchover waits before the pools pause
 * @param pause how long the switchover waits while the pools queue their clients
 * @param limit why {@code pause} is shorter than requested; null if it is not
 */
public record DrainPlan(
        Duration timeout, Duration pause, boolean terminate, @Nullable String limit) {

    /** The advice that follows the list of blocking sessions in a refusal. */
    public static final String ADVICE =
            "to wait longer, raise the limits in spec.drain or use pgbaton switchover --drain-timeout TIME; --terminate terminates such sessions";

    /**
     * The part of a pool's {@code query_wait_timeout} that is reserved for the promotion or the
     * rollback, during which clients are still queued.
     */
    private static final Duration PROMOTION_RESERVE = Duration.ofSeconds(10);

    /**
     * Returns a plan whose pause is short enough that no pool disconnects the clients that it has
     * queued.
     *
     * @param usual the coordinator's switchover deadline, for which a pause is always allowed
     * @param pools the monitors' recent observations of each pool, by name
     */
    public static DrainPlan of(
            SwitchoverRequest.Drain drain,
            Duration usual,
            ClusterSpec spec,
            Map<String, PoolReachability> pools) {
        Duration pause = longer(drain.pause(), usual);
        String limit = null;
        for (ClusterSpec.Pool pool : spec.pools()) {
            PoolReachability seen = pools.get(pool.name());
            Duration queryWait = seen == null ? null : seen.queryWait();
            if (!pool.queues() || Duration.ZERO.equals(queryWait)) {
                continue;
            }
            Duration allowed =
                    queryWait == null
                            ? usual
                            : longer(
                                    usual,
                                    longer(
                                            queryWait.minus(PROMOTION_RESERVE),
                                            queryWait.dividedBy(2)));
            if (allowed.compareTo(pause) < 0) {
                pause = allowed;
                limit =
                        "query_wait_timeout of pool %s is %s"
                                .formatted(
                                        pool.name(),
                                        queryWait == null
                                                ? "not reported by any health-monitor"
                                                : Quantity.format(queryWait));
            }
        }
        return new DrainPlan(drain.timeout(), pause, drain.terminate(), limit);
    }

    /** Returns a copy of this plan that does not wait before the pools pause. */
    public DrainPlan onlyWhilePaused() {
        return new DrainPlan(Duration.ZERO, pause, terminate, limit);
    }

    /** Returns the line that describes this plan in the pre-flight report. */
    public SwitchoverReport.Check check() {
        return new SwitchoverReport.Check(
                "drain",
                true,
                "waits for running transactions %sup to %s with the pools paused%s; then %s"
                        .formatted(
                                timeout.isZero()
                                        ? ""
                                        : "up to " + Quantity.format(timeout) + ", and ",
                                Quantity.format(pause),
                                limit == null ? "" : " (" + limit + ")",
                                terminate ? "terminates their sessions" : "aborts the switchover"));
    }

    /** Returns advice on what to do about transactions that outlasted the pause. */
    public String advice() {
        return limit == null
                ? ADVICE
                : "the pause was limited to %s, because %s; %s"
                        .formatted(Quantity.format(pause), limit, ADVICE);
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
