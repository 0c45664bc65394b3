package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.patroni.PatroniState;
import java.time.Instant;
import java.util.Optional;

/**
 * The reason to pause the clients of a Patroni cluster: the recorded primary is losing the leader
 * role, or has lost it. Computed without side effects.
 *
 * @param kind whether this is a requested switchover or a failover
 */
public record LeaderDeparture(Journal.Kind kind, String reason) {

    /**
     * Returns the reason to pause clients, or empty while the recorded primary is still Patroni's
     * leader and has not been judged failed.
     */
    public static Optional<LeaderDeparture> of(
            Topology topology,
            PatroniState patroni,
            Judgement judgement,
            Evidence evidence,
            Instant now) {
        String primary = topology.primary();
        PatroniState.Move move = patroni.move();
        if (patroni.leader() != null && !patroni.leader().equals(primary)) {
            return failover("Patroni's new leader is " + patroni.leader());
        }
        if (move != null && !patroni.paused() && move.due(now)) {
            return Optional.of(
                    new LeaderDeparture(
                            Journal.Kind.SWITCHOVER, "a switchover was requested from Patroni"));
        }
        if (judgement.verdict().allowsFailover()) {
            return failover(judgement.verdict().label() + ": " + judgement.reason());
        }
        Optional<NodeState> reported = evidence.state(primary);
        if (patroni.leader() == null && reported.filter(NodeState::inRecovery).isPresent()) {
            return failover(
                    primary + " is no longer Patroni's leader, and there is no new leader yet");
        }
        boolean promotedAnew =
                reported.filter(state -> !state.inRecovery())
                        .map(NodeState::timeline)
                        .filter(timeline -> timeline > topology.timeline())
                        .isPresent();
        return promotedAnew
                ? failover(primary + " was promoted again by Patroni")
                : Optional.empty();
    }

    private static Optional<LeaderDeparture> failover(String reason) {
        return Optional.of(new LeaderDeparture(Journal.Kind.FAILOVER, reason));
    }
}
