package io.pgbaton.coordinator.domain.verdict;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An error of new logins that may be caused by the server's own files.
 *
 * @param message the server's message, without its severity and SQLSTATE
 * @param lasted how long the logins have been rejected
 */
public record StorageError(String message, Duration lasted) {

    /**
     * Matches a monitor's report of a system error or internal error (SQLSTATE classes 58 and XX),
     * a file without permission or on a read-only file system (42501), and a missing or invalid
     * database directory (3D000, 22023). See PostgreSQL, elog.c, errcode_for_file_access, and
     * postinit.c. The last three codes have other causes too, but those apply to every node.
     */
    private static final Pattern REPORTED =
            Pattern.compile("(?s).*?\\): [^:]+: +(.+) \\((?:58...|XX...|42501|3D000|22023)\\)");

    /**
     * Returns the error that a monitor has reported for a login, or empty if it is of another kind.
     */
    static Optional<StorageError> of(@Nullable String detail, Duration lasted) {
        Matcher reported = REPORTED.matcher(String.valueOf(detail));
        return reported.matches()
                ? Optional.of(new StorageError(reported.group(1), lasted))
                : Optional.empty();
    }

    /**
     * Returns whether libpq's error for another login has the same message, apart from file and
     * block numbers. The text is compared because libpq reports no SQLSTATE for a failed login.
     */
    public boolean isIn(String error) {
        return withoutNumbers(error).contains(withoutNumbers(message));
    }

    private static String withoutNumbers(String text) {
        return text.replaceAll("\\d+", "");
    }
}
