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
                    "Promote only this node, and fail if it is not eligible (default: the best eligible standby).")
    private @Nullable String node;

    /** Returns the node that {@code --to} names, or null if the option is absent. */
    public @Nullable String node() {
        return node;
    }
}
