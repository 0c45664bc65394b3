package io.pgbaton.cluster.costs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Records the CPU time and the elapsed time of each test class in seconds, as one line {@code CLASS
 * PROCESSOR ELAPSED} in {@code target/test-costs.txt}. CPU time depends little on the machine and
 * its other load.
 *
 * <p>JUnit discovers this listener through its service file.
 */
public final class TestCosts implements TestExecutionListener {

    private static final Path FILE = Path.of("target/test-costs.txt");

    /**
     * The cgroups of the tests on real servers (lab/scripts/netns/bin/java), and of those servers.
     */
    private static final List<String> CGROUPS = List.of("pgbaton-tests", "pgbaton-lab");

    /**
     * The clock ticks per second in which the kernel reports CPU time (proc(5), {@code USER_HZ}).
     */
    private static final double TICKS = 100;

    private record Mark(double processor, long nanos) {

        static Mark now() {
            return new Mark(onServers() ? ofServers() : ofThisProcess(), System.nanoTime());
        }
    }

    private final Map<String, Mark> begun = new ConcurrentHashMap<>();

    @Override
    public void executionStarted(TestIdentifier test) {
        if (isWholeClass(test)) {
            begun.put(test.getUniqueId(), Mark.now());
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Mark before = begun.remove(test.getUniqueId());
        if (before == null) {
            return;
        }
        Mark now = Mark.now();
        String name = ((ClassSource) test.getSource().orElseThrow()).getClassName();
        String line =
                "%s %.1f %.1f%n"
                        .formatted(
                                name.substring(name.lastIndexOf('.') + 1),
                                now.processor() - before.processor(),
                                (now.nanos() - before.nanos()) / 1e9);
        try {
            Files.writeString(FILE, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isWholeClass(TestIdentifier test) {
        return test.getSource()
                .filter(ClassSource.class::isInstance)
                .map(ClassSource.class::cast)
                .filter(source -> !source.getClassName().contains("$"))
                .isPresent();
    }

    private static boolean onServers() {
        return lines(Path.of("/proc/self/cgroup")).stream()
                .anyMatch(line -> line.startsWith("0::/" + CGROUPS.getFirst()));
    }

    private static double ofServers() {
        Path mount =
                lines(Path.of("/proc/self/mounts")).stream()
                        .map(line -> line.split(" "))
                        .filter(fields -> fields[2].equals("cgroup2"))
                        .map(fields -> Path.of(fields[1]))
                        .findFirst()
                        .orElseThrow();
        return CGROUPS.stream().mapToDouble(name -> used(mount.resolve(name))).sum();
    }

    private static double used(Path cgroup) {
        Path file = cgroup.resolve("cpu.stat");
        return Files.exists(file)
                ? Double.parseDouble(lines(file).getFirst().replace("usage_usec ", "")) / 1e6
                : 0;
    }

    /**
     * Returns the CPU time of this process in seconds, including the child processes that it has
     * waited for.
     */
    private static double ofThisProcess() {
        String stat = lines(Path.of("/proc/self/stat")).getFirst();
        // Sum fields 14 to 17. Start after field 2, which is the process name in parentheses.
        return Stream.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "))
                        .skip(14 - 3)
                        .limit(4)
                        .mapToLong(Long::parseLong)
                        .sum()
                / TICKS;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
