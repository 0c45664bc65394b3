package io.pgbaton.lab.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Raises the priority of the kernel threads that complete a server's {@code fsync}: the kblockd
 * workqueue, run by the threads named {@code kworker/CPU:NUMBERH}. In the normal scheduling class
 * they would run after the real-time servers, so every sync would wait for any busy server.
 *
 * <p>Has no effect if the machine hides these threads or does not permit the change.
 */
public final class KernelWorkers {

    private static final Pattern HIGH_PRIORITY = Pattern.compile("kworker/\\d+:\\d+H.*");
    private static final int BEFORE_ALL_SERVERS = Priority.AWAITED.rank() + 1;

    private KernelWorkers() {}

    /** Gives the kernel threads priority over all servers, for as long as a lab is running. */
    public static void raisePriority() {
        highPriorityWorkers().forEach(worker -> Threads.rank(worker, BEFORE_ALL_SERVERS));
    }

    /** Restores the kernel threads' normal priority, after the last lab has stopped. */
    public static void asUsual() {
        highPriorityWorkers().forEach(worker -> Threads.rank(worker, 0));
    }

    private static List<Integer> highPriorityWorkers() {
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            return processes
                    .filter(process -> process.getFileName().toString().matches("\\d+"))
                    .filter(process -> HIGH_PRIORITY.matcher(Threads.name(process)).matches())
                    .map(process -> Integer.valueOf(process.getFileName().toString()))
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }
}
