package io.pgbaton.cli.switchover;

import io.pgbaton.cli.JournalSteps;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import java.util.Optional;

/** Prints the pre-flight report, progress and result of a switchover, as text or as JSON. */
final class SwitchoverOutput {

    private final Pgbaton root;
    private final String cluster;
    private final JournalSteps steps;
    private boolean reported;

    SwitchoverOutput(Pgbaton root, String cluster) {
        this.root = root;
        this.cluster = cluster;
        this.steps = new JournalSteps(root);
    }

    /** Returns whether a dry run found no blockers. */
    boolean isFeasible(SwitchoverRequest checked) {
        SwitchoverReport report = checked.report();
        return checked.state() == SwitchoverRequest.State.CHECKED
                && report != null
                && report.failedChecks().isEmpty();
    }

    /** Prints the report and the journal steps that are new since the previous call. */
    void printProgress(SwitchoverRequest request, Optional<Journal> journal) {
        printReport(request);
        journal.filter(j -> j.epoch().equals(request.epoch())).ifPresent(steps::printNewSteps);
    }

    /** Prints the pre-flight report, unless it was already printed. */
    void printReport(SwitchoverRequest request) {
        SwitchoverReport report = request.report();
        if (reported || report == null || root.json()) {
            return;
        }
        reported = true;
        root.out()
                .println(
                        "cluster %s: %s -> %s"
                                .formatted(
                                        cluster,
                                        report.from(),
                                        report.to() == null ? "?" : report.to()));
        steps.printChecks(report.checks());
    }

    /** Prints the result and returns the exit status. */
    int printResult(SwitchoverRequest request) {
        boolean succeeded = request.state() == SwitchoverRequest.State.DONE || isFeasible(request);
        if (root.json()) {
            root.printJson(request);
            return succeeded ? 0 : 1;
        }
        printReport(request);
        root.out().flush();
        SwitchoverReport report = request.report();
        String to = report == null ? null : report.to();
        switch (request.state()) {
            case DONE ->
                    root.out()
                            .println(
                                    "cluster %s: %s is primary in epoch %s"
                                            .formatted(cluster, to, request.epoch()));
            case CHECKED ->
                    (succeeded ? root.out() : root.err())
                            .println(
                                    succeeded
                                            ? "cluster %s: no%s blockers for a switchover"
                                                    .formatted(
                                                            cluster,
                                                            report != null && report.hasUnknown()
                                                                    ? " known"
                                                                    : "")
                                            : "pgbaton: a switchover of "
                                                    + cluster
                                                    + " would be refused");
            case REFUSED -> printFailure("was refused, and nothing was changed", request);
            case ROLLED_BACK ->
                    printFailure("was rolled back, and the old primary accepts writes", request);
            case OVERTAKEN -> printFailure("was superseded by a failover", request);
            case CANCELLED -> printFailure("was canceled", request);
            case ASKED, RUNNING ->
                    throw new IllegalStateException("request has not ended: " + request);
        }
        return succeeded ? 0 : 1;
    }

    private void printFailure(String what, SwitchoverRequest request) {
        root.err()
                .println(
                        "pgbaton: the switchover of "
                                + cluster
                                + " "
                                + what
                                + ": "
                                + request.reason());
    }
}
