package io.pgbaton.coordinator.recovery.host;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The programs that cluster files may run. Anyone with write access to etcd can change a cluster
 * file, but the owner of a host must decide what runs on it.
 *
 * @param only the permitted programs, each as the first word of a command; null to permit all
 */
public record PermittedPrograms(@Nullable Set<String> only) {

    public static final PermittedPrograms ALL = new PermittedPrograms(null);

    private static final Logger LOG = Logger.getLogger(PermittedPrograms.class);

    /** Returns what the setting {@code pgbaton.programs} permits, which is all if it is unset. */
    public static PermittedPrograms configured(Optional<List<String>> programs) {
        if (programs.isPresent()) {
            return new PermittedPrograms(Set.copyOf(programs.get()));
        }
        LOG.info(
                "fence.command and restart.command in cluster files may run any program on this host;"
                        + " set pgbaton.programs to restrict them");
        return ALL;
    }

    /** Returns why a program may not be run, or empty if it is permitted. */
    Optional<String> objection(String program) {
        return only == null || only.contains(program)
                ? Optional.empty()
                : Optional.of(
                        program + " is not allowed by this coordinator's setting pgbaton.programs");
    }
}
