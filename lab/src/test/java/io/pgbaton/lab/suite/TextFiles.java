package io.pgbaton.lab.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the logs of tests, and the tables that configure the suites. */
final class TextFiles {

    private TextFiles() {}

    /** Returns a file's text. Bytes that are not UTF-8, as a log may have, are replaced. */
    static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /** Returns the lines of a table that are neither empty nor comments. */
    static List<String> rows(String table) {
        return table.lines()
                .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                .toList();
    }
}
