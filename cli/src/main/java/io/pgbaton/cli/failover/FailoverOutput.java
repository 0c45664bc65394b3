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

    private final Pgbaton top;
    private final String cluster;
    private final JournalSteps steps;
    private String waitsFor = "";

    FailoverOutput(Pgbaton top, String cluster) {
        this.top = top;
        this.cluster = cluster;
        this.steps = new JournalSteps(top);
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
        if (report == null || top.json()) {
            return;
        }
        top.out()
                .println(
                        "cluster %s: forced failover %s -> %s"
                                .formatted(
                                        cluster,
                                        report.from(),
                                        report.to() == null ? "?" : report.to()));
        steps.printChecks(report.checks());
        Table table = new Table("NODE", "ROLE", "LAST SEEN", ">END OF WAL");
        report.nodes()
                .forEach(
                        line ->
                                table.row(
                                        line.node(),
                                        line.role(),
                                        line.seen(),
                                        line.end() == null ? "-" : line.end().toString()));
        top.out().println("\n" + table + "\n");
        top.out().println(losses(report));
        top.out().flush();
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
                .filter(why -> !why.equals(waitsFor) && !top.json())
                .ifPresent(
                        why -> {
                            waitsFor = why;
                            top.out().println("  waiting: " + why);
                            top.out().flush();
                        });
    }

    /** Prints the result and returns the exit status. */
    int printResult(ForcedFailoverRequest order) {
        boolean good = order.state() == ForcedFailoverRequest.State.DONE || isFeasible(order);
        if (top.json()) {
            top.printJson(order);
            return good ? 0 : 1;
        }
        FailoverReport report = order.report();
        switch (order.state()) {
            case DONE -> top.out().println("cluster " + cluster + ": done: " + order.answer());
            case CHECKED ->
                    (good ? top.out() : top.err())
                            .println(
                                    good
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
                tell("was refused, and nothing was changed", order);
            }
            case READOPTED -> tell("was aborted, and the old primary accepts writes again", order);
            case WITHDRAWN ->
                    tell(
                            "was not executed, and the recovery in progress continues without it",
                            order);
            case CANCELLED -> tell("was canceled", order);
            case ASKED, RUNNING ->
                    throw new IllegalStateException("request has not ended: " + order);
        }
        top.out().flush();
        return good ? 0 : 1;
    }

    private void tell(String what, ForcedFailoverRequest order) {
        top.err()
                .println(
                        "pgbaton: the failover of " + cluster + " " + what + ": " + order.answer());
    }
}
