package io.pgbaton.cli;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints the pre-flight checks of an operation, and then each step of its journal once. */
public final class JournalSteps {

    /** Explains the steps that record no detail. The steps' names are also stored and published. */
    private static final Map<String, String> DESCRIPTIONS =
            Map.of(
                    "calm", "running transactions have ended",
                    "own", "new epoch recorded in etcd",
                    "prepare", "settings written, but not yet loaded",
                    "revoking-journaled", "progress recorded in etcd",
                    "pause", "pools have paused their clients",
                    "choose", "candidate chosen",
                    "arm", "replication slots and synchronous_standby_names set",
                    "sealing-journaled", "progress recorded in etcd",
                    "mark", "test commit written on the new primary");

    private final Pgbaton root;
    private int printed;

    public JournalSteps(Pgbaton root) {
        this.root = root;
    }

    /** Prints the results of the pre-flight checks. */
    public void printChecks(List<SwitchoverReport.Check> checks) {
        for (SwitchoverReport.Check check : checks) {
            root.out()
                    .println(
                            "  %-3s %-10s %s"
                                    .formatted(
                                            check.passed() ? "ok" : "NO",
                                            check.name(),
                                            check.detail()));
        }
        root.out().flush();
    }

    /**
     * Prints the steps that were added since the previous call. Prints nothing with {@code --json}.
     */
    public void printNewSteps(Journal journal) {
        if (root.json() || journal.steps().size() <= printed) {
            return;
        }
        for (Journal.Step step : journal.steps().subList(printed, journal.steps().size())) {
            root.out()
                    .println(
                            String.format(
                                    Locale.ROOT,
                                    "  %8.1f ms  %s",
                                    step.tookMillis(),
                                    describe(step)));
        }
        printed = journal.steps().size();
        root.out().flush();
    }

    private static String describe(Journal.Step step) {
        String detail = step.detail() != null ? step.detail() : DESCRIPTIONS.get(step.name());
        return detail == null ? step.name() : step.name() + ": " + detail;
    }
}
