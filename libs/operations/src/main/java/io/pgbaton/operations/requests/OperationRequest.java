package io.pgbaton.operations.requests;

import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.Quantity;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An operation that both the command and the gateway accept. The records are also the bodies of the
 * HTTP requests.
 */
public sealed interface OperationRequest {

    /** Returns the reason for the audit log. */
    @Nullable String reason();

    /** Returns the path to which the request is posted, relative to the cluster's URL. */
    default String path() {
        return switch (this) {
            case Switchover _ -> "switchovers";
            case Restart _ -> "restarts";
            case Failover _ -> "failovers";
            case TakeBackup _ -> "backups";
            case Drill _ -> "drills";
            case PlaceHold _ -> "holds";
            case Release _ -> "releases";
            case Cancel _ -> "cancellations";
        };
    }

    /**
     * A planned switchover.
     *
     * @param to the node to promote; null for the best candidate
     * @param at when to begin; null for immediately
     * @param drainTimeout how long to wait for running transactions, such as {@code 10s}
     * @param terminate whether to terminate the transactions that outlast the wait
     * @param force true to proceed although a subscription can lose rows, or an undeclared standby
     *     cannot follow; otherwise null
     * @param epoch the epoch that the cluster must be in; null for any
     */
    record Switchover(
            @Nullable String reason,
            boolean dryRun,
            @Nullable String to,
            @Nullable Instant at,
            @Nullable String drainTimeout,
            boolean terminate,
            @Nullable Boolean force,
            @Nullable Long epoch)
            implements OperationRequest {

        /** The default and the minimum of {@code drainTimeout}. */
        public static final Duration MIN_DRAIN = Duration.ofSeconds(2);

        public static final Duration MAX_DRAIN = Duration.ofHours(1);

        /**
         * Creates a request for any epoch. A null {@code drain} selects the coordinator's default.
         */
        public static Switchover of(
                @Nullable String reason,
                boolean dryRun,
                @Nullable String to,
                @Nullable Instant at,
                SwitchoverRequest.@Nullable Drain drain) {
            return new Switchover(
                    reason,
                    dryRun,
                    to,
                    at,
                    drain == null ? null : Quantity.format(drain.timeout()),
                    drain != null && drain.terminate(),
                    null,
                    null);
        }

        /** Returns a copy of this request that has {@link #force} if the argument is true. */
        public Switchover forcedIf(boolean forced) {
            return forced
                    ? new Switchover(reason, dryRun, to, at, drainTimeout, terminate, true, epoch)
                    : this;
        }
    }

    /**
     * A rolling restart.
     *
     * @param node the only node to restart; null for every node with a setting that is pending a
     *     restart
     * @param force as for {@link Switchover}
     * @param epoch the epoch that the cluster must be in; null for any
     */
    record Restart(
            @Nullable String reason,
            boolean dryRun,
            @Nullable String node,
            @Nullable Boolean force,
            @Nullable Long epoch)
            implements OperationRequest {}

    /**
     * A forced failover, or its dry run.
     *
     * @param to for a dry run, the node to promote; null for the best candidate
     * @param fenced for a dry run, whether the old primary is known to be powered off or isolated
     * @param accept the ID of the dry run whose options and possible data loss the failover accepts
     */
    record Failover(
            @Nullable String reason,
            boolean dryRun,
            @Nullable String to,
            boolean fenced,
            @Nullable String accept)
            implements OperationRequest {}

    /** A backup. */
    record TakeBackup(@Nullable String reason, boolean incremental) implements OperationRequest {}

    /** A restore drill. */
    record Drill(@Nullable String reason) implements OperationRequest {}

    /**
     * A hold.
     *
     * @param duration how long the hold lasts, such as {@code 30m}; null for until it is released
     */
    record PlaceHold(@Nullable String reason, @Nullable String duration)
            implements OperationRequest {
        public static final Duration MAX_DURATION = Duration.ofDays(365);
    }

    /**
     * The end of a hold.
     *
     * @param ack whether only to acknowledge a failover, and keep an operator's hold
     */
    record Release(@Nullable String reason, boolean ack) implements OperationRequest {}

    /**
     * The cancellation of another operation.
     *
     * @param operation the operation's ID, or {@code switchover} or {@code restart} for the current
     *     one of that type
     * @param ifNotStarted whether to cancel the operation only if no service has picked it up
     */
    record Cancel(@Nullable String reason, @Nullable String operation, boolean ifNotStarted)
            implements OperationRequest {}
}
