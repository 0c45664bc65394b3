package io.pgbaton.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The {@code --to} option, which selects the new primary; a mixin of the switchover and failover
 * commands.
 */
public final class NewPrimary {

    @Option(
            names = "--to",
            paramLabel = "NODE",
            description =
                    "Who is to be primary: this one or nobody (default: the best of those that could"
                            + " be).")
    private @Nullable String node;

    /** Returns the node that {@code --to} names, or null if the option is absent. */
    public @Nullable String node() {
        return node;
    }
}
