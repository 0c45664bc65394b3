package io.pgbaton.backup.tool;

import io.pgbaton.backup.ArchivedFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Scanner;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the backup tools' listings of a WAL archive while they are printed. A listing can have
 * millions of entries, and a tool's error message can follow any of them. Empty files are ignored,
 * because they hold no WAL.
 */
final class ArchiveListings {

    /** The amount of other output that is kept for an error message, in characters. */
    private static final int MAX_ERROR_LENGTH = 16 << 10;

    /** Matches an entry of {@code pgbackrest repo-ls --output=json}, without its closing brace. */
    private static final Pattern PGBACKREST_ENTRY =
            Pattern.compile(
                    "[{,]\\s*\"([^\"]*)\":\\{\"type\":\"\\w+\"(?:,\"size\":(\\d+),\"time\":(\\d+))?");

    private static final Pattern PGBACKREST_NAME =
            Pattern.compile(
                    "(?:[0-9A-F]{16}/)?([0-9A-F]{24}(?=-[0-9a-f]{40})|[0-9A-F]{8}\\.history)(?:-[0-9a-f]{40})?(?:\\.[a-z0-9]+)?");

    /** Matches a line of {@code wal-g st ls}: type, size, date, time, offset, zone and name. */
    private static final Pattern WAL_G_FILE =
            Pattern.compile(
                    "obj +[1-9]\\d* +(\\S+) (\\S+) ([+-]\\d\\d)(\\d\\d) \\S+ +(([0-9A-F]{24}|[0-9A-F]{8}\\.history)(?:\\.(?!partial|json)[a-z0-9]+)?)(?: .*)?");

    private ArchiveListings() {}

    /**
     * Parses pgBackRest's recursive listing of a directory.
     *
     * @return the output that is not part of the listing
     */
    static String readPgBackRest(InputStream output, String directory, Consumer<ArchivedFile> each)
            throws IOException {
        StringBuilder other = new StringBuilder();
        try (Scanner entries = new Scanner(output, StandardCharsets.UTF_8).useDelimiter("}")) {
            while (entries.hasNext()) {
                String text = entries.next();
                Matcher entry = PGBACKREST_ENTRY.matcher(text);
                if (!entry.matches()) {
                    keep(other, text);
                    continue;
                }
                Matcher name = PGBACKREST_NAME.matcher(entry.group(1));
                if (name.matches() && entry.group(2) != null && !entry.group(2).equals("0")) {
                    each.accept(
                            new ArchivedFile(
                                    name.group(1),
                                    directory + "/" + entry.group(1),
                                    Instant.ofEpochSecond(Long.parseLong(entry.group(3)))));
                }
            }
            IOException failure = entries.ioException();
            if (failure != null) {
                throw failure;
            }
        }
        return other.toString();
    }

    /**
     * Parses WAL-G's listing of a directory.
     *
     * @return the output that is not part of the listing
     */
    static String readWalG(InputStream output, String directory, Consumer<ArchivedFile> each)
            throws IOException {
        StringBuilder other = new StringBuilder();
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(output, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            Matcher file = WAL_G_FILE.matcher(line);
            if (file.matches()) {
                String time =
                        file.group(1) + "T" + file.group(2) + file.group(3) + ":" + file.group(4);
                each.accept(
                        new ArchivedFile(
                                file.group(6),
                                directory + "/" + file.group(5),
                                OffsetDateTime.parse(time).toInstant()));
            } else if (!line.startsWith("obj ")) {
                keep(other, line + "\n");
            }
        }
        return other.toString();
    }

    private static void keep(StringBuilder other, String text) {
        if (other.length() < MAX_ERROR_LENGTH) {
            other.append(text);
        }
    }
}
