package io.pgbaton.coordinator.domain;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long conditions have lasted and when periodic tasks are due. Uses a monotonic clock,
 * so changes of the system time have no effect, and exposes only durations. Thread-safe.
 */
public final class Timers {

    /** An interval that keeps a task from being due until {@link #postpone} sets another one. */
    public static final Duration FOREVER = Duration.ofDays(36_500);

    private final LongSupplier nanoTime;
    private final Map<Object, Spell> periods = new ConcurrentHashMap<>();
    private final Map<Object, Long> notBefore = new ConcurrentHashMap<>();

    private record Spell(Object state, long began) {}

    /**
     * @param nanoTime a monotonic clock
     */
    public Timers(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Records a subject's current state, and returns how long it has been reported in that state
     * without interruption. Returns zero the first time.
     *
     * @param subject the key of the timer, usually the caller itself or an instance of a private
     *     type
     * @param state the current state, or null to reset the timer
     */
    public Duration track(Object subject, @Nullable Object state) {
        if (state == null) {
            periods.remove(subject);
            return Duration.ZERO;
        }
        long now = nanoTime.getAsLong();
        Spell spell =
                periods.compute(
                        subject,
                        (s, known) ->
                                known != null && known.state().equals(state)
                                        ? known
                                        : new Spell(state, now));
        return Duration.ofNanos(now - spell.began());
    }

    /**
     * Returns how long a subject has been in this state, or zero if that is not its recorded state.
     * Records nothing.
     */
    public Duration timeInState(Object subject, Object state) {
        Spell spell = periods.get(subject);
        return spell == null || !spell.state().equals(state)
                ? Duration.ZERO
                : Duration.ofNanos(nanoTime.getAsLong() - spell.began());
    }

    /** Returns whether a task is due. */
    public boolean isDue(Object work) {
        Long next = notBefore.get(work);
        return next == null || nanoTime.getAsLong() - next >= 0;
    }

    /**
     * Returns whether a task is due, and if so, schedules its next run after the given interval.
     */
    public boolean claimIfDue(Object work, Duration again) {
        boolean due = isDue(work);
        if (due) {
            postpone(work, again);
        }
        return due;
    }

    /** Makes a task due after the given time, replacing its previous schedule. */
    public void postpone(Object work, Duration time) {
        notBefore.put(work, nanoTime.getAsLong() + time.toNanos());
    }
}
