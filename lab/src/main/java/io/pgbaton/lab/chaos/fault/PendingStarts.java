package io.pgbaton.lab.chaos.fault;

import io.pgbaton.lab.host.LabFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * Tracks killed redundant services that are still restarting. A JVM takes longer to start than most
 * rounds last, so the next round begins without waiting, unless it targets the same component.
 * Thread-safe.
 */
public final class PendingStarts {
    private final Map<FaultTarget, List<Future<?>>> starting = new EnumMap<>(FaultTarget.class);

    /** Starts a service in the background. */
    void begin(FaultTarget target, Runnable start) {
        FutureTask<?> task = new FutureTask<>(start, null);
        synchronized (this) {
            starting.computeIfAbsent(target, p -> new ArrayList<>()).add(task);
        }
        Thread.ofPlatform().daemon().name("pending-start").start(task);
    }

    /**
     * Waits until all services that these faults could target are ready.
     *
     * @throws LabFailure if one fails to start
     */
    public void await(Collection<PlannedFault> faults) {
        for (FaultTarget target : FaultTarget.values()) {
            if (faults.stream().anyMatch(fault -> fault.kind().hits(target))) {
                await(target);
            }
        }
    }

    /**
     * Waits until all restarting services are ready.
     *
     * @throws LabFailure if one fails to start
     */
    public void awaitAll() {
        for (FaultTarget target : FaultTarget.values()) {
            await(target);
        }
    }

    private void await(FaultTarget target) {
        List<Future<?>> waited;
        synchronized (this) {
            waited = starting.remove(target);
        }
        if (waited != null) {
            waited.forEach(PendingStarts::join);
        }
    }

    /** Waits for a task, and rethrows its exception if it failed. */
    public static void join(Future<?> task) {
        try {
            task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException reported
                    ? reported
                    : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabFailure("interrupted in the middle of a round", "Run it again.", e);
        }
    }
}
