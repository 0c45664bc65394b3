package io.pgbaton.cli;

import io.pgbaton.cluster.text.UserFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a text file that an option names; {@code -} means standard input. */
public final class FileText {

    private static final Path STANDARD_INPUT = Path.of("-");

    private FileText() {}

    /**
     * Returns the entire content of the file.
     *
     * @param advice the remedy to append to an error, for example {@code specify the cluster file
     *     with -f}
     * @throws CommandException if the file is missing, unreadable or not valid text
     */
    public static String of(Path file, String advice) {
        try {
            return file.equals(STANDARD_INPUT) ? UserFile.read(System.in) : UserFile.read(file);
        } catch (NoSuchFileException e) {
            throw new CommandException(file + " does not exist; " + advice, e);
        } catch (CharacterCodingException e) {
            throw new CommandException(file + " is not UTF-8 text; save it as UTF-8", e);
        } catch (IOException e) {
            throw new CommandException(
                    "%s cannot be read (%s); %s".formatted(file, why(file, e), advice), e);
        }
    }

    private static String why(Path file, IOException failure) {
        if (Files.isDirectory(file)) {
            return "it is a directory";
        }
        return failure.getClass().equals(IOException.class)
                ? String.valueOf(failure.getMessage())
                : failure.getClass().getSimpleName();
    }
}
