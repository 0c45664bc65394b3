package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.List;
import java.util.stream.Stream;

/**
 * The differences between nodes that an administrator has declared as intended.
 *
 * @param names the names of the differences, each optionally followed by {@code @NODE}
 * @param howToDeclare advice on declaring a difference, with {@code %s} in place of its name
 */
public record AllowedDifferences(List<String> names, String howToDeclare) {

    /** Returns the differences declared in the cluster file. */
    public static AllowedDifferences of(ClusterSpec spec) {
        return new AllowedDifferences(
                spec.allowedDifferences(), "add %s to spec.allowedDifferences");
    }

    /** Returns the differences declared on the command line of {@code pgbaton check}. */
    public static AllowedDifferences ofCheck(List<String> names) {
        return new AllowedDifferences(names, "pass --allow-difference %s");
    }

    /**
     * Returns whether a difference is declared as intended. A declaration for a node applies
     * whether that node is the primary or the standby, so that it survives a switchover.
     *
     * @param name the difference's name; declaring {@code pg_hba.conf} also covers {@code
     *     pg_hba.conf:app}, and so on
     */
    boolean allows(String name, String... nodes) {
        return Stream.of(name, name.replaceFirst("(?s):.*", ""))
                .flatMap(form ->
                        Stream.concat(
                                Stream.of(form), Stream.of(nodes).map(node -> form + "@" + node)))
                .anyMatch(form -> names.stream().anyMatch(form::equalsIgnoreCase));
    }

    /** Returns the suffix of a finding that explains how to declare the difference as intended. */
    String hint(String name) {
        return " (if this is intended, " + howToDeclare.formatted(name) + ")";
    }
}
