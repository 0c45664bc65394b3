package io.pgbaton.lab.command;

import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The {@code --json} option of long-running commands, which names a file for machine-readable
 * results.
 */
final class JsonFile {

    @Option(
            names = "--json",
            paramLabel = "FILE",
            description = "Write the results to FILE as JSON.")
    private @Nullable Path file;

    /**
     * Checks that the file can be written. Call this first, so that a mistyped path does not lose
     * the results of a long run.
     *
     * @throws LabFailure if the file cannot be written
     */
    void check() {
        check(file);
    }

    /** Checks that the given results file can be written. Does nothing if the path is null. */
    static void check(@Nullable Path path) {
        if (path == null) {
            return;
        }
        Path directory = path.toAbsolutePath().getParent();
        if (Files.isDirectory(path)) {
            throw new LabFailure("--json " + path + " is a directory", "Specify a file.");
        }
        if (directory == null || !Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw new LabFailure(
                    "--json "
                            + path
                            + " cannot be written: "
                            + directory
                            + " is not a writable directory",
                    "Create the directory, or choose another path.");
        }
    }

    /** Writes the file atomically, if the option was given. */
    void write(Supplier<String> text) {
        Path path = file;
        if (path != null) {
            RunFolder.writeAtomically(path.toAbsolutePath(), text.get());
        }
    }
}
