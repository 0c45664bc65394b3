package io.pgbaton.pools.domain;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The latest PCP command sent to a pgpool-II. A command that has no effect is repeated with
 * exponential backoff, because pgpool may take a long time to execute it, or may drop it silently,
 * as its watchdog does without a quorum.
 *
 * @param target the primary to which pgpool must be routed
 * @param times the number of times that the command has been sent
 */
public record PgpoolCommandRetry(Target target, PgpoolAction action, Instant at, int times) {

    /**
     * The time allowed for a command to take effect. A command takes tens of milliseconds, and PCP
     * is then unavailable for one second.
     */
    public static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final int MAX_DOUBLINGS = 4;

    /**
     * Returns whether this command is for the given target, and recent enough that it may still
     * take effect.
     */
    public boolean mayStillTakeEffect(Target to, Instant now) {
        return target.equals(to) && now.isBefore(at.plus(TIMEOUT));
    }

    /**
     * Returns the next command to send, or null if it is too early to repeat the previous one.
     *
     * @param last the previous command, or null if there was none
     */
    public static @Nullable PgpoolCommandRetry next(
            @Nullable PgpoolCommandRetry last, Target target, PgpoolAction action, Instant now) {
        if (last == null || !last.target.equals(target) || !last.action.equals(action)) {
            return new PgpoolCommandRetry(target, action, now, 1);
        }
        Duration pause = TIMEOUT.multipliedBy(1L << Math.min(last.times - 1, MAX_DOUBLINGS));
        return now.isBefore(last.at.plus(pause))
                ? null
                : new PgpoolCommandRetry(target, action, now, last.times + 1);
    }
}
