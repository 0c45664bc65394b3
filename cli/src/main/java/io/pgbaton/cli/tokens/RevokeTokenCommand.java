package io.pgbaton.cli.tokens;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.access.ApiTokens;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code pgbaton tokens revoke}. */
@Command(
        name = "revoke",
        header = "Delete a token, so that the gateways reject it.",
        footer = {"# Revoke the token ci", "pgbaton tokens revoke ci"})
final class RevokeTokenCommand implements Callable<Integer> {

    private final Pgbaton root;

    @Parameters(paramLabel = "NAME", description = "The token's name, as listed by pgbaton tokens.")
    private String name = "";

    @Mixin private final OptionalReason reason = new OptionalReason();

    @Mixin private final Author author = new Author();

    RevokeTokenCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        try (Store store = root.store()) {
            if (!new ApiTokens(store)
                    .revoke(
                            name,
                            author.requester(reason.text()),
                            root.external().clock().instant())) {
                throw new CommandException(
                        "there is no token with this name; to list the tokens, run: pgbaton tokens");
            }
        }
        if (root.json()) {
            root.printJson(Map.of("name", name, "outcome", "revoked"));
        } else {
            root.out().println("token " + name + " was revoked");
        }
        return 0;
    }
}
