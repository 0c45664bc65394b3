package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.List;
import java.util.stream.Stream;

/**
 * The differences between nodes that an administrator has declared as intended.
 *
 * @param names each the name of a difference, optionally followed by {@code @NODE}
 * @param howToDeclare a remedy in which {@code %s} is the name
 */
public record AllowedDifferences(List<String> names, String howToDeclare) {

    /** Those of the cluster file. */
    public static AllowedDifferences of(ClusterSpec spec) {
        return new AllowedDifferences(
                spec.allowedDifferences(), "add %s to spec.allowedDifferences");
    }

    /** Those of the command line of {@code pgbaton check}. */
    public static AllowedDifferences ofCheck(List<String> names) {
        return new AllowedDifferences(names, "pass --allow-difference %s");
    }

    /**
     * Whether a difference is declared. One that is declared for a node holds whether that node is
     * the primary or the standby, so that it survives a switchover.
     *
     * @param name {@code pg_hba.conf} also covers {@code pg_hba.conf:app}, and so on
     */
    boolean allows(String name, String... nodes) {
        return Stream.of(name, name.replaceFirst("(?s):.*", ""))
                .flatMap(
                        form ->
                                Stream.concat(
                                        Stream.of(form),
                                        Stream.of(nodes).map(node -> form + "@" + node)))
                .anyMatch(form -> names.stream().anyMatch(form::equalsIgnoreCase));
    }

    /** The end of a finding's text. */
    String hint(String name) {
        return " (if this is intended, " + howToDeclare.formatted(name) + ")";
    }
}
