package io.pgbaton.coordinator.recovery.host;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * The optional part of recovery step 2: runs the cluster file's {@code fence.command}, for example
 * to power off the old primary's host. The recovery does not wait for the command, and no step
 * depends on it.
 */
public final class FenceCommand {

    private static final Logger LOG = Logger.getLogger(FenceCommand.class);

    private final String node;
    private final HostCommand command;

    private FenceCommand(
            ClusterSpec.Command command, ClusterSpec.Node node, PermittedPrograms permitted) {
        this.node = node.name();
        this.command = new HostCommand(command, node, permitted);
    }

    /**
     * Returns the fence command to run against the old primary, if one is configured. It applies
     * only to a failover, and not while the old primary is being re-adopted.
     *
     * @param first whether this is the first run of the failover. The command is not repeated in a
     *     later run (by another decider, or in an epoch that replaces an abandoned one), because
     *     the old primary may have been brought back as a voter or for re-adoption
     */
    public static Optional<FenceCommand> ifConfigured(
            ClusterSpec spec, Journal journal, boolean first, PermittedPrograms permitted) {
        ClusterSpec.Command command = spec.fence();
        if (command == null
                || !first
                || journal.kind() != Journal.Kind.FAILOVER
                || journal.phase() == RecoveryPhase.READOPTING) {
            return Optional.empty();
        }
        return Optional.of(
                new FenceCommand(command, spec.nodeOrThrow(journal.oldPrimary()), permitted));
    }

    /** Runs the command on its own thread, concurrently with the recovery. */
    public void start() {
        Thread.ofVirtual()
                .name("fence-command-" + node)
                .start(() -> {
                    HostCommand.Result result = command.run();
                    LOG.infof(
                            "fence command ended node=%s end=%s detail=%s",
                            node, result.end(), result.detail());
                });
    }

    /**
     * Kills the command or prevents it from starting, because the old primary is to be re-adopted.
     */
    public void cancel() {
        command.cancel();
    }
}
