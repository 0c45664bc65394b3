package io.pgbaton.lab.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file in proc(5) with one value on each line, such as {@code MemTotal: 24605960 kB}. */
public record ProcFile(Path path) {
    /** The machine's memory statistics. */
    public static final ProcFile MEMORY = new ProcFile(Path.of("/proc/meminfo"));

    /** Returns the value in KiB of the line with the given name, or 0 if there is none. */
    public long kibibytes(String name) throws IOException {
        return Files.readAllLines(path).stream()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElse(0);
    }
}
