package io.pgbaton.cli.migrate;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.spec.ClusterSpec;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code pgbaton migrate}. */
@Command(
        name = "migrate",
        header = "Move a cluster from Patroni to pgbaton or back, without restarting PostgreSQL.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "# Check whether pgbaton can take over from Patroni",
            "pgbaton migrate from-patroni --dry-run"
        })
public final class MigrateCommand implements Runnable {

    private static final String RESUMING =
            "The coordinators continue if this command is interrupted. Run it again to follow the migration, or run the opposite command to undo it. See docs/operate/patroni-migration.md.";
    private static final String EXIT =
            "Exit status: 0 finished (with --dry-run: no blockers), 1 refused or reversed, 3 still in progress after --wait.";

    @Spec private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // picocli injects the spec.
    private MigrateCommand() {}

    /** Returns this command with its subcommands. */
    public static CommandLine withSubcommands(Pgbaton root) {
        return new CommandLine(new MigrateCommand())
                .addSubcommand(new FromPatroni(root))
                .addSubcommand(new ToPatroni(root));
    }

    @Override
    public void run() {
        throw new CommandLine.ParameterException(
                spec.commandLine(), "Missing required subcommand: from-patroni or to-patroni");
    }

    @Command(
            name = "from-patroni",
            header = "Stop Patroni, and let pgbaton perform the failovers.",
            description = {
                "",
                "The cluster must be declared with engine: patroni. " + RESUMING,
                "",
                EXIT
            },
            footer = {
                "# Migrate with your own cluster file",
                "pgbaton migrate from-patroni -f streaming.yaml"
            })
    private static final class FromPatroni extends DirectionCommand {
        FromPatroni(Pgbaton root) {
            super(root, ClusterSpec.Engine.STREAMING);
        }
    }

    @Command(
            name = "to-patroni",
            header = "Return a migrated cluster to Patroni, or undo an unfinished migration.",
            description = {"", RESUMING, "", EXIT},
            footer = {"# Let Patroni perform the failovers again", "pgbaton migrate to-patroni"})
    private static final class ToPatroni extends DirectionCommand {
        ToPatroni(Pgbaton root) {
            super(root, ClusterSpec.Engine.PATRONI);
        }
    }
}
