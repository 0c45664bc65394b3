package io.pgbaton.lab.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/**
 * One cgroup v2 directory. Writing {@code cgroup.kill} kills all its processes atomically, and
 * {@code cgroup.freeze} suspends them (Linux, Documentation/admin-guide/cgroup-v2.rst).
 */
public record Cgroup(Path folder) implements ProcessGroup {
    private static final String USED = "usage_usec ";

    @Override
    public Cgroup create() {
        try {
            Files.createDirectories(folder);
            return this;
        } catch (IOException e) {
            throw new LabFailure(
                    "cannot create the cgroup " + folder + ": " + e.getMessage(),
                    "The lab needs root and a writable cgroup v2 hierarchy.",
                    e);
        }
    }

    @Override
    public Cgroup child(String name) {
        return new Cgroup(folder.resolve(name));
    }

    @Override
    public Path members() {
        return folder.resolve("cgroup.procs");
    }

    @Override
    public void kill() {
        write("cgroup.kill", "1");
    }

    @Override
    public void freeze() {
        write("cgroup.freeze", "1");
    }

    /**
     * Resumes the cgroup's processes. A frozen cgroup stays frozen after a kill, until this is
     * called.
     */
    @Override
    public void thaw() {
        write("cgroup.freeze", "0");
    }

    /** Returns whether a freeze has been requested. */
    @Override
    public boolean frozen() {
        return read("cgroup.freeze").strip().equals("1");
    }

    @Override
    public boolean populated() {
        return read("cgroup.events").lines().anyMatch("populated 1"::equals);
    }

    @Override
    public List<Long> pids() {
        return read("cgroup.procs").lines().map(Long::valueOf).toList();
    }

    /**
     * Returns the CPU time used in this cgroup and its descendants, including by processes that
     * have exited.
     */
    public Duration processorTime() {
        return read("cpu.stat")
                .lines()
                .filter(line -> line.startsWith(USED))
                .findFirst()
                .map(line -> Long.parseLong(line.substring(USED.length())))
                .map(micros -> Duration.of(micros, ChronoUnit.MICROS))
                .orElse(Duration.ZERO);
    }

    @Override
    public void remove() {
        try (Stream<Path> below = Files.list(folder)) {
            below.filter(Files::isDirectory).forEach(path -> new Cgroup(path).remove());
            Files.delete(folder);
        } catch (NoSuchFileException e) {
            // Another process has already deleted the cgroup.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(String file, String value) {
        try {
            Files.writeString(folder.resolve(file), value);
        } catch (NoSuchFileException e) {
            // A cgroup that does not exist has no processes to act on.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (NoSuchFileException e) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
