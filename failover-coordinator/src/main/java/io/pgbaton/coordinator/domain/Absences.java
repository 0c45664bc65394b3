package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Tracks how long each voter has not been streaming, as reported by the primary. Uses the monotonic
 * clock and counts from this decider's first check, so a new decider starts from zero. Not
 * thread-safe.
 */
public final class Absences {

    private final Map<String, Long> since = new HashMap<>();
    private Epoch epoch = Epoch.NONE;

    /**
     * Records the result of one check.
     *
     * @param epoch the sealed epoch; a change of epoch resets all timers
     * @param voters the voters of the quorum rules
     * @param streaming the nodes that are streaming now
     * @param nanos the monotonic clock
     */
    public void recordCheck(
            Epoch epoch, Collection<String> voters, Set<String> streaming, long nanos) {
        if (!epoch.equals(this.epoch)) {
            this.epoch = epoch;
            since.clear();
        }
        since.keySet().retainAll(voters);
        since.keySet().removeAll(streaming);
        for (String voter : voters) {
            if (!streaming.contains(voter)) {
                since.putIfAbsent(voter, nanos);
            }
        }
    }

    /** Returns the voters that have not been streaming for longer than the given time. */
    public SortedSet<String> absentLongerThan(Duration bound, long nanos) {
        SortedSet<String> gone = new TreeSet<>();
        since.forEach((voter, began) -> {
            if (nanos - began > bound.toNanos()) {
                gone.add(voter);
            }
        });
        return gone;
    }
}
