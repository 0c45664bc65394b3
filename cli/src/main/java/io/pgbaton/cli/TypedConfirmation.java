package io.pgbaton.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The cluster's name, typed by a person who answers for what is lost; a mixin of such commands. */
public final class TypedConfirmation {

    @Option(
            names = "--confirm",
            paramLabel = "CLUSTER",
            description = "The cluster's name, where nobody sits at a terminal to type it.")
    private @Nullable String confirm;

    /**
     * Has it typed.
     *
     * @throws Trouble where it is another name, or nobody is there
     */
    public void require(Pgbaton top, String cluster) {
        require(top, confirm, "cluster", cluster);
    }

    /**
     * Has the name of something typed.
     *
     * @param given what {@code --confirm} says; null: it is asked for
     * @param of what it is the name of
     * @throws Trouble where it is another name, or nobody is there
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
