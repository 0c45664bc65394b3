package io.pgbaton.cli.tokens;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Table;
import io.pgbaton.cli.Times;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.access.ApiToken;
import io.pgbaton.operations.access.ApiTokens;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code pgbaton tokens}. */
@Command(
        name = "tokens",
        header = "List, add or revoke the named tokens with which programs log in to the gateway.",
        synopsisSubcommandLabel = "[COMMAND]",
        footer = {"# List the tokens", "pgbaton tokens"})
public final class TokensCommand implements Callable<Integer> {

    private final Pgbaton root;

    private TokensCommand(Pgbaton root) {
        this.root = root;
    }

    /** Returns this command with its subcommands. */
    public static CommandLine withSubcommands(Pgbaton root) {
        return new CommandLine(new TokensCommand(root))
                .addSubcommand(new AddTokenCommand(root))
                .addSubcommand(new ListTokens(root))
                .addSubcommand(new RevokeTokenCommand(root));
    }

    @Override
    public Integer call() {
        return new ListTokens(root).call();
    }

    /** {@code pgbaton tokens list}. */
    @Command(
            name = "list",
            header = "List the tokens, without their secrets.",
            footer = {"# List the tokens as JSON", "pgbaton tokens list --json"})
    static final class ListTokens implements Callable<Integer> {

        private final Pgbaton root;

        ListTokens(Pgbaton root) {
            this.root = root;
        }

        @Override
        public Integer call() {
            List<ApiToken> tokens;
            try (Store store = root.store()) {
                tokens = new ApiTokens(store).list();
            }
            if (root.json()) {
                root.printJson(tokens);
                return 0;
            }
            Table table = new Table("NAME", "ROLE", "CLUSTERS", "CREATED", "BY", "EXPIRES");
            tokens.forEach(token ->
                    table.row(
                            token.name(),
                            token.role().toString(),
                            String.join(",", token.clusters()),
                            Times.seconds(token.created()),
                            token.author(),
                            expiry(token)));
            root.out()
                    .println(
                            tokens.isEmpty()
                                    ? "there are no tokens; to create one, see: pgbaton tokens add --help"
                                    : table);
            return 0;
        }

        private String expiry(ApiToken token) {
            Instant expires = token.expires();
            return expires == null
                    ? "never"
                    : Times.seconds(expires)
                            + (token.isValidAt(root.external().clock().instant())
                                    ? ""
                                    : " (expired)");
        }
    }
}
