package io.pgbaton.cli.site;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.JournalSteps;
import io.pgbaton.cli.OneLine;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.TypedConfirmation;
import io.pgbaton.cli.UsageException;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.site.SiteActivationRequest;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.requests.SiteRequests;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton site take}. */
@Command(
        name = "take",
        header =
                "Make this site the active one: a planned switchover, or with --force a disaster failover.",
        description = {
            "",
            "Without --force, both sites run pre-flight checks, and the other site hands over the primary role. No"
                    + " commit is lost, and PgBouncer clients only wait. This requires restart.command.",
            "",
            "With --force, the other site does not take part. The command shows the data loss and"
                    + " asks you to type this site's name. --force also reactivates a site that was active"
                    + " last and is waiting for a response from the other site.",
            "",
            "Exit status: 0 this site is active (with --dry-run: it can become active), 1 otherwise."
        },
        footer = {
            "# Switch over to this site without data loss",
            "pgbaton site take",
            "# Fail over to this site after the other one was lost and powered off",
            "pgbaton site take --force --fenced --reason \"fire at site a\""
        })
final class TakeCommand extends ClusterCommand {
    @Option(names = "--dry-run", description = "Run the pre-flight checks and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--force",
            description =
                    "Fail over without the other site. Commits that have not been replicated to this site are lost.")
    private boolean force;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            converter = OneLine.class,
            description = "Record this reason in the audit log. Required with --force.")
    private @Nullable String reason;

    @Option(
            names = "--fenced",
            description =
                    "With --force: confirm that the other site's unresponsive nodes are powered off, or isolated from all clients.")
    private boolean fenced;

    @Option(
            names = "--confirm",
            paramLabel = "SITE",
            description =
                    "With --force: confirm with this site's name instead of typing it at a prompt.")
    private @Nullable String confirm;

    @Mixin private final Author author = new Author();

    private final JournalSteps steps;
    private final Set<String> reported = new HashSet<>();

    TakeCommand(Pgbaton root) {
        super(root);
        this.steps = new JournalSteps(root);
    }

    @Override
    protected void check() {
        if (force && reason == null) {
            throw new UsageException("--force needs --reason TEXT");
        }
        if (!force && (fenced || confirm != null)) {
            throw new UsageException("--fenced and --confirm require --force");
        }
    }

    @Override
    protected int run(Store store, String cluster) {
        SiteRequests requests = new SiteRequests(store, cluster, this::now);
        String here = requests.sites().here();
        SiteActivationRequest.Force forced =
                !force || reason == null ? null : new SiteActivationRequest.Force(reason, fenced);
        SiteActivationRequest first = take(requests, dryRun || force, forced);
        if (!force || dryRun || !wouldSucceed(first)) {
            return end(first, here);
        }
        TypedConfirmation.require(top(), confirm, "site", here);
        return end(take(requests, false, forced), here);
    }

    private SiteActivationRequest take(
            SiteRequests requests, boolean dryRun, SiteActivationRequest.@Nullable Force forced) {
        SiteActivationRequest ended =
                requests.requestActivation(
                        author.requester(reason),
                        dryRun,
                        forced,
                        (request, journal) -> {
                            printReport(request);
                            journal.filter(begun -> !begun.began().isBefore(request.asked()))
                                    .ifPresent(steps::printNewSteps);
                        },
                        top().external()::sleep);
        printReport(ended);
        return ended;
    }

    /** Prints each pre-flight check once, and all of them again if the request is refused. */
    private void printReport(SiteActivationRequest request) {
        if (!top().json()) {
            boolean refused = request.state() == SiteActivationRequest.State.REFUSED;
            List<SwitchoverReport.Check> due =
                    request.checks().stream()
                            .filter(check -> refused || !reported.contains(check.name()))
                            .toList();
            steps.printChecks(due);
            due.forEach(check -> reported.add(check.name()));
        }
    }

    private static boolean wouldSucceed(SiteActivationRequest request) {
        return request.state() == SiteActivationRequest.State.CHECKED && request.allChecksPassed();
    }

    private int end(SiteActivationRequest request, String here) {
        boolean succeeded =
                request.state() == SiteActivationRequest.State.DONE || wouldSucceed(request);
        if (top().json()) {
            top().printJson(request);
        } else if (succeeded) {
            top().out()
                    .println(
                            request.state() == SiteActivationRequest.State.DONE
                                    ? done(request)
                                    : "no known blockers prevent site "
                                            + here
                                            + " from becoming active");
        } else {
            String what =
                    request.state() == SiteActivationRequest.State.GIVEN_UP
                            ? "did not become active"
                            : "cannot become active, and nothing was changed";
            top().err()
                    .println(
                            "pgbaton: site %s %s: %s"
                                    .formatted(
                                            here,
                                            what,
                                            Objects.requireNonNullElseGet(
                                                    request.answer(), () -> objections(request))));
        }
        return succeeded ? 0 : 1;
    }

    private static String done(SiteActivationRequest request) {
        return request.answer()
                + request.checks().stream()
                        .filter(check -> check.name().equals(SiteActivationRequest.LOST))
                        .map(check -> "\ndata loss: " + check.detail())
                        .collect(Collectors.joining());
    }

    private static String objections(SiteActivationRequest request) {
        return request.checks().stream()
                .filter(check -> !check.passed())
                .map(SwitchoverReport.Check::detail)
                .collect(Collectors.joining("; "));
    }
}
