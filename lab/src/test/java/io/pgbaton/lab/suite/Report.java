package io.pgbaton.lab.suite;

import static java.util.stream.Collectors.joining;

import io.pgbaton.lab.suite.History.Status;
import io.pgbaton.lab.suite.Outcome.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The summary and the exit status of a suite. */
record Report(List<History> histories, ResultStore store) {

    static final int FAILED = 1;
    static final int INCOMPLETE = 3;

    private static final int REASON_LINES = 60;
    private static final int LINE_LENGTH = 400;

    /** Matches the stack frames of the JDK and of libraries, which only the log shows. */
    private static final Pattern FOREIGN_FRAME =
            Pattern.compile("\\s+at (?!io\\.pgbaton\\.)\\S+\\(.*\\)");

    int exitStatus() {
        if (!with(Status.FAILED).isEmpty()) {
            return FAILED;
        }
        return with(Status.NOT_RUN).isEmpty() ? 0 : INCOMPLETE;
    }

    void print(Consumer<String> out) {
        for (History history : histories) {
            history.allowedSkips()
                    .forEach(skip -> out.accept("skipped: " + skip.test() + ": " + skip.reason()));
        }
        for (History history : with(Status.FLAKY)) {
            out.accept(
                    "FLAKY: %s passed after it had failed on the same sources; log of the failure: %s"
                            .formatted(
                                    history.unit().name(),
                                    store.log(history.lastFailure().orElseThrow())));
        }
        for (History history : with(Status.FAILED)) {
            Path log = store.log(history.results().getLast());
            out.accept("FAILED: " + history.unit().name() + "; log: " + log);
            history.problems().forEach(problem -> print(problem, out));
        }
        List<History> notRun = with(Status.NOT_RUN);
        if (!notRun.isEmpty()) {
            out.accept(
                    notRun.stream()
                            .map(history -> history.unit().name())
                            .collect(joining(" ", "NOT RUN: ", "")));
            out.accept("The suite is incomplete. To continue, repeat the command with --resume.");
        }
        out.accept(
                "%d passed, %d failed, %d skipped"
                        .formatted(
                                histories.stream().mapToInt(h -> h.outcome().passed()).sum(),
                                histories.stream().mapToInt(h -> h.problems().size()).sum(),
                                histories.stream().mapToInt(h -> h.allowedSkips().size()).sum()));
    }

    private static void print(Problem problem, Consumer<String> out) {
        out.accept("  " + problem.test());
        problem.reason()
                .lines()
                .filter(FOREIGN_FRAME.asMatchPredicate().negate())
                .limit(REASON_LINES)
                .map(line -> line.substring(0, Math.min(line.length(), LINE_LENGTH)))
                .forEach(line -> out.accept("    " + line));
    }

    private List<History> with(Status status) {
        return histories.stream().filter(history -> history.status() == status).toList();
    }
}
