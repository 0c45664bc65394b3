package io.pgbaton.cli;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes a command's result to a new file that only the current user can read. */
public final class PrivateFile {

    private PrivateFile() {}

    /**
     * Creates the file.
     *
     * @throws CommandException if the file exists, or cannot be written
     */
    public static void create(Path file, String text) {
        try {
            Files.createFile(
                    file,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
            Files.writeString(file, text);
        } catch (FileAlreadyExistsException e) {
            throw new CommandException(file + " already exists; specify a new file", e);
        } catch (IOException e) {
            throw new CommandException("cannot write " + file + ": " + e, e);
        }
    }
}
