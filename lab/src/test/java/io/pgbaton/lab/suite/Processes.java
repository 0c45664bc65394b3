package io.pgbaton.lab.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Starts the processes of the tests, and ends them after a timeout or Ctrl-C. Thread-safe. */
final class Processes {

    /** The time that a script gets to remove its lab or its hosts. */
    private static final Duration CLEANUP = Duration.ofSeconds(90);

    private final Set<Process> running = ConcurrentHashMap.newKeySet();
    private volatile boolean interrupted;

    /** Ends all processes when this JVM is told to exit. */
    void endAllOnExit() {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            interrupted = true;
                            running.forEach(Processes::end);
                        }));
    }

    /** Returns whether this JVM is exiting, so that a failed process says nothing about a test. */
    boolean interrupted() {
        return interrupted;
    }

    Process start(ProcessBuilder builder) {
        try {
            Process process = builder.start();
            running.removeIf(earlier -> !earlier.isAlive());
            running.add(process);
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + builder.command(), e);
        }
    }

    /** Waits for a process. After the timeout, ends it and returns false. */
    static boolean awaitExit(Process process, Duration timeout) {
        if (completes(process.onExit(), timeout)) {
            return true;
        }
        end(process);
        return false;
    }

    /** Sends SIGTERM to a process and its descendants, and SIGKILL to those that do not exit. */
    static void end(Process process) {
        List<ProcessHandle> tree =
                Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
        tree.forEach(ProcessHandle::destroy);
        completes(process.onExit(), CLEANUP);
        tree.forEach(ProcessHandle::destroyForcibly);
    }

    static boolean completes(CompletableFuture<?> future, Duration timeout) {
        return future.thenApply(_ -> true)
                .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
