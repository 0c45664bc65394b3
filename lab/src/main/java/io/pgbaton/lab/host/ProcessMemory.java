package io.pgbaton.lab.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The memory usage of a process in KiB; see proc_pid_smaps(5) and proc_pid_status(5).
 *
 * @param proportional the current proportional set size (Pss), in which shared pages are divided
 *     among their users
 * @param largest the peak resident set size (VmHWM)
 */
public record ProcessMemory(long proportional, long largest) {

    /** Returns the memory usage of a process, or empty if it has exited. */
    public static Optional<ProcessMemory> of(long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        try {
            return Optional.of(
                    new ProcessMemory(
                            new ProcFile(process.resolve("smaps_rollup")).kibibytes("Pss"),
                            new ProcFile(process.resolve("status")).kibibytes("VmHWM")));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
