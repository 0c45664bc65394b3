package io.pgbaton.lab.fault;

import static org.awaitility.Awaitility.await;

import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A process that is suspended with SIGSTOP, as if it got no CPU time. Closing this object resumes
 * it.
 *
 * @param pid the process ID
 */
public record StoppedProcess(long pid) implements AutoCloseable {

    /**
     * The number of SIGUSR2, which the postmaster sends to the startup process to request
     * promotion.
     */
    public static final int SIGUSR2 = 12;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * Sends SIGSTOP to a process, and waits until it is suspended.
     *
     * @throws LabFailure if there is no such process
     */
    public static StoppedProcess of(long pid) {
        Commands.run("kill", "-STOP", Long.toString(pid));
        StoppedProcess process = new StoppedProcess(pid);
        await().atMost(TIMEOUT).until(() -> process.status("State").startsWith("T"));
        return process;
    }

    /** Returns whether the given signal is pending for the process (see proc_pid_status(5)). */
    public boolean hasPending(int signal) {
        return (Long.parseUnsignedLong(status("ShdPnd"), 16) >> (signal - 1) & 1) == 1;
    }

    /**
     * Resumes the process. Does nothing if it was killed while suspended.
     *
     * @throws LabFailure if the process exists but cannot be signaled
     */
    @Override
    public void close() {
        try {
            Commands.run("kill", "-CONT", Long.toString(pid));
        } catch (LabFailure e) {
            if (Files.exists(folder())) {
                throw e;
            }
        }
    }

    private String status(String field) {
        try {
            return Files.readAllLines(folder().resolve("status")).stream()
                    .filter(line -> line.startsWith(field + ":"))
                    .map(line -> line.substring(field.length() + 1).strip())
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path folder() {
        return Path.of("/proc", Long.toString(pid));
    }
}
