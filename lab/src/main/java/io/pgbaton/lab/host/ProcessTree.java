package io.pgbaton.lab.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A process group for a lab without cgroups: the processes that are listed in a file, and their
 * descendants. Process ids are reused, so the file also has the start time of each process.
 */
public record ProcessTree(Path folder) implements ProcessGroup {
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

    /**
     * A process that has not exited, as /proc/PID/stat describes it; see proc_pid_stat(5).
     *
     * @param started its start time, in clock ticks since boot
     */
    private record Running(long pid, boolean stopped, String started) {

        static Optional<Running> of(long pid) {
            try {
                String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"));
                // These are the fields from the third on. The second, a name, may contain spaces.
                String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
                return fields[0].equals("Z")
                        ? Optional.empty()
                        : Optional.of(new Running(pid, fields[0].equals("T"), fields[19]));
            } catch (IOException e) {
                return Optional.empty();
            }
        }

        static Optional<Running> of(String memberLine) {
            String[] fields = memberLine.split(" ", -1);
            return of(Long.parseLong(fields[0])).filter(found -> found.started.equals(fields[1]));
        }
    }

    /** Returns a shell command that prints the id and the start time of a process. */
    static String memberLine(String pid) {
        return "cut -d\" \" -f1,22 /proc/" + pid + "/stat 2>/dev/null";
    }

    @Override
    public ProcessTree create() {
        try {
            Files.createDirectories(folder);
            return this;
        } catch (IOException e) {
            throw new LabFailure("cannot create " + folder, "Is the disk full?", e);
        }
    }

    @Override
    public ProcessTree child(String name) {
        return new ProcessTree(folder.resolve(name));
    }

    @Override
    public Path members() {
        return folder.resolve("members");
    }

    /** Suspends all processes first, so that none can fork or react to the death of another. */
    @Override
    public void kill() {
        Set<Long> suspended = suspend();
        suspended.forEach(Signal.KILL::send);
        // An orphan is no longer a descendant, so only this method can wait for it.
        Await.until(
                "the killed processes to exit",
                EXIT_TIMEOUT,
                () -> suspended.stream().allMatch(pid -> Running.of(pid).isEmpty()));
    }

    @Override
    public void freeze() {
        suspend();
    }

    @Override
    public void thaw() {
        withDescendants(allListed()).forEach(Signal.CONT::send);
    }

    @Override
    public boolean frozen() {
        return listed().stream().anyMatch(Running::stopped);
    }

    @Override
    public boolean populated() {
        return !allListed().isEmpty();
    }

    @Override
    public List<Long> pids() {
        return withDescendants(listed());
    }

    @Override
    public void remove() {
        Commands.run("rm", "-rf", folder.toString());
    }

    /** Sends SIGSTOP until no further process is found, and returns all that it was sent to. */
    private Set<Long> suspend() {
        Set<Long> suspended = new LinkedHashSet<>();
        while (true) {
            List<Long> further = withDescendants(allListed());
            further.removeAll(suspended);
            if (further.isEmpty()) {
                return suspended;
            }
            further.forEach(Signal.STOP::send);
            suspended.addAll(further);
        }
    }

    private static List<Long> withDescendants(List<Running> processes) {
        List<Long> pids = new ArrayList<>();
        for (Running process : processes) {
            pids.add(process.pid());
            ProcessHandle.of(process.pid()).stream()
                    .flatMap(ProcessHandle::descendants)
                    .forEach(descendant -> pids.add(descendant.pid()));
        }
        return pids;
    }

    /** Returns the listed processes of this group and the groups below it. */
    private List<Running> allListed() {
        List<Running> all = new ArrayList<>(listed());
        try (Stream<Path> below = Files.list(folder)) {
            below.filter(Files::isDirectory)
                    .forEach(path -> all.addAll(new ProcessTree(path).allListed()));
            return all;
        } catch (NoSuchFileException e) {
            return all;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Running> listed() {
        try {
            return Files.readAllLines(members()).stream()
                    .flatMap(line -> Running.of(line).stream())
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
