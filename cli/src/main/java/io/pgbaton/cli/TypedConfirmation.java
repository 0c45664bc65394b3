package io.pgbaton.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Makes the user confirm a possible data loss by typing the cluster's name, or by passing it with
 * {@code --confirm}. A mixin of the destructive commands.
 */
public final class TypedConfirmation {

    @Option(
            names = "--confirm",
            paramLabel = "CLUSTER",
            description =
                    "Confirm with the cluster's name instead of typing it at a prompt, for example in a script.")
    private @Nullable String confirm;

    /**
     * Requires the user to confirm with the cluster's name.
     *
     * @throws CommandException if the name is wrong, or there is neither a terminal nor {@code
     *     --confirm}
     */
    public void require(Pgbaton root, String cluster) {
        require(root, confirm, "cluster", cluster);
    }

    /**
     * Requires the user to confirm with the name of a cluster or site.
     *
     * @param given the value of {@code --confirm}; null to prompt for the name
     * @param of the kind of object that is named, such as {@code cluster}
     * @throws CommandException if the name is wrong, or there is neither a terminal nor {@code
     *     --confirm}
     */
    public static void require(Pgbaton root, @Nullable String given, String of, String name) {
        String typed =
                given != null
                        ? given
                        : root.external()
                                .prompt("Type the " + of + "'s name to continue: ")
                                .orElseThrow(() ->
                                        new CommandException(
                                                "there is no terminal to prompt for the %s's name; pass --confirm %s"
                                                        .formatted(of, name)));
        if (!typed.equals(name)) {
            throw new CommandException(
                    "\"%s\" does not match the %s's name, %s; nothing was changed"
                            .formatted(typed, of, name));
        }
    }
}
