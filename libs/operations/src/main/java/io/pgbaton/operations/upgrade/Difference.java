package io.pgbaton.operations.upgrade;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A difference that blocks the switch between the two sides of a major upgrade, until an operator
 * fixes or accepts it.
 *
 * @param name the name by which the difference is accepted with {@code --agree}
 */
public record Difference(Kind kind, String name) {

    /**
     * The maximum number of names to list for each kind. It is high because each difference must be
     * fixed or accepted by name.
     */
    private static final int MAX_SHOWN = 50;

    /** The kinds of difference, each with its message. */
    enum Kind {
        CHANGED(
                "these changes are not replicated, and were made on only one side: %s; make them on the other side too (major-upgrade.md#changes-meanwhile)"),
        PASSWORD(
                "these password secrets differ between the sides, so a pool could log in to only one side: %s; copy each secret to the other side (major-upgrade.md#passwords)"),
        LEFT_OUT(
                "these are not replicated: %s; drop them on both sides, or start the upgrade again"),
        WRITTEN(
                "other sessions have written to the inactive side: %s; make sure that both sides have the same rows in these tables"),
        OTHER_ROWS(
                "rows differ or are missing on the inactive side: %s; refresh a materialized view there, and otherwise investigate the differences, or start the upgrade again"),
        UNPROVEN(
                "not yet verified to be identical on both sides: %s; wait for the row comparison (pgbaton major-upgrade status), which cannot verify a large materialized view or unlogged table"),
        UNSEEN(
                "pgbaton cannot compare these: %s; verify manually that they are identical on both sides"),
        OBSTACLE("these pre-flight checks now fail: %s (major-upgrade.md#what-stands-against-it)"),
        KEPT_OUT(
                "clients could not connect, because the inactive side's pg_hba.conf has no line for: %s"),
        TOO_SMALL("the inactive side would accept fewer connections: %s");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    /**
     * Returns a message that lists the differences not yet accepted, or empty if there are none.
     *
     * @param agreed the names of the accepted differences
     * @param step the command that switches sides: {@code switchover} or {@code switchback}
     */
    public static Optional<String> describeUnaccepted(
            Collection<Difference> found, Collection<String> agreed, String step) {
        List<Difference> left =
                found.stream().filter(difference -> !agreed.contains(difference.name())).toList();
        if (left.isEmpty()) {
            return Optional.empty();
        }
        String all =
                Arrays.stream(Kind.values())
                        .map(kind -> of(kind, left))
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining("; "));
        return Optional.of(
                "%s. To accept a difference: pgbaton major-upgrade %s --agree '%s'"
                        .formatted(all, step, left.getFirst().name()));
    }

    private static String of(Kind kind, List<Difference> found) {
        List<String> names =
                found.stream()
                        .filter(difference -> difference.kind() == kind)
                        .map(Difference::name)
                        .sorted(Comparator.comparing(name -> !name.startsWith("table ")))
                        .toList();
        if (names.isEmpty()) {
            return "";
        }
        int more = names.size() - MAX_SHOWN;
        return kind.text.formatted(
                String.join(", ", names.subList(0, Math.min(MAX_SHOWN, names.size())))
                        + (more > 0 ? " and " + more + " more" : ""));
    }
}
