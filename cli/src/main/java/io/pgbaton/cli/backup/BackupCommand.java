package io.pgbaton.cli.backup;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.OperationCommand;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.operations.requests.ClusterOperations;
import io.pgbaton.operations.requests.OperationRequest;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code pgbaton backup}. */
@Command(
        name = "backup",
        header = "Take a backup, or list the existing backups.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "# Take a full backup",
            "pgbaton backup now",
            "# List the backups",
            "pgbaton backup list"
        })
public final class BackupCommand implements Runnable {

    @Spec private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // picocli injects the spec.
    private BackupCommand() {}

    /** Returns this command with its subcommands. */
    public static CommandLine withSubcommands(Pgbaton root) {
        return new CommandLine(new BackupCommand())
                .addSubcommand(new Now(root))
                .addSubcommand(new BackupListCommand(root));
    }

    @Override
    public void run() {
        throw new CommandLine.ParameterException(
                spec.commandLine(), "Missing required subcommand: now or list");
    }

    /** {@code pgbaton backup now}. */
    @Command(
            name = "now",
            header = "Take a backup of the cluster now, regardless of the schedule.",
            description = {
                "",
                "The cluster's backup-scheduler takes the backup, and this command waits for it to"
                        + " finish. The backup is a full backup unless you pass --incremental.",
                "",
                "Exit status: 0 the backup is in the repository, 1 otherwise."
            },
            footer = {
                "# Take a full backup",
                "pgbaton backup now",
                "# Back up only the changes since the previous backup",
                "pgbaton backup now --incremental"
            })
    static final class Now extends OperationCommand {

        @Mixin private final OptionalReason reason = new OptionalReason();

        @Mixin private final Author author = new Author();

        @Option(
                names = "--incremental",
                description =
                        "Copy only the changes since the previous backup, on which the new one then depends. Requires pgBackRest.")
        private boolean incremental;

        Now(Pgbaton root) {
            super(root);
        }

        @Override
        protected int run(ClusterOperations operations) {
            RunOutput output = new RunOutput(top(), operations.cluster(), RunKind.BACKUP);
            return output.printResult(
                    waiting(operations)
                            .run(
                                    new OperationRequest.TakeBackup(reason.text(), incremental),
                                    author.name(),
                                    output::printProgress)
                            .request(BackupRun.class));
        }
    }
}
