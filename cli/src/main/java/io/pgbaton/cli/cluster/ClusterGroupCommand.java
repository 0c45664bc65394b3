package io.pgbaton.cli.cluster;

import io.pgbaton.cli.Pgbaton;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code pgbaton cluster}. */
@Command(
        name = "cluster",
        header = "Stop managing a cluster.",
        synopsisSubcommandLabel = "remove",
        footer = {
            "# Check whether the cluster can be removed",
            "pgbaton cluster remove --reason \"moving to another platform\" --dry-run"
        })
public final class ClusterGroupCommand implements Runnable {

    @Spec private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // picocli injects the spec.
    private ClusterGroupCommand() {}

    /** Returns this command with its subcommand. */
    public static CommandLine withSubcommands(Pgbaton root) {
        return new CommandLine(new ClusterGroupCommand()).addSubcommand(new RemoveCommand(root));
    }

    @Override
    public void run() {
        throw new CommandLine.ParameterException(
                spec.commandLine(), "Missing required subcommand: remove");
    }
}
