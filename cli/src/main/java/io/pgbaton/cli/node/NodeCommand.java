package io.pgbaton.cli.node;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.switchover.HandOverCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code pgbaton node}. */
@Command(
        name = "node",
        header = "Prepare a node to start or stop; run this on its database host.",
        synopsisSubcommandLabel = "(prepare | allow-start | hand-over | await-failover)",
        footer = {
            "# Prepare the node pg1 before PostgreSQL starts",
            "pgbaton node prepare --node pg1 --data /var/lib/postgresql/17/main"
        })
public final class NodeCommand implements Runnable {

    @Spec private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // picocli injects the spec.
    private NodeCommand() {}

    /** Returns this command with its subcommands. */
    public static CommandLine withSubcommands(Pgbaton root) {
        return new CommandLine(new NodeCommand())
                .addSubcommand(new PrepareCommand(root))
                .addSubcommand(new AllowStartCommand(root))
                .addSubcommand(new HandOverCommand(root))
                .addSubcommand(new AwaitFailoverCommand(root));
    }

    @Override
    public void run() {
        throw new CommandLine.ParameterException(
                spec.commandLine(),
                "Missing required subcommand: prepare, allow-start, hand-over or await-failover");
    }
}
