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
 * The results of testing whether each node can log in to every node that is, or may become, the
 * primary. Performs no I/O.
 *
 * @param attempts one attempt for each pair of nodes that responded
 */
public record ReplicationLogins(List<LoginAttempt> attempts) {

    /** The empty result, used before any login has been tested. */
    public static final ReplicationLogins NONE = new ReplicationLogins(List.of());

    public ReplicationLogins {
        attempts = List.copyOf(attempts);
    }

    /** Adds the login results to the findings from the nodes' catalogs and configuration files. */
    public Readiness addTo(Readiness found, ClusterSpec spec) {
        ClusterSpec.Replication role = spec.credentials().replication();
        List<ReadinessFinding> defects = new ArrayList<>(found.defects());
        SortedMap<String, String> unknown = new TreeMap<>(found.unknown());
        grouped(attempts, LoginAttempt::to)
                .forEach((target, all) -> {
                    grouped(all, attempt -> attempt.result() + attempt.cause())
                            .values()
                            .forEach(alike -> defect(alike, spec).ifPresent(defects::add));
                    if (all.size() >= spec.nodes().size() - 1
                            && all.stream().noneMatch(ReplicationLogins::isUntested)) {
                        // The login tests have settled what the target's pg_hba.conf
                        // left unknown.
                        unknown.remove(target);
                    }
                    untestedReason(List.of(target))
                            .ifPresent(why ->
                                    unknown.put(
                                            target,
                                            "whether the other nodes can log in to it as %s, because %s"
                                                    .formatted(role.user(), why)));
                });
        return new Readiness(defects, unknown, found.unchecked());
    }

    /**
     * Returns why a login to one of the given nodes was not tested, or empty if all were tested.
     */
    public Optional<String> untestedReason(Collection<String> targets) {
        return attempts.stream()
                .filter(attempt -> isUntested(attempt) && targets.contains(attempt.to()))
                .map(LoginAttempt::detail)
                .findFirst();
    }

    private static boolean isUntested(LoginAttempt attempt) {
        return attempt.result() == LoginAttempt.Result.UNTESTED;
    }

    /**
     * Returns one finding for a group of attempts with the same target and result, unless they
     * succeeded or were not tested.
     */
    private static Optional<ReadinessFinding> defect(List<LoginAttempt> alike, ClusterSpec spec) {
        ClusterSpec.Replication role = spec.credentials().replication();
        LoginAttempt first = alike.getFirst();
        String who =
                spec.sites() == null && alike.size() > 1 && alike.size() == spec.nodes().size() - 1
                        ? "the other nodes"
                        : alike.stream()
                                .map(LoginAttempt::from)
                                .sorted()
                                .collect(Collectors.joining(", "));
        return switch (first.result()) {
            case FAILED ->
                    Optional.of(
                            ReadinessFinding.unfit(
                                    first.to(),
                                    "%s cannot log in to this node as the replication role %s (%s), so streaming from it cannot start, or resume after an interruption: %s"
                                            .formatted(
                                                    who,
                                                    role.user(),
                                                    first.cause(),
                                                    first.remedy(role))));
            case NO_REWIND ->
                    Optional.of(
                            ReadinessFinding.weak(
                                    first.to(),
                                    "%s cannot log in to database postgres on this node as the replication role %s (%s), which pg_rewind needs to rejoin an old primary: %s"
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
