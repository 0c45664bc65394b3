package io.pgbaton.cli.failover;

import io.pgbaton.cli.JournalSteps;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Table;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.request.FailoverReport;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import io.pgbaton.cluster.store.Refusal;
import java.util.Optional;

/** Prints the pre-flight report, progress and result of a forced failover, as text or as JSON. */
final class FailoverOutput {

    private final Pgbaton root;
    private final String cluster;
    private final JournalSteps steps;
    private String waitsFor = "";

    FailoverOutput(Pgbaton root, String cluster) {
        this.root = root;
        this.cluster = cluster;
        this.steps = new JournalSteps(root);
    }

    /**
     * Returns whether the pre-flight checks found no blocker that {@code --force} cannot override.
     */
    boolean isFeasible(ForcedFailoverRequest looked) {
        FailoverReport report = looked.report();
        return looked.state() == ForcedFailoverRequest.State.CHECKED
                && report != null
                && report.failedChecks().isEmpty();
    }

    /** Prints the planned failover, the state of each node and the possible data loss. */
    void printReport(ForcedFailoverRequest looked) {
        FailoverReport report = looked.report();
        if (report == null || root.json()) {
            return;
        }
        root.out()
                .println(
                        "cluster %s: forced failover %s -> %s"
                                .formatted(
                                        cluster,
                                        report.from(),
                                        report.to() == null ? "?" : report.to()));
        steps.printChecks(report.checks());
        Table table = new Table("NODE", "ROLE", "LAST SEEN", ">END OF WAL");
        report.nodes()
                .forEach(line ->
                        table.row(
                                line.node(),
                                line.role(),
                                line.seen(),
                                line.end() == null ? "-" : line.end().toString()));
        root.out().println("\n" + table + "\n");
        root.out().println(losses(report));
        root.out().flush();
    }

    private static String losses(FailoverReport report) {
        Long most = report.mostBytes();
        if (most != null && most == 0) {
            return "possible data loss: no acknowledged commits";
        }
        Long seen = report.seenBytes();
        return "possible data loss: %s; maximum: %s"
                .formatted(
                        seen == null
                                ? "unknown, because no other node's WAL position was ever observed"
                                : seen + " more bytes of WAL were observed on other nodes",
                        most == null
                                ? "unknown, because later writes could not be observed"
                                : most + " bytes");
    }

    /** Prints the journal steps and the reason for waiting that are new since the previous call. */
    void printProgress(
            ForcedFailoverRequest running, Optional<Journal> journal, Optional<Refusal> refusal) {
        journal.filter(open -> open.epoch().equals(running.epoch()))
                .ifPresent(steps::printNewSteps);
        refusal.filter(r -> r.epoch().equals(running.epoch()))
                .map(r -> r.veto() + ": " + r.reason())
                .filter(why -> !why.equals(waitsFor) && !root.json())
                .ifPresent(why -> {
                    waitsFor = why;
                    root.out().println("  waiting: " + why);
                    root.out().flush();
                });
    }

    /** Prints the result and returns the exit status. */
    int printResult(ForcedFailoverRequest request) {
        boolean succeeded =
                request.state() == ForcedFailoverRequest.State.DONE || isFeasible(request);
        if (root.json()) {
            root.printJson(request);
            return succeeded ? 0 : 1;
        }
        FailoverReport report = request.report();
        switch (request.state()) {
            case DONE -> root.out().println("cluster " + cluster + ": done: " + request.answer());
            case CHECKED ->
                    (succeeded ? root.out() : root.err())
                            .println(
                                    succeeded
                                            ? "cluster "
                                                    + cluster
                                                    + ": a forced failover is possible"
                                            : "pgbaton: a failover of "
                                                    + cluster
                                                    + " would be refused");
            case REFUSED -> {
                if (report != null) {
                    steps.printChecks(report.failedChecks());
                }
                printFailure("was refused, and nothing was changed", request);
            }
            case READOPTED ->
                    printFailure("was aborted, and the old primary accepts writes again", request);
            case WITHDRAWN ->
                    printFailure(
                            "was not executed, and the recovery in progress continues without it",
                            request);
            case CANCELLED -> printFailure("was canceled", request);
            case ASKED, RUNNING ->
                    throw new IllegalStateException("request has not ended: " + request);
        }
        root.out().flush();
        return succeeded ? 0 : 1;
    }

    private void printFailure(String what, ForcedFailoverRequest request) {
        root.err()
                .println(
                        "pgbaton: the failover of "
                                + cluster
                                + " "
                                + what
                                + ": "
                                + request.answer());
    }
}
