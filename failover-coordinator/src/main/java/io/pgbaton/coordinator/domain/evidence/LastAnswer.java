package io.pgbaton.coordinator.domain.evidence;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state that a node reported in its last answer, however old. It is not evidence for a verdict,
 * but an operator needs it before forcing a failover.
 *
 * @param age the time since the answer reached this coordinator
 */
public record LastAnswer(NodeState state, Duration age) {

    /**
     * Returns the end of the node's WAL at that time: the highest of its write, receive and replay
     * positions.
     */
    public Optional<Lsn> end() {
        return endOf(state);
    }

    /** Returns the end of a node's WAL according to one probe. */
    public static Optional<Lsn> endOf(NodeState state) {
        return Stream.of(state.writeLsn(), state.receiveLsn(), state.replayLsn())
                .flatMap(Stream::ofNullable)
                .map(Lsn::parse)
                .max(Lsn::compareTo);
    }
}
