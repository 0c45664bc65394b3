package io.pgbaton.gateway.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Schedules the retries for one receiver. The delay starts at a second and doubles up to a minute,
 * unless the receiver requests a longer one. If the receiver rejects one message, the others are
 * still sent.
 */
public final class RetryBackoff {

    private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_DELAY = Duration.ofMinutes(1);
    private static final Wait NONE = new Wait(Duration.ZERO, Instant.MIN);

    private record Wait(Duration length, Instant until) {

        Wait afterFailure(Instant now) {
            Duration next = length.isZero() ? FIRST_DELAY : length.multipliedBy(2);
            Duration capped = next.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : next;
            return new Wait(capped, now.plus(capped));
        }
    }

    private final Map<String, Wait> refused = new HashMap<>();
    private Wait all = NONE;

    /** Returns the first message that may be sent now. */
    public Optional<Message> nextDue(Collection<Message> backlog, Instant now) {
        refused.keySet().retainAll(backlog.stream().map(Message::id).toList());
        return all.until().isAfter(now)
                ? Optional.empty()
                : backlog.stream().filter(message -> !until(message).isAfter(now)).findFirst();
    }

    /** Returns the time until the next message may be sent, or empty if the backlog is empty. */
    public Optional<Duration> timeUntilNext(Collection<Message> backlog, Instant now) {
        return backlog.stream()
                .map(this::until)
                .min(Instant::compareTo)
                .map(first -> first.isAfter(all.until()) ? first : all.until())
                .map(until -> Duration.between(now, until));
    }

    /** Resets the receiver's delay after it accepted a message. */
    public void recordAccepted() {
        all = NONE;
    }

    /**
     * Delays all messages after a failure that affects the whole receiver.
     *
     * @param least the minimum delay that the receiver requested
     */
    public void recordFailure(Instant now, Duration least) {
        Wait next = all.afterFailure(now);
        Instant asked = now.plus(least);
        all = asked.isAfter(next.until()) ? new Wait(next.length(), asked) : next;
    }

    /** Delays only this message, which the receiver rejected. */
    public void recordRejection(Message message, Instant now) {
        refused.merge(
                message.id(), NONE.afterFailure(now), (known, first) -> known.afterFailure(now));
    }

    private Instant until(Message message) {
        return refused.getOrDefault(message.id(), NONE).until();
    }
}
