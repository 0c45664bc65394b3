package io.pgbaton.cli;

import picocli.CommandLine.Option;

/** The {@code --author} option, a mixin of the commands that record who made a request. */
public final class Author {

    @Option(
            names = "--author",
            paramLabel = "NAME",
            converter = OneLine.class,
            description = "Record NAME as the author of this request (default: the current user).")
    private String name = System.getProperty("user.name", "unknown");

    public String name() {
        return name;
    }
}
