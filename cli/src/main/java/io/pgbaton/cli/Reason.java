package io.pgbaton.cli;

import picocli.CommandLine.Option;

/** The {@code --reason} option, a mixin of the commands that record why they were run. */
public final class Reason {

    @Option(
            names = "--reason",
            required = true,
            paramLabel = "TEXT",
            converter = OneLine.class,
            description = "Why; goes on record with the author, and is shown by status and alerts.")
    private String text = "";

    public String text() {
        return text;
    }
}
