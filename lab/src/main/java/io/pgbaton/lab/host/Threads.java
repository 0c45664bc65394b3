package io.pgbaton.lab.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists a process's threads and sets their scheduling class; see {@code /proc/PID/task} in proc(5),
 * and sched_setscheduler(2). If the machine does not permit a class, the thread is left unchanged.
 */
final class Threads {
    /** The id that refers to the calling thread. */
    static final int CALLER = 0;

    private static final int OTHER = 0;
    private static final int ROUND_ROBIN = 2;
    private static final int SCHED_IDLE = 5;

    private static final MethodHandle SET_SCHEDULER =
            Linker.nativeLinker()
                    .downcallHandle(
                            Linker.nativeLinker().defaultLookup().findOrThrow("sched_setscheduler"),
                            FunctionDescriptor.of(
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.JAVA_INT,
                                    ValueLayout.ADDRESS));

    private Threads() {}

    /** A thread, with the name that its process gave it. */
    record Thread(int id, String name) {
        /** Returns whether this is a JIT compiler thread of a JVM. */
        boolean compiles() {
            return name.startsWith("C1 Compiler") || name.startsWith("C2 Compiler");
        }
    }

    /** Returns the current threads of a process, or an empty list if it has exited. */
    static List<Thread> of(long pid) {
        Path tasks = Path.of("/proc", Long.toString(pid), "task");
        if (!Files.isDirectory(tasks)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(tasks)) {
            return all.map(task ->
                            new Thread(Integer.parseInt(task.getFileName().toString()), name(task)))
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of();
        }
    }

    /**
     * Moves a thread to the real-time class with the given priority, or to the normal class for 0.
     */
    static void rank(int thread, int rank) {
        set(thread, rank == 0 ? OTHER : ROUND_ROBIN, rank);
    }

    /** Moves a thread to the idle class, in which it runs only when a CPU is otherwise free. */
    static void idle(int thread) {
        set(thread, SCHED_IDLE, 0);
    }

    private static void set(int thread, int policy, int rank) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment parameter = arena.allocateFrom(ValueLayout.JAVA_INT, rank);
            int refused = (int) SET_SCHEDULER.invokeExact(thread, policy, parameter);
            assert refused == 0 || refused == -1;
        } catch (Throwable e) {
            throw new IllegalStateException("sched_setscheduler cannot be called", e);
        }
    }

    /**
     * Returns the name of the process or thread with the given proc(5) directory, or an empty
     * string if it has exited.
     */
    static String name(Path task) {
        try {
            return Files.readString(task.resolve("comm")).strip();
        } catch (IOException e) {
            return "";
        }
    }
}
