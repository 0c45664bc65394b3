package io.pgbaton.cli.audit;

import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.SinceOption;
import io.pgbaton.cli.Table;
import io.pgbaton.cli.Times;
import io.pgbaton.cli.UsageException;
import io.pgbaton.cluster.domain.AuditEntry;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.audit.AuditLog;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code pgbaton audit}. */
@Command(
        name = "audit",
        header = "Show who requested each operation, when and why, and its result.",
        description = {
            "",
            "The newest 1,000 entries of each cluster are kept. See docs/audit.md for the operations that are recorded."
        },
        footer = {"# Show the operations of the last two hours", "pgbaton audit --since 2h"})
public final class AuditCommand extends ClusterCommand {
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

    public AuditCommand(Pgbaton top) {
        super(top);
    }

    @Override
    protected void check() {
        if (limit < 1) {
            throw new UsageException("--limit must be at least 1");
        }
    }

    @Override
    protected int run(Store store, String cluster) {
        Instant from = since == null ? Instant.MIN : since.from(now());
        List<AuditEntry> matching =
                new AuditLog(store, cluster)
                        .entries().stream().filter(entry -> !entry.time().isBefore(from)).toList();
        List<AuditEntry> entries =
                matching.subList(Math.max(0, matching.size() - limit), matching.size());
        if (top().json()) {
            top().printJson(entries);
            return 0;
        }
        Table table = new Table("TIME", "OPERATION", "AUTHOR", "RESULT", "REASON", "SUMMARY");
        for (AuditEntry entry : entries) {
            table.row(
                    Times.seconds(entry.time()),
                    entry.operation(),
                    entry.author(),
                    entry.result().name().toLowerCase(Locale.ROOT),
                    Objects.requireNonNullElse(entry.reason(), "-"),
                    entry.summary());
        }
        top().out().println(table);
        return 0;
    }
}
