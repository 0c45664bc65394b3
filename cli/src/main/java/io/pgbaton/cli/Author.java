package io.pgbaton.cli;

import io.pgbaton.operations.audit.Requester;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --author} option, a mixin of the commands that record who made a request. */
public final class Author {

    @Option(
            names = "--author",
            paramLabel = "NAME",
            converter = OneLine.class,
            description =
                    "Record NAME as the author of this request (default: the current user). A gateway records the login instead.")
    private String name = System.getProperty("user.name", "unknown");

    public String name() {
        return name;
    }

    /** Returns the requester of a new operation by this author. */
    public Requester requester(@Nullable String reason) {
        return Requester.selfDeclared(name, reason);
    }
}
