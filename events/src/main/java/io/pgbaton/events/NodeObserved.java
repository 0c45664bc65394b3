package io.pgbaton.events;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The result of one probe of one node by one health-monitor. A <em>run</em> is a sequence of
 * consecutive probes with the same outcome.
 *
 * @param vantage the health-monitor's location
 * @param node the node's name
 * @param at when the probe ended, by the monitor's wall clock
 * @param outcome the outcome of the probe
 * @param outcomeSince when the current run began, by the same clock
 * @param outcomeAgeMillis the duration of the current run, by the monitor's monotonic clock; 0 for
 *     its first probe
 * @param outcomeCount the number of probes in the current run, including this one
 * @param missingMillis how long every probe has been either refused or silent, in any mix, by the
 *     monotonic clock; 0 for the first such probe; null if this probe was neither
 * @param latencyMillis the duration of the probe
 * @param detail the error message, with the SQLSTATE if the server sent one
 * @param state the state that the node reported; null if it did not respond
 * @param heartbeat the outcome of this vantage's own heartbeats on the node; null if it writes none
 * @param stalledMillis for a standby that responded, how long it has received neither WAL nor a
 *     heartbeat from any vantage, by the monitor's monotonic clock; 0 if it received either since
 *     the previous probe
 * @param logins the outcome of this vantage's new test logins to the node; null if it attempts none
 * @param stateAgeMillis how long before {@code at} the state was read, if this probe was a ping
 *     that confirmed only the node's role and configuration; otherwise null
 */
public record NodeObserved(
        String cluster,
        String vantage,
        String node,
        Instant at,
        ProbeOutcome outcome,
        Instant outcomeSince,
        long outcomeAgeMillis,
        int outcomeCount,
        @Nullable Long missingMillis,
        double latencyMillis,
        @Nullable String detail,
        @Nullable NodeState state,
        @Nullable Heartbeat heartbeat,
        @Nullable Long stalledMillis,
        @Nullable Logins logins,
        @Nullable Long stateAgeMillis)
        implements Event {

    /**
     * Returns a copy of this observation in which the current outcome, and the sequence of refused
     * or silent probes, began at most the given time before the end of the probe.
     */
    public NodeObserved withinLast(long millis) {
        return new NodeObserved(
                cluster,
                vantage,
                node,
                at,
                outcome,
                at.minusMillis(millis).isAfter(outcomeSince)
                        ? at.minusMillis(millis)
                        : outcomeSince,
                Math.min(millis, outcomeAgeMillis),
                outcomeCount,
                missingMillis == null ? null : Math.min(millis, missingMillis),
                latencyMillis,
                detail,
                state,
                heartbeat,
                stalledMillis,
                logins,
                stateAgeMillis);
    }

    /**
     * A sequence of consecutive new logins with the same outcome. Logins are tested separately,
     * because an open connection does not show whether new ones succeed.
     *
     * @param outcome the outcome of the logins; {@code ANSWERED} if a session was established
     * @param ageMillis the time from the end of the first login to the end of the latest, by the
     *     monitor's monotonic clock
     * @param detail why the latest login failed, with the SQLSTATE if the server sent one
     */
    public record Logins(ProbeOutcome outcome, long ageMillis, @Nullable String detail) {}

    /**
     * A sequence of consecutive heartbeats with the same outcome.
     *
     * @param epoch the epoch in which the heartbeats were written
     * @param outcome the outcome of the heartbeats
     * @param ageMillis the time since the first of them was sent, by the monitor's monotonic clock
     * @param detail why the latest heartbeat was not committed; null if it was, or if the monitor
     *     does not report a reason
     * @param sinceTimeoutMillis for unanswered heartbeats, the time since a commit last timed out;
     *     it keeps growing while the monitor cannot log in again. Null for any other outcome, or if
     *     the monitor does not report it
     */
    public record Heartbeat(
            long epoch,
            HeartbeatOutcome outcome,
            long ageMillis,
            @Nullable String detail,
            @Nullable Long sinceTimeoutMillis) {

        /** Creates a heartbeat result without the time since a timeout. */
        public Heartbeat(
                long epoch, HeartbeatOutcome outcome, long ageMillis, @Nullable String detail) {
            this(epoch, outcome, ageMillis, detail, null);
        }

        /** Creates a heartbeat result without a failure reason. */
        public Heartbeat(long epoch, HeartbeatOutcome outcome, long ageMillis) {
            this(epoch, outcome, ageMillis, null);
        }
    }

    @Override
    public String subject() {
        return node;
    }
}
