package io.pgbaton.coordinator.recovery.host;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commands that cluster files may run. Anyone with write access to etcd can change a cluster
 * file, but the owner of a host must decide what runs on it.
 */
@FunctionalInterface
public interface PermittedPrograms {

    /** Returns whether a command, as the cluster file has it, may be run. */
    boolean permits(List<String> command);

    /**
     * Returns what the setting {@code pgbaton.programs} permits.
     *
     * @param entries each a program, which may have any arguments, or a whole command with spaces
     *     between its words
     */
    static PermittedPrograms listed(List<String> entries) {
        return command ->
                entries.stream()
                        .map(String::strip)
                        .anyMatch(entry ->
                                entry.equals(command.getFirst())
                                        || List.of(entry.split(" +")).equals(command));
    }

    /** Returns why a command may not be run, or empty if it is permitted. */
    default Optional<String> objection(ClusterSpec.Command command) {
        return permits(command.command())
                ? Optional.empty()
                : Optional.of(
                        command.command().getFirst()
                                + " is not allowed by this coordinator's setting pgbaton.programs");
    }

    /** Returns a finding for each command that a failover or switchover could not run. */
    default List<ReadinessFinding> findings(ClusterSpec spec) {
        return Stream.concat(finding("fence", spec.fence()), finding("restart", spec.restart()))
                .toList();
    }

    private Stream<ReadinessFinding> finding(String key, ClusterSpec.@Nullable Command command) {
        return Stream.ofNullable(command)
                .flatMap(declared -> objection(declared).stream())
                .map(why ->
                        ReadinessFinding.weak(
                                ReadinessFinding.CLUSTER,
                                "%s.command cannot run, because %s; add it there on every coordinator, and restart them"
                                        .formatted(key, why)));
    }
}
