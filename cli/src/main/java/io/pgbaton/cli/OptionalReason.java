package io.pgbaton.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --reason} of commands that do not require it. */
public final class OptionalReason {
    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            converter = OneLine.class,
            description = "Record this reason in the audit log.")
    private @Nullable String text;

    public @Nullable String text() {
        return text;
    }
}
