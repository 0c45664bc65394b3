package io.pgbaton.cli.upgrade;

import io.pgbaton.cli.Pgbaton;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code pgbaton major-upgrade}. */
@Command(
        name = "major-upgrade",
        header =
                "Upgrade the cluster to a new major version of PostgreSQL, with the option to switch back.",
        synopsisSubcommandLabel = "COMMAND",
        description = {"", "See docs/operate/major-upgrade.md for the procedure."},
        footer = {
            "# Check whether the cluster can be upgraded to PostgreSQL 18",
            "pgbaton major-upgrade start --to 18 --dry-run",
            "# Show the progress of the upgrade",
            "pgbaton major-upgrade status"
        })
public final class MajorUpgradeCommand implements Runnable {

    @Spec private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // picocli injects the spec.
    private MajorUpgradeCommand() {}

    /** Returns this command with its subcommands. */
    public static CommandLine withSubcommands(Pgbaton root) {
        return new CommandLine(new MajorUpgradeCommand())
                .addSubcommand(new GrantsCommand(root))
                .addSubcommand(new RehearseCommand(root))
                .addSubcommand(new StartCommand(root))
                .addSubcommand(new UpgradeStatusCommand(root))
                .addSubcommand(new StepCommand.Switchover(root))
                .addSubcommand(new StepCommand.Switchback(root))
                .addSubcommand(new StepCommand.Cancel(root))
                .addSubcommand(new StepCommand.Finish(root))
                .addSubcommand(new FileCommand(root));
    }

    @Override
    public void run() {
        throw new CommandLine.ParameterException(
                spec.commandLine(),
                "Missing required subcommand: grants, rehearse, start, status, switchover, switchback, cancel, finish or file");
    }
}
