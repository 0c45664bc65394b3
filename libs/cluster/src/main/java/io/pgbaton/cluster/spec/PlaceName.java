package io.pgbaton.cluster.spec;

import java.util.regex.Pattern;

/** The syntax of vantage and pool names. It allows naming them after the host that they run on. */
public final class PlaceName {

    /** The description of {@link #PATTERN} in error messages. */
    public static final String WORDS =
            "at most 63 letters, digits, hyphens, dots and underscores, beginning and ending with a letter or digit";

    static final Pattern PATTERN = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?");

    private PlaceName() {}

    /** Returns whether a name is valid for a vantage or pool. */
    public static boolean isValid(String name) {
        return PATTERN.matcher(name).matches();
    }
}
