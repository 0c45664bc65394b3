package io.pgbaton.connect.pcp;

import java.time.Duration;
import java.time.LocalDateTime;
import org.jspecify.annotations.Nullable;

/**
 * The times that pgpool-II reports about a detached backend, all by pgpool's own clock. pgpool does
 * not report whether it or an operator detached the backend, but an automatic detach leaves
 * evidence that a manual one does not.
 *
 * @param at the time at which the backend was detached
 * @param failedCheck the time of the backend's last failed health check, including retries, or null
 *     if none has failed
 * @param routedSince the time since which pgpool has routed to its primary or, if it has none, the
 *     latest status change of an attached backend
 * @param premature whether pgpool is configured to detach backends for reasons other than a failed
 *     health check
 */
public record DetachInfo(
        LocalDateTime at,
        @Nullable LocalDateTime failedCheck,
        LocalDateTime routedSince,
        boolean premature) {

    /** The longest time between a failed health check and the detach that it causes. */
    private static final Duration MAX_DETACH_DELAY = Duration.ofSeconds(10);

    /**
     * Returns whether an operator detached the backend, using {@code pcp_detach_node}.
     *
     * @param streams whether the standby is healthy; if {@code rash} is set, pgpool itself detaches
     *     unhealthy ones
     */
    public boolean isManual(boolean streams) {
        boolean withThePrimary = !at.isAfter(routedSince.plusSeconds(1));
        boolean byCheck = failedCheck != null && !failedCheck.isBefore(at.minus(MAX_DETACH_DELAY));
        return !withThePrimary && !byCheck && (streams || !premature);
    }
}
