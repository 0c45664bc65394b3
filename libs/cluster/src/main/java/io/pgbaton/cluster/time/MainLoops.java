package io.pgbaton.cluster.time;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Detects a main loop that has stopped, because its thread has died, is deadlocked or is spinning.
 *
 * <p>A loop advances if it says so, or if its thread is waiting with a timeout. Every request to
 * etcd, Kafka or a database has a timeout, so a slow server never stops a loop. Time is counted in
 * checks, and therefore does not pass while the whole process is suspended. Thread-safe.
 */
public final class MainLoops {

    private static final Logger LOG = Logger.getLogger(MainLoops.class);

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The checks without progress after which a loop counts as stopped: two minutes. */
    static final int STOPPED_AFTER = 24;

    /** The checks without progress after which the process exits: five minutes. */
    static final int EXIT_AFTER = 60;

    private static final MainLoops SHARED = new MainLoops();

    private final Set<Loop> loops = ConcurrentHashMap.newKeySet();

    MainLoops() {}

    /** Returns the loops of this process. */
    public static MainLoops shared() {
        return SHARED;
    }

    /** A loop and the thread that runs it. */
    private static final class Loop {
        private final Thread thread = Thread.currentThread();
        private volatile boolean advanced;
        private volatile int missedChecks;
    }

    /**
     * Runs a loop on the calling thread, and watches it until it returns. If it throws, it remains
     * watched, and will count as stopped.
     *
     * @param body receives the action that records progress, which any thread may run
     */
    public void watch(Consumer<Runnable> body) {
        Loop loop = new Loop();
        loops.add(loop);
        body.accept(() -> loop.advanced = true);
        loops.remove(loop);
    }

    /** Returns the thread names of the loops that have stopped. */
    public List<String> stopped() {
        return loops.stream()
                .filter(loop -> loop.missedChecks >= STOPPED_AFTER)
                .map(loop -> loop.thread.getName())
                .sorted()
                .toList();
    }

    /**
     * Starts the checks. The process halts if a loop remains stopped, so that systemd or Kubernetes
     * restarts it. A platform thread is used, because the virtual threads may all be blocked.
     */
    public void startWatchdog() {
        Thread.ofPlatform()
                .name("watchdog")
                .daemon()
                .start(() ->
                        Wait.repeat(INTERVAL, () -> check(() -> Runtime.getRuntime().halt(1))));
    }

    /** Checks each loop once. */
    void check(Runnable exit) {
        for (Loop loop : loops) {
            Thread thread = loop.thread;
            boolean advanced = loop.advanced || thread.getState() == Thread.State.TIMED_WAITING;
            loop.advanced = false;
            int missed = advanced ? 0 : loop.missedChecks + 1;
            loop.missedChecks = missed;
            if (missed == STOPPED_AFTER) {
                LOG.errorf(
                        "a main loop has stopped; please report this as a bug thread=%s state=%s%s",
                        thread.getName(), thread.getState(), stackTrace(thread));
            } else if (missed >= EXIT_AFTER) {
                LOG.errorf("exiting, because a main loop has stopped thread=%s", thread.getName());
                exit.run();
            }
        }
    }

    private static String stackTrace(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .map(frame -> "\n\tat " + frame)
                .collect(Collectors.joining());
    }
}
