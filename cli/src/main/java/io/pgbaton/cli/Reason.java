package io.pgbaton.cli;

import picocli.CommandLine.Option;

/** The {@code --reason} option, a mixin of the commands that record why they were run. */
public final class Reason {

    @Option(
            names = "--reason",
            required = true,
            paramLabel = "TEXT",
            converter = OneLine.class,
            description =
                    "State the reason, which is recorded with the author and shown in the status and in alerts.")
    private String text = "";

    public String text() {
        return text;
    }
}
