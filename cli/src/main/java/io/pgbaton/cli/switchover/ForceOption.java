package io.pgbaton.cli.switchover;

import picocli.CommandLine.Option;

/** The option that overrides a switchover's checks of unmanaged replication; a mixin. */
public final class ForceOption {

    @Option(
            names = "--force",
            description =
                    "Switch over although a subscription can lose rows, or a standby that is not in the cluster file"
                            + " cannot follow. All other pre-flight checks still apply.")
    private boolean force;

    /** Returns whether the option was given. */
    public boolean isSet() {
        return force;
    }
}
