package io.pgbaton.cli.tokens;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.OptionalReason;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.UsageException;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.access.AccessRole;
import io.pgbaton.operations.access.ApiToken;
import io.pgbaton.operations.access.ApiTokens;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pgbaton tokens add}. */
@Command(
        name = "add",
        header = "Create a token, and print its secret.",
        description = {
            "",
            "The secret is printed only once; etcd stores its hash. See docs/install/security.md for the roles."
        },
        footer = {
            "# Let a pipeline run operations on the cluster orders for 90 days",
            "pgbaton tokens add ci --role operator --clusters orders --for 90d"
        })
final class AddTokenCommand implements Callable<Integer> {

    /** The syntax of the names of tokens, and of clusters. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    private final Pgbaton root;

    @Parameters(
            paramLabel = "NAME",
            description = "The token's name, which the audit log shows as the author.")
    private String name = "";

    @Option(
            names = "--role",
            required = true,
            paramLabel = "ROLE",
            description = "Grant this role: viewer, operator or admin.")
    private AccessRole role = AccessRole.VIEWER;

    @Option(
            names = "--clusters",
            split = ",",
            paramLabel = "NAME",
            description = "Grant the role for these clusters, separated by commas.")
    private List<String> clusters = List.of();

    @Option(
            names = "--all-clusters",
            description = "Grant the role for all present and future clusters.")
    private boolean allClusters;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "Let the token expire after this time, for example 90d (default: never).")
    private @Nullable Duration lifetime;

    @Mixin private final OptionalReason reason = new OptionalReason();

    @Mixin private final Author author = new Author();

    AddTokenCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        List<String> named =
                Stream.concat(clusters.stream(), Stream.ofNullable(root.namedCluster()))
                        .distinct()
                        .sorted()
                        .toList();
        check(named);
        Instant now = root.external().clock().instant();
        ApiToken token =
                new ApiToken(
                        name,
                        role,
                        allClusters ? List.of(ApiToken.ALL_CLUSTERS) : named,
                        author.name(),
                        now,
                        lifetime == null ? null : now.plus(lifetime),
                        null);
        try (Store store = root.store()) {
            String secret =
                    new ApiTokens(store)
                            .add(token, author.requester(reason.text()))
                            .orElseThrow(() ->
                                    new CommandException(
                                            "a token named %s already exists; choose another name, or run: pgbaton tokens revoke %s"
                                                    .formatted(name, name)));
            if (root.json()) {
                root.printJson(Map.of("name", name, "token", secret));
            } else {
                root.out().println(secret);
            }
            named.stream()
                    .filter(cluster -> DeclaredFile.of(store, cluster).current().isEmpty())
                    .forEach(cluster ->
                            root.err()
                                    .println(
                                            "pgbaton: warning: cluster "
                                                    + cluster
                                                    + " is not declared in etcd"));
        }
        return 0;
    }

    private void check(List<String> named) {
        if (allClusters != named.isEmpty()) {
            throw new UsageException("specify either --clusters NAME,NAME or --all-clusters");
        }
        Stream.concat(Stream.of(name), named.stream())
                .filter(word -> !NAME.matcher(word).matches())
                .findFirst()
                .ifPresent(word -> {
                    throw new UsageException(
                            "\""
                                    + word
                                    + "\" is not a valid name; use up to 63 lower-case letters, digits and hyphens");
                });
        if (lifetime != null && lifetime.isZero()) {
            throw new UsageException(
                    "--for must be more than 0s; omit it for a token that does not expire");
        }
    }
}
