package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Whether each node can log in at every node that is, or may become, the primary. Pure.
 *
 * @param attempts one for each pair of nodes that answered
 */
public record ReplicationLogins(List<LoginAttempt> attempts) {

    /** Before anything was tried. */
    public static final ReplicationLogins NONE = new ReplicationLogins(List.of());

    public ReplicationLogins {
        attempts = List.copyOf(attempts);
    }

    /** Adds the results to what the nodes' catalogs and files show. */
    public Readiness addTo(Readiness found, ClusterSpec spec) {
        ClusterSpec.Replication role = spec.credentials().replication();
        List<Defect> defects = new ArrayList<>(found.defects());
        SortedMap<String, String> unknown = new TreeMap<>(found.unknown());
        grouped(attempts, LoginAttempt::to)
                .forEach(
                        (target, all) -> {
                            grouped(all, attempt -> attempt.result() + attempt.cause())
                                    .values()
                                    .forEach(alike -> defect(alike, spec).ifPresent(defects::add));
                            if (all.size() == spec.nodes().size() - 1
                                    && all.stream().noneMatch(ReplicationLogins::isUntested)) {
                                // The logins have shown what its pg_hba.conf left open.
                                unknown.remove(target);
                            }
                            untested(List.of(target))
                                    .ifPresent(
                                            why ->
                                                    unknown.put(
                                                            target,
                                                            "whether the other nodes can log in to it as %s, because %s"
                                                                    .formatted(role.user(), why)));
                        });
        return new Readiness(defects, unknown, found.unchecked());
    }

    /** Why a login at one of these nodes was not tested; empty if all were. */
    public Optional<String> untested(Collection<String> targets) {
        return attempts.stream()
                .filter(attempt -> isUntested(attempt) && targets.contains(attempt.to()))
                .map(LoginAttempt::detail)
                .findFirst();
    }

    private static boolean isUntested(LoginAttempt attempt) {
        return attempt.result() == LoginAttempt.Result.UNTESTED;
    }

    /** Of attempts at one node with the same result. */
    private static Optional<Defect> defect(List<LoginAttempt> alike, ClusterSpec spec) {
        ClusterSpec.Replication role = spec.credentials().replication();
        LoginAttempt first = alike.getFirst();
        String who =
                alike.size() > 1 && alike.size() == spec.nodes().size() - 1
                        ? "the other nodes"
                        : alike.stream()
                                .map(LoginAttempt::from)
                                .sorted()
                                .collect(Collectors.joining(", "));
        return switch (first.result()) {
            case FAILED ->
                    Optional.of(
                            Defect.unfit(
                                    first.to(),
                                    "%s cannot log in there as the replication role %s (%s), so a stream from there cannot start, or restart after an interruption: %s"
                                            .formatted(
                                                    who,
                                                    role.user(),
                                                    first.cause(),
                                                    first.remedy(role))));
            case NO_REWIND ->
                    Optional.of(
                            Defect.weak(
                                    first.to(),
                                    "%s cannot log in to database postgres there as the replication role %s (%s), which pg_rewind needs to bring an old primary back: %s"
                                            .formatted(
                                                    who,
                                                    role.user(),
                                                    first.cause(),
                                                    first.remedy(role))));
            case SUCCEEDED, UNTESTED -> Optional.empty();
        };
    }

    private static Map<String, List<LoginAttempt>> grouped(
            List<LoginAttempt> all, Function<LoginAttempt, String> key) {
        return all.stream().collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList()));
    }
}
