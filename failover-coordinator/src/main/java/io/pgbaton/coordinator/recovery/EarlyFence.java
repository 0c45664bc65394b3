package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.text.Failures;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.recovery.host.FenceCommand;
import io.pgbaton.coordinator.recovery.host.PermittedPrograms;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/**
 * Recovery step 2: fences the old primary by SQL and by the cluster file's {@code fence.command},
 * concurrently with the recovery, which does not wait for the result. Once closed, this fence sends
 * no more SQL, so it can never undo a later re-adoption. A statement that is still in flight is
 * terminated by the next control session on that node (I11).
 */
final class EarlyFence implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(EarlyFence.class);

    private final AtomicBoolean wanted = new AtomicBoolean(true);
    private final Optional<FenceCommand> command;
    private final CompletableFuture<Boolean> checked = new CompletableFuture<>();

    private EarlyFence(Optional<FenceCommand> command) {
        this.command = command;
    }

    /**
     * Starts fencing the old primary, unless it is being re-adopted or is itself the candidate.
     *
     * @param first whether this is the first run of the failover; {@code fence.command} runs only
     *     then
     */
    static EarlyFence start(
            NodeAccess access, Journal journal, boolean first, PermittedPrograms permitted) {
        Journal.Candidate candidate = journal.candidate();
        if (candidate != null && candidate.node().equals(journal.oldPrimary())) {
            return new EarlyFence(Optional.empty());
        }
        EarlyFence fence =
                new EarlyFence(FenceCommand.ifConfigured(access.spec(), journal, first, permitted));
        fence.command.ifPresent(FenceCommand::start);
        if (journal.phase() != RecoveryPhase.READOPTING) {
            Thread.ofVirtual()
                    .name("fence-" + journal.oldPrimary())
                    .start(() -> fence.run(access, journal.oldPrimary()));
        }
        return fence;
    }

    private void run(NodeAccess access, String node) {
        try {
            if (new SqlFence(access).fence(node, wanted::get)) {
                LOG.infof("old primary fenced by SQL node=%s", node);
            }
        } catch (NodeException | RuntimeException e) {
            // This is the usual case: the old primary is dead, and needs no SQL fence.
            LOG.debugf(
                    "old primary could not be fenced by SQL node=%s cause=%s",
                    node, Failures.reason(e, LOG));
        } finally {
            checked.complete(true);
        }
    }

    /**
     * Waits until the SQL fence has finished its attempt. A new control session on the old primary
     * would otherwise terminate the fence's session.
     */
    void awaitSqlFenceFinished() {
        checked.join();
    }

    /**
     * Stops the SQL fence and kills {@code fence.command}, because the old primary is to be
     * re-adopted.
     */
    void cancel() {
        close();
        command.ifPresent(FenceCommand::cancel);
    }

    /**
     * Stops the SQL fence at the end of a run. A running {@code fence.command} continues until it
     * exits or times out.
     */
    @Override
    public void close() {
        wanted.set(false);
    }
}
