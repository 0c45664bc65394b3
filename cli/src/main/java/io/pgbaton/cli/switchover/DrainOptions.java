package io.pgbaton.cli.switchover;

import io.pgbaton.cli.UsageException;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.spec.Quantity;
import io.pgbaton.operations.requests.OperationRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for transactions that run during a switchover; a mixin. */
final class DrainOptions {

    private static final Duration DEFAULT = OperationRequest.Switchover.MIN_DRAIN;
    private static final Duration MAX_TIMEOUT = OperationRequest.Switchover.MAX_DRAIN;

    @Option(
            names = "--drain-timeout",
            paramLabel = "TIME",
            description =
                    "Wait this long for running transactions, instead of the limits in spec.drain: first while clients keep"
                            + " working, and again while the pools queue them. The second wait stays below"
                            + " PgBouncer's query_wait_timeout.")
    private @Nullable Duration timeout;

    @Option(
            names = "--terminate",
            description =
                    "Terminate the sessions whose transactions outlast the wait, instead of aborting the switchover."
                            + " Their clients get an error. Without --drain-timeout, the wait is 2s.")
    private boolean terminate;

    /**
     * Returns the drain settings for the switchover request, or null if neither option is given.
     *
     * @throws UsageException if the timeout is out of range
     */
    SwitchoverRequest.@Nullable Drain drain() {
        if (timeout == null) {
            return terminate ? new SwitchoverRequest.Drain(DEFAULT.toMillis(), true) : null;
        }
        requireInRange(timeout);
        return new SwitchoverRequest.Drain(timeout.toMillis(), terminate);
    }

    static void requireInRange(Duration timeout) {
        if (timeout.compareTo(DEFAULT) < 0 || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new UsageException(
                    "--drain-timeout must be between %s and %s"
                            .formatted(Quantity.format(DEFAULT), Quantity.format(MAX_TIMEOUT)));
        }
    }
}
