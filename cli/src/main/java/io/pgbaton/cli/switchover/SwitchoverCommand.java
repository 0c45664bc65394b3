package io.pgbaton.cli.switchover;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.NewPrimary;
import io.pgbaton.cli.OperationCommand;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Times;
import io.pgbaton.cli.UsageException;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.measure.ClientEndpoint;
import io.pgbaton.measure.Limits;
import io.pgbaton.measure.MeasuredSwitchover;
import io.pgbaton.measure.Measurement;
import io.pgbaton.operations.audit.OperationType;
import io.pgbaton.operations.requests.ClusterOperations;
import io.pgbaton.operations.requests.OperationRequest;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton switchover}. */
@Command(
        name = "switchover",
        header =
                "Move the primary role of a healthy cluster to another node; clients wait but do not fail.",
        description = {
            "",
            "The failover-coordinator runs pre-flight checks, pauses the pools, fences the primary, waits"
                    + " for the candidate to catch up, and promotes it. If a step times out before the candidate is"
                    + " chosen, the switchover is rolled back and the reason is reported.",
            "",
            "Exit status: 0 the candidate is the new primary (with --dry-run: the switchover is possible), 1 otherwise. With"
                    + " --measure, 0 also means that the measurement is complete, no limit was exceeded, and no write was lost."
        },
        footer = {
            "# Check whether a switchover is possible now",
            "pgbaton switchover --dry-run",
            "# Make pg2 the primary",
            "pgbaton switchover --to pg2"
        })
public final class SwitchoverCommand extends OperationCommand {

    @Mixin private final NewPrimary target = new NewPrimary();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "Schedule the switchover for this time, for example 2026-11-22T02:00:00Z, and return without"
                            + " waiting for it. The pre-flight checks run now and again at that time.")
    private @Nullable Instant at;

    @Option(names = "--dry-run", description = "Run the pre-flight checks and change nothing.")
    private boolean dryRun;

    @Option(names = "--cancel", description = "Cancel a requested switchover that has not started.")
    private boolean cancel;

    @Mixin private final DrainOptions draining = new DrainOptions();

    @Mixin private final ForceOption force = new ForceOption();

    @Mixin private final MeasureOptions measure = new MeasureOptions();

    @Mixin private final OptionalReason reason = new OptionalReason();

    @Mixin private final Author author = new Author();

    /** With --measure, {@link #check} sets this field and {@link #limits}. */
    private @Nullable ClientEndpoint endpoint;

    private @Nullable Limits limits;

    public SwitchoverCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected void check() {
        if (cancel && (dryRun || at != null || target.node() != null)) {
            throw new UsageException("--cancel cannot be combined with --to, --at or --dry-run");
        }
        if ((draining.drain() != null || force.isSet()) && cancel) {
            throw new UsageException(
                    "--cancel cannot be combined with --drain-timeout, --terminate or --force");
        }
        if (at != null && at.isBefore(now())) {
            throw new UsageException(
                    "--at %s is in the past; omit --at to start immediately"
                            .formatted(Times.seconds(at)));
        }
        if (measure.isEnabled()) {
            if (cancel || dryRun || at != null) {
                throw new UsageException(
                        "--measure switches over immediately and cannot be combined with --at, --dry-run or --cancel");
            }
            limits = measure.limits();
            endpoint = measure.clientEndpoint(top().external().environment());
        }
    }

    @Override
    protected int run(Store store, String cluster) {
        if (measure.isEnabled()) {
            return top().external().withDialer(dialer -> measure(store, cluster, dialer));
        }
        return super.run(store, cluster);
    }

    @Override
    protected int run(ClusterOperations operations) {
        if (measure.isEnabled()) {
            throw new UsageException(
                    "--measure needs direct access to etcd; specify --etcd instead of a gateway");
        }
        if (cancel) {
            return cancel(operations);
        }
        SwitchoverOutput output = new SwitchoverOutput(top(), operations.cluster());
        if (dryRun || at != null) {
            SwitchoverRequest checked = switchOver(operations, output, true);
            boolean could = output.isFeasible(checked);
            if (dryRun || !could) {
                return output.printResult(checked);
            }
            output.printReport(checked);
            return schedule(operations);
        }
        return output.printResult(switchOver(operations, output, false));
    }

    private int measure(Store store, String cluster, NodeDialer dialer) {
        Measurement measurement =
                new Measurement(
                        new Measurement.Cluster(cluster, store, top()::observations, this::now),
                        Objects.requireNonNull(endpoint),
                        dialer,
                        Objects.requireNonNull(limits));
        MeasureOutput output = new MeasureOutput(top(), cluster);
        return GracefulShutdown.runWithCleanup(
                () -> {
                    MeasuredSwitchover measured =
                            measurement.run(author.name(), request(false, null), output);
                    return output.printResult(measured);
                },
                measurement::interrupt);
    }

    private OperationRequest.Switchover request(boolean checkOnly, @Nullable Instant start) {
        return OperationRequest.Switchover.of(
                        reason.text(), checkOnly, target.node(), start, draining.drain())
                .forcedIf(force.isSet());
    }

    private SwitchoverRequest switchOver(
            ClusterOperations operations, SwitchoverOutput output, boolean checkOnly) {
        return waiting(operations)
                .run(
                        request(checkOnly, null),
                        author.name(),
                        running ->
                                output.printProgress(
                                        running.request(SwitchoverRequest.class),
                                        running.journal()))
                .request(SwitchoverRequest.class);
    }

    private int schedule(ClusterOperations operations) {
        String cluster = operations.cluster();
        SwitchoverRequest asked =
                operations
                        .submit(request(false, at), author.name())
                        .request(SwitchoverRequest.class);
        if (top().json()) {
            top().printJson(asked);
        } else {
            Instant now = now();
            String begins = Times.until(at == null ? now : at, now);
            top().out()
                    .println(
                            "cluster %s: switchover scheduled for %s; to cancel: %s"
                                    .formatted(cluster, begins, "pgbaton switchover --cancel"));
        }
        return 0;
    }

    private int cancel(ClusterOperations operations) {
        String cluster = operations.cluster();
        SwitchoverRequest cancelled =
                operations
                        .submit(
                                new OperationRequest.Cancel(
                                        reason.text(), OperationType.SWITCHOVER.label(), false),
                                author.name())
                        .request(SwitchoverRequest.class);
        if (top().json()) {
            top().printJson(cancelled);
        } else {
            top().out().println("cluster " + cluster + ": the switchover was canceled");
        }
        return 0;
    }
}
