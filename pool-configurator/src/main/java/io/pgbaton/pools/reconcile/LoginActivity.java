package io.pgbaton.pools.reconcile;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Finds a moment at which a PgBouncer is unlikely to be logging in to the server. It is not enough
 * that no login is in progress: a pool that is growing starts the next one at any time.
 */
final class LoginActivity {

    /** How long the server connections must be unchanged. */
    private static final Duration STABLE_AFTER = Duration.ofSeconds(1);

    /** The time after which any moment between two logins is accepted. */
    private static final Duration ACCEPT_UNSTABLE = Duration.ofSeconds(10);

    /** The time after which a login may be interrupted. */
    private static final Duration DEADLINE = Duration.ofSeconds(15);

    /**
     * The numbers of server connections.
     *
     * @param closing the number that a {@code RELOAD} or {@code RECONNECT} has marked for
     *     replacement
     */
    record Sample(long open, long closing, long loggingIn) {}

    private final InstantSource clock;
    private final Instant began;
    private @Nullable Sample previous;
    private Instant changed;

    /** Starts to wait. */
    LoginActivity(InstantSource clock) {
        this.clock = clock;
        this.began = clock.instant();
        this.changed = began;
    }

    /** Records a sample, and returns whether the server connections may be replaced now. */
    boolean isQuiet(Sample sample) {
        Instant now = clock.instant();
        if (previous == null
                || previous.open() != sample.open()
                || previous.closing() != sample.closing()) {
            changed = now;
        }
        previous = sample;
        return sample.loggingIn() == 0
                && (hasElapsed(changed, STABLE_AFTER) || hasElapsed(began, ACCEPT_UNSTABLE));
    }

    /** Discards the samples so far, without extending the deadline. */
    void discardSamples() {
        previous = null;
    }

    boolean isOverdue() {
        return hasElapsed(began, DEADLINE);
    }

    private boolean hasElapsed(Instant since, Duration time) {
        return !clock.instant().isBefore(since.plus(time));
    }
}
