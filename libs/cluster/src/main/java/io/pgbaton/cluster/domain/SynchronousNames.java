package io.pgbaton.cluster.domain;

import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parsed value of {@code synchronous_standby_names}, in any syntax that PostgreSQL accepts
 * (PostgreSQL manual, "Primary Server"; syncrep_gram.y).
 *
 * @param needed the number of standbys that a commit waits for
 * @param names the standby names, without quotes; matching ignores case, and {@code *} matches any
 *     standby
 */
public record SynchronousNames(int needed, List<String> names) {

    private static final String WILDCARD = "*";

    private static final Pattern COUNTED =
            Pattern.compile("(?is)\\s*(?:first|any)?\\s*([0-9]{1,9})\\s*\\((.*)\\)\\s*");

    private static final Pattern NAME = Pattern.compile("\"((?:[^\"]|\"\")*+)\"|([^\\s,]+)");

    public static SynchronousNames parse(String setting) {
        Matcher counted = COUNTED.matcher(setting);
        boolean hasCount = counted.matches();
        List<String> names =
                NAME.matcher(hasCount ? counted.group(2) : setting)
                        .results()
                        .map(name ->
                                name.group(1) == null
                                        ? name.group(2)
                                        : name.group(1).replace("\"\"", "\""))
                        .toList();
        return new SynchronousNames(
                hasCount ? Integer.parseInt(counted.group(1)) : Math.min(1, names.size()), names);
    }

    /** Returns whether a standby of this name can acknowledge commits. */
    public boolean counts(String standby) {
        return names.contains(WILDCARD) || names.stream().anyMatch(standby::equalsIgnoreCase);
    }

    /** Returns the listed standby names that are not among the given ones. */
    public List<String> namesExcept(Collection<String> present) {
        return names.stream()
                .filter(name -> !name.equals(WILDCARD))
                .filter(name -> present.stream().noneMatch(name::equalsIgnoreCase))
                .toList();
    }
}
