package io.pgbaton.backup.restore;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The server log of a restored copy. It has a line for each WAL segment, so it is never read into
 * memory.
 */
record CopyLog(Path data) {

    static final String NAME = "pgbaton-restore.log";

    /**
     * Matches the message that PostgreSQL logs at the end of recovery (xlogrecovery.c). The copy's
     * log time zone is UTC.
     */
    private static final Pattern NEWEST =
            Pattern.compile("last completed transaction was at log time (\\S+) ([\\d:.]+)\\+00");

    /** Matches an error that stops the server, as opposed to one that rejects a connection. */
    private static final Pattern FATAL =
            Pattern.compile("(?:FATAL|PANIC): ++(?!the database system is|role \")(.*)");

    /** Returns the commit time of the last replayed transaction, or empty if none was replayed. */
    Optional<Instant> lastReplayedCommitTime() {
        return read(lines ->
                lines.map(NEWEST::matcher)
                        .filter(Matcher::find)
                        .map(time -> Instant.parse(time.group(1) + "T" + time.group(2) + "Z"))
                        .reduce((first, last) -> last));
    }

    /** Returns the first FATAL or PANIC message, or the log's last line if there is none. */
    String startupError() {
        return read(lines ->
                        lines.map(FATAL::matcher)
                                .filter(Matcher::find)
                                .map(error -> error.group(1))
                                .findFirst())
                .or(() -> read(lines -> lines.reduce((first, last) -> last)))
                .orElse("the server log " + data.resolve(NAME) + " is empty or unreadable");
    }

    private <T> Optional<T> read(Function<Stream<String>, Optional<T>> search) {
        // Unlike Files.lines, this reader accepts text in the database's encoding.
        try (BufferedReader log =
                new BufferedReader(
                        new InputStreamReader(
                                Files.newInputStream(data.resolve(NAME)),
                                StandardCharsets.UTF_8))) {
            return search.apply(log.lines());
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }
}
