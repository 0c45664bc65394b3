package io.pgbaton.monitor.domain;

import io.pgbaton.events.HeartbeatOutcome;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import io.pgbaton.events.NodeState.Receiver;
import io.pgbaton.events.NodeState.Sender;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an observation differs significantly from the previous one. Values that advance
 * all the time, such as WAL positions and heartbeats, do not count, so an observation that changes
 * only those may be published a little later in a batch.
 */
public final class SignificantChange {

    /** The age of a WAL receiver's last message from which a decider counts it as cut off. */
    private static final long CUT_OFF_MILLIS = 2000;

    private SignificantChange() {}

    /** Returns whether a node's observation shows a change, and must be published immediately. */
    public static boolean between(@Nullable NodeObserved before, NodeObserved now) {
        if (before == null || before.outcome() != now.outcome()) {
            return true;
        }
        return now.outcome() == ProbeOutcome.ANSWERED
                && (before.state() == null
                        || now.state() == null
                        || heartbeat(before) != heartbeat(now)
                        || isReceiving(before.state()) != isReceiving(now.state())
                        || !withoutProgress(before.state()).equals(withoutProgress(now.state())));
    }

    /**
     * Returns whether a probe has failed within the given time of the first one with that outcome.
     * It is published immediately too, because such a run is the evidence for a failover.
     */
    public static boolean isEarlyFailure(NodeObserved seen, Duration decisive) {
        return seen.outcome() != ProbeOutcome.ANSWERED
                && seen.outcomeAgeMillis() <= decisive.toMillis();
    }

    /**
     * Returns whether a pool's observation must be published immediately, because its routing,
     * pause state, reachability, remarks or login outcome has changed.
     */
    public static boolean between(@Nullable PoolObserved before, PoolObserved now) {
        return before == null
                || before.reachable() != now.reachable()
                || !before.paused().equals(now.paused())
                || !before.targets().equals(now.targets())
                || !Objects.equals(before.remarks(), now.remarks())
                || logins(before) != logins(now);
    }

    private static @Nullable ProbeOutcome logins(PoolObserved seen) {
        PoolObserved.Logins logins = seen.logins();
        return logins == null ? null : logins.outcome();
    }

    private static boolean isReceiving(NodeState state) {
        Receiver receiver = state.receiver();
        Long age = receiver == null ? null : receiver.lastMessageAgeMillis();
        return age != null && age <= CUT_OFF_MILLIS;
    }

    private static @Nullable HeartbeatOutcome heartbeat(NodeObserved seen) {
        NodeObserved.Heartbeat heartbeat = seen.heartbeat();
        return heartbeat == null ? null : heartbeat.outcome();
    }

    /** Returns a node's state without the values that advance all the time. */
    private static NodeState withoutProgress(NodeState state) {
        Receiver receiver = state.receiver();
        List<Sender> senders =
                state.senders().stream()
                        .map(s -> new Sender(s.name(), s.state(), s.syncState(), null, 0))
                        .sorted(Comparator.comparing(Sender::name))
                        .toList();
        return new NodeState(
                state.inRecovery(),
                state.timeline(),
                null,
                null,
                null,
                state.replayPaused(),
                state.readOnly(),
                state.synchronousStandbyNames(),
                state.promised(),
                state.systemIdentifier(),
                state.serverVersion(),
                state.pendingRestart(),
                receiver == null
                        ? null
                        : new Receiver(
                                receiver.status(),
                                receiver.senderHost(),
                                receiver.senderPort(),
                                receiver.slot(),
                                null),
                senders,
                Map.of(),
                null,
                state.delayed(),
                state.limitTooLow(),
                state.logicalDecoding(),
                state.commitsLocally());
    }
}
