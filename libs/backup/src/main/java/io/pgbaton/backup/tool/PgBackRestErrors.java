package io.pgbaton.backup.tool;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.host.Program;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts pgBackRest's error output into a message that says what to do. */
final class PgBackRestErrors {

    /**
     * Matches the warning that explains why pgBackRest found no primary. The error itself omits the
     * reason.
     */
    private static final Pattern UNREACHED = Pattern.compile("WARN: unable to check pg1: (.*)");

    /** Matches an error together with its indented continuation lines. */
    private static final Pattern ERROR =
            Pattern.compile("ERROR: \\[(\\d+)]: (.*(?:\\R[ \\t]+\\S.*)*)");

    private PgBackRestErrors() {}

    /**
     * Creates the exception for a failed command from its first error, including hints. Later
     * errors are only consequences.
     *
     * @param what the operation that failed
     * @param repository the repository's name, or an empty string if there is only one
     */
    static BackupException of(String what, String repository, Program.Result ended) {
        return new BackupException(
                what
                        + (repository.isEmpty() ? "" : " in " + repository)
                        + " failed: "
                        + failureReason(ended, Instant.now()));
    }

    /** Returns a one-line explanation of an error message in pgBackRest's output. */
    static String explainError(String error) {
        return StorageDiagnosis.recognize(error, Instant.now())
                .map(problem -> problem.advice() + " (pgBackRest: " + problem.cause() + ")")
                .orElseGet(() -> oneLine(error));
    }

    /**
     * Returns a one-line explanation of why pgBackRest failed.
     *
     * @param now the time at which pgBackRest exited
     */
    static String failureReason(Program.Result ended, Instant now) {
        Matcher error = ERROR.matcher(ended.output());
        if (!error.find()) {
            return "pgBackRest exited with status " + ended.status();
        }
        String number = "pgBackRest error " + error.group(1);
        String output = error.group(2);
        Matcher unreached = UNREACHED.matcher(ended.output());
        if (unreached.find()) {
            return "%s; %s (%s)".formatted(unreached.group(1), oneLine(output), number);
        }
        return StorageDiagnosis.recognize(output, now)
                .map(problem -> "%s (%s: %s)".formatted(problem.advice(), number, problem.cause()))
                .orElseGet(() -> "%s (%s)".formatted(oneLine(output), number));
    }

    private static String oneLine(String output) {
        return output.replaceAll("\\s*\\R\\s*", " ");
    }
}
