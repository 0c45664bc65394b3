package io.pgbaton.cli.site;

import io.pgbaton.cli.Pgbaton;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code pgbaton site}. */
@Command(
        name = "site",
        header =
                "Show the two sites (data centers) of a cluster, or make this site the active one.",
        synopsisSubcommandLabel = "COMMAND",
        description = {
            "",
            "Each site has its own etcd, so --etcd selects the site that the command applies to. See docs/operate/sites.md."
        },
        footer = {
            "# Show which site is active",
            "pgbaton site status",
            "# Make this site the active one",
            "pgbaton site take"
        })
public final class SiteCommand implements Runnable {
    @Spec private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // picocli injects the spec.
    private SiteCommand() {}

    /** Returns this command with its subcommands. */
    public static CommandLine withSubcommands(Pgbaton root) {
        return new CommandLine(new SiteCommand())
                .addSubcommand(new SiteStatusCommand(root))
                .addSubcommand(new TakeCommand(root))
                .addSubcommand(new AckCommand(root));
    }

    @Override
    public void run() {
        throw new CommandLine.ParameterException(
                spec.commandLine(), "Missing required subcommand: status, take or ack");
    }
}
