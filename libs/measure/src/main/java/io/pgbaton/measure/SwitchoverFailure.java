package io.pgbaton.measure;

import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes why a measured switchover did not complete. */
final class SwitchoverFailure {

    private SwitchoverFailure() {}

    /** Returns the error message; empty if the switchover completed. */
    static Optional<String> describe(SwitchoverRequest end) {
        return Optional.ofNullable(
                        switch (end.state()) {
                            case DONE -> null;
                            case REFUSED -> "was refused";
                            case ROLLED_BACK ->
                                    "was rolled back, and the old primary accepts writes";
                            case OVERTAKEN -> "was overtaken by a failover";
                            case CANCELLED -> "was canceled";
                            case ASKED, RUNNING, CHECKED -> "is " + end.state();
                        })
                .map(what -> "the switchover " + what + ": " + end.reason() + objections(end));
    }

    /**
     * Formats the failed pre-flight checks for the error message, because a CI pipeline may show
     * only the last line of output.
     */
    private static String objections(SwitchoverRequest end) {
        SwitchoverReport report = end.report();
        return report == null || report.failedChecks().isEmpty()
                ? ""
                : report.failedChecks().stream()
                        .map(check -> check.name() + ": " + check.detail())
                        .collect(Collectors.joining(", ", " (", ")"));
    }
}
