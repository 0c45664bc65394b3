package io.pgbaton.coordinator.recovery.host;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The process-wide allowlist of programs that cluster files may run. Anyone with write access to
 * etcd can change a cluster file, but the owner of a host must decide what runs on it.
 */
public final class PermittedPrograms {

    private static final Logger LOG = Logger.getLogger(PermittedPrograms.class);

    /** The permitted programs, or null if all are permitted. */
    private static volatile @Nullable Set<String> permitted;

    private PermittedPrograms() {}

    /**
     * Restricts cluster files to these programs from now on.
     *
     * @param programs the permitted programs, each as the first word of a command, or an empty
     *     {@code Optional} to permit all
     */
    public static void restrictTo(Optional<List<String>> programs) {
        permitted = programs.map(Set::copyOf).orElse(null);
        if (programs.isEmpty()) {
            LOG.info(
                    "fence.command and restart.command in cluster files may run any program on this host;"
                            + " set pgbaton.programs to restrict them");
        }
    }

    /** Returns why a program may not be run, or empty if it is permitted. */
    static Optional<String> objection(String program) {
        Set<String> only = permitted;
        return only == null || only.contains(program)
                ? Optional.empty()
                : Optional.of(
                        program + " is not allowed by this coordinator's setting pgbaton.programs");
    }
}
