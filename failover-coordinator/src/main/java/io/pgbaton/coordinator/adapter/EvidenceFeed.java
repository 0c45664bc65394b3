package io.pgbaton.coordinator.adapter;

import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.LastAnswer;
import io.pgbaton.coordinator.domain.evidence.LatestObservations;
import io.pgbaton.coordinator.domain.evidence.ReplayRates;
import io.pgbaton.coordinator.domain.verdict.CalmEvidence;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the health-monitors' latest observations of one cluster, and wakes the threads that wait
 * for new ones. Thread-safe.
 */
public final class EvidenceFeed {

    /**
     * A vantage that has reported nothing for longer than this is polled. Observations are valid
     * for one second, and can already be one probe interval old when they are reported.
     */
    static final Duration SILENCE_THRESHOLD = Duration.ofMillis(400);

    /** The same limit for an idle cluster, whose observations are valid for longer. */
    private static final Duration IDLE_SILENCE = Duration.ofSeconds(1);

    /** A vantage that has answered no poll for this long counts as unreachable. */
    private static final Duration UNREACHABLE_AFTER = Duration.ofSeconds(3);

    /** How long a report of overload holds. An overloaded monitor misses many polls. */
    private static final Duration OVERLOAD_DURATION = Duration.ofSeconds(10);

    private final Map<String, Long> overloadedAt = new HashMap<>();
    private final LatestObservations observations = new LatestObservations();
    private final ReplayRates rates = new ReplayRates();
    private final Map<String, Answer> answers = new HashMap<>();
    private final Map<String, Long> reportedAt = new HashMap<>();
    private final LongSupplier nanoTime;
    private long changeCount;
    private Activity activity = Activity.DISTURBED;
    private String primary = "";

    /** Whether the evidence was calm when it last changed. */
    private boolean idle;

    /** What the decider found in its last round. */
    public enum Activity {
        /** The primary is not known to be healthy, or the cluster needs prompt evidence anyway. */
        DISTURBED,
        /** The primary is healthy, and an operation is requested or running. */
        BUSY,
        /** The primary is healthy, and there is only routine work. */
        IDLE
    }

    private record Answer(NodeState state, long nanos) {}

    public EvidenceFeed() {
        this(System::nanoTime);
    }

    EvidenceFeed(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Adds an observation that has just arrived through Kafka, but only if its vantage cannot be
     * polled directly. A Kafka producer therefore cannot influence the evidence of the other
     * vantages.
     */
    public synchronized void add(NodeObserved seen) {
        if (isUnresponsive(seen.vantage()) && take(seen, nanoTime.getAsLong())) {
            wakeUnlessIdle();
        }
    }

    /**
     * Adds the observations from a monitor's response to a poll.
     *
     * @param clock the monitor's wall clock at the time of the response, or null if unknown; a
     *     response without it is ignored until that clock has been read once, because the age of
     *     its observations is unknown
     * @param askedNanos {@link System#nanoTime} before the request was sent
     */
    public synchronized void addPollResponse(
            String vantage, @Nullable Instant clock, long askedNanos, List<NodeObserved> seen) {
        long now = nanoTime.getAsLong();
        if (clock == null && !observations.exchanged(vantage)) {
            return;
        }
        if (clock != null) {
            observations.exchanged(vantage, clock, askedNanos, now);
        }
        reportedAt.put(vantage, now);
        seen.forEach(s -> take(s, now));
        wakeUnlessIdle();
    }

    private void wakeUnlessIdle() {
        boolean wasIdle = isIdle();
        idle = CalmEvidence.of(observations.at(nanoTime.getAsLong()), primary).isPresent();
        if (!wasIdle || !idle) {
            wake();
        }
    }

    /**
     * @param judged the primary of that round; empty if there is none
     */
    public synchronized void setActivity(Activity found, String judged) {
        activity = found;
        if (!judged.equals(primary)) {
            primary = judged;
            idle = CalmEvidence.of(observations.at(nanoTime.getAsLong()), primary).isPresent();
        }
    }

    /** Returns whether the cluster has only routine work, and no sign of a failure. */
    public synchronized boolean isIdle() {
        return activity == Activity.IDLE && idle;
    }

    /** Records that a vantage's monitor has reported itself as overloaded. */
    public synchronized void recordOverload(String vantage) {
        overloadedAt.put(vantage, nanoTime.getAsLong());
    }

    /** Returns the vantages whose monitors have recently reported themselves as overloaded. */
    public synchronized Set<String> overloadedVantages() {
        long now = nanoTime.getAsLong();
        overloadedAt.values().removeIf(at -> now - at > OVERLOAD_DURATION.toNanos());
        return Set.copyOf(overloadedAt.keySet());
    }

    private boolean take(NodeObserved seen, long now) {
        boolean taken = observations.add(seen, now);
        if (taken && seen.state() != null) {
            Long age = seen.stateAgeMillis();
            answers.merge(
                    seen.node(),
                    new Answer(seen.state(), now - (age == null ? 0 : age) * 1_000_000),
                    (known, next) -> next.nanos() - known.nanos() < 0 ? known : next);
            rates.add(seen.node(), seen.state(), now);
        }
        return taken;
    }

    /**
     * Returns whether this vantage should be polled, because it has not reported recently or at
     * all.
     */
    public synchronized boolean needsPoll(String vantage) {
        return silentFor(vantage, isIdle() ? IDLE_SILENCE : SILENCE_THRESHOLD);
    }

    /** Returns whether this vantage has not responded despite repeated polls. */
    public synchronized boolean isUnresponsive(String vantage) {
        return silentFor(vantage, UNREACHABLE_AFTER);
    }

    private boolean silentFor(String vantage, Duration length) {
        Long reported = reportedAt.get(vantage);
        return reported == null || nanoTime.getAsLong() - reported > length.toNanos();
    }

    /** Returns the latest observations with their current ages. */
    public synchronized Evidence snapshot() {
        long now = nanoTime.getAsLong();
        Evidence seen = observations.at(now);
        Evidence evidence =
                activity == Activity.DISTURBED ? seen : CalmEvidence.of(seen, primary).orElse(seen);
        return evidence.withBacklogs(rates.backlogs(now));
    }

    /** Returns the state that each node reported in its last answer to a probe. */
    public synchronized Map<String, LastAnswer> lastAnswers() {
        long now = nanoTime.getAsLong();
        Map<String, LastAnswer> last = new HashMap<>();
        answers.forEach((node, a) ->
                last.put(node, new LastAnswer(a.state(), Duration.ofNanos(now - a.nanos()))));
        return last;
    }

    /** Wakes the threads that wait in {@link #await}, so that they check again. */
    public synchronized void wake() {
        changeCount++;
        notifyAll();
    }

    /**
     * Waits until the update counter differs from {@code known} or the timeout expires, and returns
     * the counter.
     */
    public synchronized long await(long known, Duration bound) throws InterruptedException {
        long deadline = System.nanoTime() + bound.toNanos();
        while (changeCount == known) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (left <= 0) {
                break;
            }
            wait(left);
        }
        return changeCount;
    }
}
