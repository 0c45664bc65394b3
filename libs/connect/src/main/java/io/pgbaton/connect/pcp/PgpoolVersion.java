package io.pgbaton.connect.pcp;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks whether a pgpool-II version has a reliable PCP. In older versions, the PCP process loses
 * track of its workers when it restarts after a command, and may then hang (release notes of
 * 4.5.12, 4.6.7 and 4.7.2).
 */
public final class PgpoolVersion {

    private static final Pattern NUMBER =
            Pattern.compile("(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?");

    /** The first fixed patch version of each release series. */
    private static final Map<Integer, Integer> FIRST_FIXED = Map.of(4_005, 12, 4_006, 7, 4_007, 2);

    private static final int OLDEST = 4_005;
    private static final int NEWEST = 4_007;

    private PgpoolVersion() {}

    /**
     * Returns advice to upgrade pgpool-II, or empty if the version has the fix or cannot be parsed.
     *
     * @param version the output of {@code SHOW pool_version}, such as {@code 4.6.1 (chirikoboshi)}
     */
    public static Optional<String> advice(String version) {
        Matcher number = NUMBER.matcher(version);
        if (!number.lookingAt()) {
            return Optional.empty();
        }
        int line = Integer.parseInt(number.group(1)) * 1_000 + Integer.parseInt(number.group(2));
        int patch = number.group(3) == null ? 0 : Integer.parseInt(number.group(3));
        if (line > NEWEST || line >= OLDEST && patch >= FIRST_FIXED.getOrDefault(line, 0)) {
            return Optional.empty();
        }
        int next = Math.max(line, OLDEST);
        return Optional.of(
                "PCP can hang after a command in this version; upgrade pgpool-II to 4.%d.%d or later"
                        .formatted(next % 1_000, FIRST_FIXED.getOrDefault(next, 0)));
    }
}
