package io.pgbaton.cli.hold;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.OperationCommand;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Reason;
import io.pgbaton.cli.Times;
import io.pgbaton.cli.UsageException;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.spec.Quantity;
import io.pgbaton.operations.audit.OperationDetails;
import io.pgbaton.operations.requests.ClusterOperations;
import io.pgbaton.operations.requests.OperationRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton hold}. */
@Command(
        name = "hold",
        header = "Prevent new failovers and switchovers, for example during maintenance.",
        description = {
            "",
            "A hold never leaves a cluster in an intermediate state: a failover in progress continues, and pgbaton still adjusts the"
                    + " set of synchronous standbys and re-adopts an old primary. A new hold replaces an existing one."
        },
        footer = {
            "# Prevent failovers and switchovers for 30 minutes",
            "pgbaton hold --reason \"storage maintenance\" --for 30m"
        })
public final class HoldCommand extends OperationCommand {

    /**
     * The maximum of {@code --for}. For a longer hold, the user omits the option and releases the
     * hold manually.
     */
    private static final Duration MAX_DURATION = OperationRequest.PlaceHold.MAX_DURATION;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description =
                    "End the hold automatically after this time, for example 30m or 2h (default: hold until pgbaton release).")
    private @Nullable Duration length;

    @Mixin private final Reason reason = new Reason();

    @Mixin private final Author author = new Author();

    public HoldCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected void check() {
        if (length != null && (length.isZero() || length.compareTo(MAX_DURATION) > 0)) {
            throw new UsageException(
                    "--for must be more than 0s and at most "
                            + Quantity.format(MAX_DURATION)
                            + "; without --for, the hold lasts until it is released");
        }
    }

    @Override
    protected int run(ClusterOperations operations) {
        String cluster = operations.cluster();
        OperationDetails details =
                Objects.requireNonNull(
                        operations
                                .submit(
                                        new OperationRequest.PlaceHold(
                                                reason.text(),
                                                length == null ? null : Quantity.format(length)),
                                        author.name())
                                .details());
        Hold hold = Objects.requireNonNull(details.hold());
        Optional<Hold> before = Optional.ofNullable(details.previousHold());
        Instant now = hold.since();
        Instant until = hold.until();
        if (top().json()) {
            top().printJson(hold);
            return 0;
        }
        String end = until == null ? "until released" : "until " + Times.until(until, now);
        top().out()
                .println(
                        "cluster "
                                + cluster
                                + " is on hold "
                                + end
                                + "; to end the hold, run: pgbaton release");
        before.filter(b -> b.isActiveAt(now))
                .map(b -> "replaced the hold by " + b.author() + ": " + b.reason())
                .ifPresent(top().out()::println);
        return 0;
    }
}
