package io.pgbaton.cli.site;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.JournalSteps;
import io.pgbaton.cli.OneLine;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.TypedConfirmation;
import io.pgbaton.cli.WrongUsage;
import io.pgbaton.cluster.domain.SiteTake;
import io.pgbaton.cluster.domain.SwitchoverReport;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.orders.SiteOrders;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton site take}. */
@Command(
        name = "take",
        header = "Has this site serve: handed over by the other one, or by force after a disaster.",
        description = {
            "",
            "Without --force both sites check what stands against it, and the other one hands the writes over: no commit is lost, and clients of PgBouncer only wait. It needs restart.command.",
            "",
            "With --force the other site is not asked. What is lost is shown, and this site's name has to be typed. A site that served last, and waits for the other one's word, goes on by it.",
            "",
            "Exit status: 0 this site serves (with --dry-run: it could), 1 it does not."
        })
final class TakeCommand extends ClusterCommand {
    @Option(names = "--dry-run", description = "Only show what stands for and against it.")
    private boolean dryRun;

    @Option(
            names = "--force",
            description = "The other site is lost, and so is what it has not sent.")
    private boolean force;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            converter = OneLine.class,
            description = "With --force: why; goes on record with the author.")
    private @Nullable String reason;

    @Option(
            names = "--fenced",
            description =
                    "With --force: you have made sure that the other site's silent nodes are off, or cut from all clients.")
    private boolean fenced;

    @Option(
            names = "--confirm",
            paramLabel = "SITE",
            description =
                    "With --force: this site's name, where nobody sits at a terminal to type it.")
    private @Nullable String confirm;

    @Mixin private final Author author = new Author();

    private final JournalSteps steps;
    private boolean reported;

    TakeCommand(Pgbaton top) {
        super(top);
        this.steps = new JournalSteps(top);
    }

    @Override
    protected void check() {
        if (force && reason == null) {
            throw new WrongUsage("--force needs --reason TEXT");
        }
        if (!force && (reason != null || fenced || confirm != null)) {
            throw new WrongUsage("--reason, --fenced and --confirm go with --force only");
        }
    }

    @Override
    protected int run(Store store, String cluster) {
        SiteOrders orders = new SiteOrders(store, cluster, this::now);
        String here = orders.sites().here();
        SiteTake.Force forced = reason == null ? null : new SiteTake.Force(reason, fenced);
        SiteTake first = take(orders, dryRun || force, forced);
        if (!force || dryRun || !could(first)) {
            return end(first, here);
        }
        TypedConfirmation.require(top(), confirm, "site", here);
        return end(take(orders, false, forced), here);
    }

    private SiteTake take(SiteOrders orders, boolean onlyLook, SiteTake.@Nullable Force forced) {
        SiteTake ended =
                orders.take(
                        author.name(),
                        onlyLook,
                        forced,
                        (order, journal) -> {
                            report(order);
                            journal.filter(begun -> !begun.began().isBefore(order.asked()))
                                    .ifPresent(steps::tell);
                        },
                        top().external()::sleep);
        report(ended);
        return ended;
    }

    /** Prints the pre-flight checks the first time, and again if the request is refused. */
    private void report(SiteTake order) {
        if (!top().json() && (!reported || order.state() == SiteTake.State.REFUSED)) {
            steps.checks(order.checks());
            reported = true;
        }
    }

    private static boolean could(SiteTake order) {
        return order.state() == SiteTake.State.CHECKED && order.unopposed();
    }

    private int end(SiteTake order, String here) {
        boolean good = order.state() == SiteTake.State.DONE || could(order);
        if (top().json()) {
            top().printJson(order);
        } else if (good) {
            top().out()
                    .println(
                            order.state() == SiteTake.State.DONE
                                    ? done(order)
                                    : "nothing that is known stands against site "
                                            + here
                                            + " taking the writes");
        } else {
            String what =
                    order.state() == SiteTake.State.GIVEN_UP
                            ? "has not taken the writes"
                            : "cannot take the writes, and nothing was touched";
            top().err()
                    .println(
                            "pgbaton: site %s %s: %s"
                                    .formatted(
                                            here,
                                            what,
                                            Objects.requireNonNullElseGet(
                                                    order.answer(), () -> objections(order))));
        }
        return good ? 0 : 1;
    }

    private static String done(SiteTake order) {
        return order.answer()
                + order.checks().stream()
                        .filter(check -> check.name().equals(SiteTake.LOST))
                        .map(check -> "\nlost: " + check.detail())
                        .collect(Collectors.joining());
    }

    private static String objections(SiteTake order) {
        return order.checks().stream()
                .filter(check -> !check.passed())
                .map(SwitchoverReport.Check::detail)
                .collect(Collectors.joining("; "));
    }
}
