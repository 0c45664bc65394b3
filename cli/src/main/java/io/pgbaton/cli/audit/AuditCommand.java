package io.pgbaton.cli.audit;

import io.pgbaton.cli.OperationCommand;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.SinceOption;
import io.pgbaton.cli.Table;
import io.pgbaton.cli.Times;
import io.pgbaton.cli.UsageException;
import io.pgbaton.cli.gateway.GatewayClient;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import io.pgbaton.operations.requests.ClusterOperations;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code pgbaton audit}. */
@Command(
        name = "audit",
        header = "Show who requested each operation, when and why, and its result.",
        description = {
            "",
            "The newest 1,000 entries of each cluster are kept. See docs/operate/monitoring.md for the operations that are recorded."
        },
        footer = {"# Show the operations of the last two hours", "pgbaton audit --since 2h"})
public final class AuditCommand extends OperationCommand {
    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Show only the newest N entries (default: all).")
    private int limit = Integer.MAX_VALUE;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Show only the entries since a timestamp, or of a period such as 2h.")
    private @Nullable SinceOption since;

    @Option(
            names = "--global",
            description =
                    "Show the operations that belong to no cluster, such as changes to tokens and receivers.")
    private boolean global;

    public AuditCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected void check() {
        if (limit < 1) {
            throw new UsageException("--limit must be at least 1");
        }
        if (global && top().namedCluster() != null) {
            throw new UsageException("--global cannot be combined with --cluster");
        }
    }

    @Override
    protected String cluster(GatewayClient gateway) {
        return global ? AuditLog.GLOBAL : super.cluster(gateway);
    }

    /** The log of a removed cluster remains, and can be selected by name. */
    @Override
    protected String cluster(Store store) {
        String named = global ? AuditLog.GLOBAL : top().namedCluster();
        return named != null
                        && (global || !new AuditLog(store, named).list(Instant.EPOCH, 1).isEmpty())
                ? named
                : super.cluster(store);
    }

    @Override
    protected int run(ClusterOperations operations) {
        List<OperationRecord> entries =
                operations.audit(since == null ? Instant.EPOCH : since.from(now()), limit);
        if (top().json()) {
            top().printJson(entries);
            return 0;
        }
        Table table =
                new Table("TIME", "OPERATION", "AUTHOR", "LOGIN", "RESULT", "REASON", "DETAILS");
        for (OperationRecord entry : entries) {
            table.row(
                    Times.seconds(entry.time()),
                    entry.type(),
                    entry.author(),
                    entry.authentication(),
                    entry.result().name().toLowerCase(Locale.ROOT),
                    Objects.requireNonNullElse(entry.reason(), "-"),
                    details(entry));
        }
        top().out().println(table);
        return 0;
    }

    private static String details(OperationRecord entry) {
        return Stream.concat(Stream.of(entry.summary()), Stream.ofNullable(entry.detail()))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "))
                .replaceAll("\\s*\\R\\s*", " ");
    }
}
