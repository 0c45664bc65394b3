package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The time for which a planned operation waits for a disturbance to pass before it is refused
 * (docs/design/decisions/0144). Tracks one request at a time. Not thread-safe.
 */
public final class DisturbanceWait {

    /** The longest wait of one request, from its first disturbance. */
    public static final Duration LIMIT = Duration.ofSeconds(10);

    /** The reason for refusing a request that {@linkplain #wasOvertaken was overtaken}. */
    public static final String FAILOVER_MEANWHILE =
            "a failover took place while the request was waiting";

    private final Timers timers;
    private String request = "";
    private Epoch epoch = Epoch.NONE;

    /**
     * @param nanoTime a monotonic clock
     */
    public DisturbanceWait(LongSupplier nanoTime) {
        this.timers = new Timers(nanoTime);
    }

    /** Records that a request cannot begin now, and returns whether it should be checked again. */
    public boolean shouldWait(String id, Epoch current) {
        if (!id.equals(request)) {
            request = id;
            epoch = current;
        }
        return timers.track(this, id).compareTo(LIMIT) < 0;
    }

    /** Returns whether the request began to wait in an earlier epoch, for which it was meant. */
    public boolean wasOvertaken(String id, Epoch current) {
        return id.equals(request) && !current.equals(epoch);
    }
}
