package io.pgbaton.cli.apply;

import io.pgbaton.cli.OneLine;
import io.pgbaton.cli.UsageException;
import io.pgbaton.operations.apply.Trust;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code apply} that override the identification of a server. */
final class TrustOptions {

    @Option(
            names = "--trust",
            paramLabel = "NODE",
            split = ",",
            description =
                    "Accept the server at this node's address although pgbaton cannot prove that it is the node. A copy with older data can lose commits. Requires --reason; listed by pgbaton history.")
    private List<String> nodes = List.of();

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            converter = OneLine.class,
            description = "State the reason, which is recorded with the author in the audit log.")
    private @Nullable String reason;

    /**
     * Returns the override.
     *
     * @throws UsageException if {@code --trust} is given without a reason
     */
    Trust trust() {
        if (!nodes.isEmpty() && reason == null) {
            throw new UsageException("--trust NODE and --reason TEXT must be given together");
        }
        return nodes.isEmpty() || reason == null ? Trust.NONE : new Trust(nodes, reason);
    }

    @Nullable String reason() {
        return reason;
    }
}
