package io.pgbaton.cluster.domain;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A value of {@code synchronous_standby_names}, in the only form that pgbaton writes: {@code ANY n
 * ("a", "b")}. Names are always quoted, so any node name is safe to use.
 */
public record StandbyNames(String value) {

    private static final String FENCED = "pgbaton_fenced_";

    /** An SQL condition that is true on a fenced primary, and that every role may evaluate. */
    public static final String FENCED_SQL =
            "strpos(current_setting('synchronous_standby_names'), '" + FENCED + "') > 0";

    /**
     * The value for standbys, which no node can satisfy. It is set in advance, so that a promoted
     * standby never acknowledges a commit by itself (I6).
     */
    public static final StandbyNames UNSATISFIABLE = any(1, List.of("pgbaton_none"));

    /**
     * The empty value, with which no commit waits for a standby. It is used only on a primary whose
     * quorum rule has n = 0 (I6).
     */
    public static final StandbyNames EMPTY = new StandbyNames("");

    /**
     * Returns the value for an old primary that is fenced in the given epoch. No commit can be
     * acknowledged with it.
     */
    public static StandbyNames fenced(Epoch epoch) {
        return any(1, List.of(FENCED + epoch));
    }

    /** Returns whether a setting read from a server is that of a fenced primary, in any epoch. */
    public static boolean isFenced(String setting) {
        return setting.contains(FENCED);
    }

    /** Returns {@code ANY n} of the given standby names, in sorted order. */
    public static StandbyNames any(int n, Collection<String> names) {
        return new StandbyNames(
                names.stream()
                        .sorted()
                        .map(StandbyNames::quoted)
                        .collect(Collectors.joining(", ", "ANY " + n + " (", ")")));
    }

    /**
     * Returns the standbys listed in this value, without pgbaton's placeholder names, which match
     * no node, and without unquoted names, which pgbaton did not write.
     */
    public Set<String> standbys() {
        return SynchronousNames.parse(value).names().stream()
                .filter(name -> value.contains(quoted(name)) && !name.startsWith("pgbaton_"))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Returns whether a setting read from a server is exactly this value. */
    public boolean matches(@Nullable String setting) {
        return value.equals(setting);
    }

    @Override
    public String toString() {
        return value;
    }
}
