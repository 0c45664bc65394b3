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
            description = "The cluster's name, where nobody sits at a terminal to type it.")
    private @Nullable String confirm;

    /**
     * Requires the user to confirm with the cluster's name.
     *
     * @throws Trouble if the name is wrong, or there is neither a terminal nor {@code --confirm}
     */
    public void require(Pgbaton top, String cluster) {
        require(top, confirm, "cluster", cluster);
    }

    /**
     * Requires the user to confirm with the name of a cluster or site.
     *
     * @param given the value of {@code --confirm}; null to prompt for the name
     * @param of the kind of object that is named, such as {@code cluster}
     * @throws Trouble if the name is wrong, or there is neither a terminal nor {@code --confirm}
     */
    public static void require(Pgbaton top, @Nullable String given, String of, String name) {
        String typed =
                given != null
                        ? given
                        : top.external()
                                .typed("Type the " + of + "'s name to go on: ")
                                .orElseThrow(
                                        () ->
                                                new Trouble(
                                                        "nobody sits at a terminal to type the %s's name; say --confirm %s"
                                                                .formatted(of, name)));
        if (!typed.equals(name)) {
            throw new Trouble(
                    "\"%s\" is not the %s's name, %s; nothing was done".formatted(typed, of, name));
        }
    }
}
