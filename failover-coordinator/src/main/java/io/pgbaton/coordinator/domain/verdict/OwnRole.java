package io.pgbaton.coordinator.domain.verdict;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes errors that concern only pgbaton's own database role from errors that affect all
 * clients.
 */
public final class OwnRole {

    /**
     * Matches the SQLSTATE in a server error for a failed login, a missing privilege, or a missing
     * table or schema. Clients have their own roles, pg_hba.conf lines and tables.
     */
    private static final Pattern ROLE_ERROR = Pattern.compile("\\((28|42|3F)[0-9A-Z]{3}\\)");

    private OwnRole() {}

    /**
     * Returns whether an error may be specific to pgbaton's role, and so says nothing about what
     * clients can do.
     */
    public static boolean isRoleSpecific(@Nullable String detail) {
        return detail != null && ROLE_ERROR.matcher(detail).find();
    }
}
