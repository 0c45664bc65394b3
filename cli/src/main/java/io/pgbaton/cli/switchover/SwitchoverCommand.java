package io.pgbaton.cli.switchover;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.NewPrimary;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Times;
import io.pgbaton.cli.WrongUsage;
import io.pgbaton.cluster.domain.SwitchoverRequest;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.operations.measure.Door;
import io.pgbaton.operations.measure.Limits;
import io.pgbaton.operations.measure.MeasuredSwitchover;
import io.pgbaton.operations.measure.Measurement;
import io.pgbaton.operations.orders.SwitchoverOrders;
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
                "Moves the write role to another node while all is well; clients wait, none fails.",
        description = {
            "",
            "The decider looks at what stands against it (the pre-flight report), pauses the pools, fences"
                    + " the primary, lets the candidate catch up and promotes it. What takes too long"
                    + " before the candidate is chosen is rolled back, and the reason told.",
            "",
            "Exit status: 0 the node is primary (with --dry-run: it could be), 1 it is not. With"
                    + " --measure 0 also means that all was measured, all limits were kept, and no"
                    + " write is lost."
        })
public final class SwitchoverCommand extends ClusterCommand {

    @Mixin private final NewPrimary target = new NewPrimary();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "Begin then, for example 2026-11-22T02:00:00Z; what stands against it is looked at"
                            + " now and again then. This command does not wait for it.")
    private @Nullable Instant at;

    @Option(names = "--dry-run", description = "Only show what stands for and against it.")
    private boolean dryRun;

    @Option(names = "--cancel", description = "Take back what was asked for and has not begun.")
    private boolean cancel;

    @Mixin private final DrainOptions draining = new DrainOptions();

    @Mixin private final MeasureOptions measure = new MeasureOptions();

    @Mixin private final Author author = new Author();

    /** With --measure, {@link #check} sets this field and {@link #limits}. */
    private @Nullable Door door;

    private @Nullable Limits limits;

    public SwitchoverCommand(Pgbaton top) {
        super(top);
    }

    @Override
    protected void check() {
        if (cancel && (dryRun || at != null || target.node() != null)) {
            throw new WrongUsage(
                    "--cancel takes back what was asked for; leave --to, --at and --dry-run out");
        }
        if (draining.drain() != null && cancel) {
            throw new WrongUsage("--cancel cannot be combined with --drain-timeout or --terminate");
        }
        if (at != null && at.isBefore(now())) {
            throw new WrongUsage(
                    "--at %s is over; without --at it begins at once".formatted(Times.seconds(at)));
        }
        if (measure.wanted()) {
            if (cancel || dryRun || at != null) {
                throw new WrongUsage(
                        "--measure moves the role now; leave --at, --dry-run and --cancel out");
            }
            limits = measure.limits();
            door = measure.door(top().external().environment());
        }
    }

    @Override
    protected int run(Store store, String cluster) {
        if (measure.wanted()) {
            return top().external().withDialer(dialer -> measure(store, cluster, dialer));
        }
        SwitchoverOrders switchovers = new SwitchoverOrders(store, cluster, this::now);
        if (cancel) {
            return cancel(switchovers, cluster);
        }
        SwitchoverOutput output = new SwitchoverOutput(top(), cluster);
        if (dryRun || at != null) {
            SwitchoverRequest checked = run(switchovers, output, true);
            boolean could = output.could(checked);
            if (dryRun || !could) {
                return output.end(checked);
            }
            output.report(checked);
            return schedule(switchovers, cluster);
        }
        return output.end(run(switchovers, output, false));
    }

    private int measure(Store store, String cluster, NodeDialer dialer) {
        Measurement measurement =
                new Measurement(
                        new Measurement.Cluster(cluster, store, top()::observations, this::now),
                        Objects.requireNonNull(door),
                        dialer,
                        Objects.requireNonNull(limits));
        MeasureOutput output = new MeasureOutput(top(), cluster);
        return OrderlyEnd.around(
                () -> {
                    MeasuredSwitchover measured =
                            measurement.run(author.name(), target.node(), draining.drain(), output);
                    warnIfOptionsWereIgnored(measured.switchover());
                    return output.end(measured);
                },
                measurement::interrupt);
    }

    private SwitchoverRequest run(
            SwitchoverOrders switchovers, SwitchoverOutput output, boolean only) {
        SwitchoverRequest ended =
                switchovers.await(
                        switchovers.ask(author.name(), target.node(), null, only, draining.drain()),
                        output::progress,
                        top().external()::sleep);
        warnIfOptionsWereIgnored(ended);
        return ended;
    }

    /**
     * Warns if the coordinator ignored the drain options. An older coordinator omits the fields
     * that it does not know from its response.
     */
    private void warnIfOptionsWereIgnored(@Nullable SwitchoverRequest answer) {
        if (answer != null && answer.drain() == null && draining.drain() != null) {
            top().err()
                    .println(
                            "pgbaton: the failover-coordinator is older than this command, and ignores"
                                    + " --drain-timeout and --terminate; upgrade the coordinators to use them");
        }
    }

    private int schedule(SwitchoverOrders switchovers, String cluster) {
        SwitchoverRequest asked =
                switchovers.ask(author.name(), target.node(), at, false, draining.drain());
        if (top().json()) {
            top().printJson(asked);
        } else {
            Instant now = now();
            String begins = Times.until(at == null ? now : at, now);
            top().out()
                    .println(
                            "cluster %s: switchover asked for, to begin %s; take it back: %s"
                                    .formatted(cluster, begins, "pgbaton switchover --cancel"));
        }
        return 0;
    }

    private int cancel(SwitchoverOrders switchovers, String cluster) {
        SwitchoverRequest cancelled = switchovers.cancel(author.name());
        if (top().json()) {
            top().printJson(cancelled);
        } else {
            top().out().println("cluster " + cluster + ": the switchover is taken back");
        }
        return 0;
    }
}
