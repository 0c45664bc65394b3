package io.pgbaton.coordinator.site;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.coordinator.maintenance.RestartAlert;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.host.NodeRestarts;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Need;
import io.pgbaton.coordinator.recovery.host.NodeRestarts.Purpose;
import java.util.Optional;

/**
 * Restarts nodes of a site that is not active, so that {@code pgbaton node prepare} turns them into
 * standbys of the remote primary. Raises an alert if that fails.
 */
final class OwnRestarts {

    private static final String FENCED = "is a former primary that is still running";
    private static final String DIVERGED =
            "cannot follow the primary at the other site with its current data";

    private final RecoveryContext context;
    private final NodeRestarts restarts;

    OwnRestarts(RecoveryContext context, NodeRestarts restarts) {
        this.context = context;
        this.restarts = restarts;
    }

    /** Restarts a fenced node, which still runs as a primary but cannot acknowledge commits. */
    void restartFenced(String node) {
        restartIfDue(need(node, FENCED), false);
    }

    /**
     * Restarts a standby that cannot follow the remote primary with its current data.
     *
     * @param objection why it must not be recloned without an operator, if there is a reason
     */
    void restartDiverged(String node, Rejoin.How repair, Optional<String> objection) {
        Need need = need(node, DIVERGED);
        Optional<NodeRestarts.Ended> last = restarts.result(need);
        if (restarts.isRestarting(node)
                || last.or(() -> restarts.result(need(node, FENCED)))
                        .filter(run -> run.timeSinceEnd().compareTo(NodeRestarts.RETRY) < 0)
                        .isPresent()) {
            return;
        }
        // Only the node's host can determine whether a rewind helps. If a restart has not fixed
        // the node, it needs a re-clone. A restart that failed proves nothing.
        boolean needsClone =
                repair == Rejoin.How.RECLONED
                        || last.filter(run -> run.problem().isEmpty()).isPresent();
        if (needsClone && objection.isPresent()) {
            alert(need, objection.get(), true);
        } else {
            restartIfDue(need, needsClone);
        }
    }

    /**
     * Resolves a node's alert and forgets its earlier restarts, because it is now the current
     * primary or follows it. A later problem is unrelated to those restarts.
     */
    void markRejoined(String node) {
        restarts.forget(node, Purpose.REJOIN);
        new RestartAlert(context, node).clear();
    }

    private Need need(String node, String reason) {
        return new Need(context.spec().nodeOrThrow(node), Purpose.REJOIN, reason);
    }

    private void restartIfDue(Need need, boolean reclone) {
        restarts.startIfDue(
                need,
                context.restart(),
                NodeRestarts.RETRY,
                () -> {},
                problem -> problem.ifPresent(why -> alert(need, why, reclone)));
    }

    private void alert(Need need, String why, boolean reclone) {
        new RestartAlert(context, need.node().name())
                .raise(Severity.WARNING, need.occasion().toString(), why, reclone);
    }
}
