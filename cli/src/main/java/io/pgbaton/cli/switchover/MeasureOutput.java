package io.pgbaton.cli.switchover;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.measure.ClientFigures;
import io.pgbaton.measure.MeasuredSwitchover;
import io.pgbaton.measure.Measurement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints the progress and results of {@code switchover --measure}, as text or as JSON. */
final class MeasureOutput implements Measurement.Listener {

    private final Pgbaton root;
    private final String cluster;
    private final SwitchoverOutput switchover;

    MeasureOutput(Pgbaton root, String cluster) {
        this.root = root;
        this.cluster = cluster;
        this.switchover = new SwitchoverOutput(root, cluster);
    }

    @Override
    public void onWritersStarted(String table, String primary) {
        if (!root.json()) {
            root.out()
                    .println("cluster %s: writing to %s on %s".formatted(cluster, table, primary));
        }
    }

    @Override
    public void progress(SwitchoverRequest request, Optional<Journal> journal) {
        switchover.printProgress(request, journal);
        if (!root.json() && request.state() == SwitchoverRequest.State.DONE) {
            switchover.printResult(request);
        }
    }

    /** Prints the measurements and returns the exit status. */
    int printResult(MeasuredSwitchover measured) {
        if (root.json()) {
            root.printJson(measured);
        } else {
            lines(measured).forEach(root.out()::println);
        }
        root.out().flush();
        if (measured.passed()) {
            return 0;
        }
        root.err().println("pgbaton: " + String.join("; ", measured.problems()));
        return 1;
    }

    static List<String> lines(MeasuredSwitchover measured) {
        ClientFigures seen = measured.clients();
        if (seen == null) {
            return List.of();
        }
        Long maxGap = measured.limits().maxGapMillis();
        List<String> lines = new ArrayList<>();
        lines.add(
                "results for %s test clients connected through %s:"
                        .formatted(seen.writers(), measured.through()));
        lines.add(
                "  gap      %s ms (%s); before the switchover: median %s ms, maximum %s ms"
                        .formatted(
                                seen.gapMillis() == null
                                        ? "still open after " + seen.gapAtLeastMillis()
                                        : seen.gapMillis(),
                                maxGap == null ? "no limit" : "limit " + maxGap + " ms",
                                seen.usualGapMillis(),
                                seen.longestGapBeforeMillis()));
        lines.add(
                "  failed   %s (limit %s)".formatted(seen.failed(), measured.limits().maxFailed()));
        errors(seen, false, lines);
        if (seen.failed() > 0) {
            lines.add(
                    "  unknown  %s of the failed statements got no response to their commit; %s"
                            .formatted(
                                    seen.unknown(),
                                    seen.failedButCommitted() == null
                                            ? "their outcome could not be verified"
                                            : seen.failedButCommitted()
                                                    + " of the failed statements were committed"));
        }
        if (seen.failedLogins() > 0) {
            lines.add("  logins   %s failed".formatted(seen.failedLogins()));
            errors(seen, true, lines);
        }
        lines.add(
                "  lost     %s of %s acknowledged commits (%ssynchronous_commit = %s)"
                        .formatted(
                                seen.lost() == null ? "an unknown number" : seen.lost(),
                                seen.acknowledged(),
                                seen.onNewPrimary() == null
                                        ? ""
                                        : seen.onNewPrimary() + " by the new primary; ",
                                measured.synchronousCommit()));
        return lines;
    }

    private static void errors(ClientFigures seen, boolean login, List<String> lines) {
        seen.errors().stream()
                .filter(reported -> reported.login() == login)
                .forEach(reported ->
                        lines.add(
                                "           %s x %s"
                                        .formatted(reported.count(), reported.message())));
    }
}
