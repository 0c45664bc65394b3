package io.pgbaton.pools.reconcile;

import io.pgbaton.events.Event;
import java.time.InstantSource;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The external dependencies of a {@link PoolWorker}.
 *
 * @param behind the pool through which this pool routes, or null if it routes directly to the nodes
 * @param events receives the pool's events; must not block
 * @param clock a clock that never jumps
 */
public record PoolPorts(
        PoolAccess access,
        @Nullable ViaPool behind,
        AppliedEpochs applied,
        PauseRecord pauses,
        Consumer<Event> events,
        PoolMeter meter,
        InstantSource clock) {}
