package io.pgbaton.cli.keys;

import io.pgbaton.cli.Pgbaton;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code pgbaton keys}. */
@Command(
        name = "keys",
        header = "Save pgbaton's etcd keys to a file, or restore them.",
        synopsisSubcommandLabel = "COMMAND",
        description = {"", "See docs/operate/etcd.md for recovering from etcd data loss."},
        footer = {"# Save the keys of all clusters", "pgbaton keys save pgbaton-keys.json"})
public final class KeysCommand implements Runnable {

    @Spec private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // picocli injects the spec.
    private KeysCommand() {}

    /** Returns this command with its subcommands. */
    public static CommandLine withSubcommands(Pgbaton root) {
        return new CommandLine(new KeysCommand())
                .addSubcommand(new SaveCommand(root))
                .addSubcommand(new KeysRestoreCommand(root));
    }

    @Override
    public void run() {
        throw new CommandLine.ParameterException(
                spec.commandLine(), "Missing required subcommand: save or restore");
    }
}
