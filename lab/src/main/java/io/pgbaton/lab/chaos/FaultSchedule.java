package io.pgbaton.lab.chaos;

import io.pgbaton.lab.chaos.fault.Fault;
import io.pgbaton.lab.chaos.fault.PendingStarts;
import io.pgbaton.lab.chaos.fault.PlannedFault;
import io.pgbaton.lab.host.LabFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Injects the faults of one round on the caller's thread, and removes them concurrently. A fault is
 * removed when its duration has passed or, if it {@linkplain PlannedFault#brief() may be brief}, as
 * soon as it has had its effect. The duration starts when injection is complete, because some
 * faults take time to inject. Single use.
 */
final class FaultSchedule {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final List<Planned> waiting = new ArrayList<>();
    private final List<Injected> injected = new ArrayList<>();

    /**
     * The removals in progress. They run in the background, because a killed service takes seconds
     * to restart.
     */
    private final List<Future<?>> undoing = new ArrayList<>();

    private record Planned(PlannedFault plan, Fault fault) {
        String name() {
            return plan.kind().label() + " " + fault.target();
        }
    }

    /**
     * A fault that is currently active.
     *
     * @param until the {@code System.nanoTime()} at which it is removed
     */
    private record Injected(Planned planned, long until) {}

    /** Adds a fault. */
    void add(PlannedFault plan, Fault fault) {
        waiting.add(new Planned(plan, fault));
        waiting.sort(Comparator.comparing(planned -> planned.plan().delay()));
    }

    /**
     * Runs the schedule, and returns when all faults have been removed.
     *
     * @param notes receives a message before each injection and removal
     * @param over returns whether the faults have had their effect; polled continuously
     * @param beforeLastUndo runs just before the last fault is removed
     * @throws LabFailure if a step fails; the active faults are removed first
     */
    void run(Consumer<String> notes, BooleanSupplier over, Runnable beforeLastUndo) {
        long begin = System.nanoTime();
        try {
            while (!waiting.isEmpty() || !injected.isEmpty()) {
                long strikesIn = waiting.isEmpty() ? Long.MAX_VALUE : strikesIn(begin);
                Optional<Injected> past = dueForRemoval(over);
                if (strikesIn <= 0) {
                    inject(notes);
                } else if (past.isPresent()) {
                    if (waiting.isEmpty() && injected.size() == 1) {
                        beforeLastUndo.run();
                    }
                    injected.remove(past.get());
                    notes.accept("undo: " + past.get().planned().name());
                    undoing.add(runInBackground(past.get().planned().fault()::undo));
                } else {
                    pause(strikesIn);
                }
            }
            undoing.forEach(PendingStarts::join);
        } catch (LabFailure e) {
            List.copyOf(injected).forEach(one -> one.planned().fault().undo());
            throw e;
        }
    }

    private static Future<?> runInBackground(Runnable work) {
        FutureTask<?> task = new FutureTask<>(work, null);
        Thread.ofPlatform().daemon().name("undo").start(task);
        return task;
    }

    private long strikesIn(long begin) {
        return begin + waiting.getFirst().plan().delay().toNanos() - System.nanoTime();
    }

    private void inject(Consumer<String> notes) {
        Planned next = waiting.removeFirst();
        notes.accept(next.name());
        // Register the fault first, so that it is undone even if the injection fails halfway.
        injected.add(new Injected(next, Long.MAX_VALUE));
        next.fault().inject();
        injected.removeLast();
        injected.add(new Injected(next, System.nanoTime() + next.plan().lasts().toNanos()));
    }

    /** Returns an active fault that is due for removal. */
    private Optional<Injected> dueForRemoval(BooleanSupplier over) {
        long now = System.nanoTime();
        return injected.stream()
                .filter(one -> now - one.until() >= 0)
                .findFirst()
                .or(() ->
                        injected.stream()
                                .filter(one -> one.planned().plan().brief())
                                .findFirst()
                                .filter(one -> over.getAsBoolean()));
    }

    private static void pause(long mostNanos) {
        try {
            Thread.sleep(Duration.ofNanos(Math.clamp(mostNanos, 0, POLL_INTERVAL.toNanos())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabFailure("interrupted in the middle of a round", "Run it again.", e);
        }
    }
}
