package io.pgbaton.cluster.domain.request;

import io.pgbaton.cluster.domain.Lsn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The pre-flight report of a forced failover: what it would do and what data it could lose.
 * Creating the report changes nothing.
 *
 * @param from the primary of the latest sealed epoch
 * @param to the node that would be promoted, as far as that is known before it is revoked; null if
 *     no node can be promoted
 * @param checks the pre-flight checks, in the order in which an operator would review them
 * @param nodes the known state of each node
 * @param missing the missing voters that the failover would proceed without
 * @param seenBytes how many more bytes of WAL than the node {@code to} any other node had when it
 *     last responded; null if unknown
 * @param mostBytes the upper bound of the data loss in bytes; null if unknown
 */
public record FailoverReport(
        String from,
        @Nullable String to,
        List<SwitchoverReport.Check> checks,
        List<Line> nodes,
        List<String> missing,
        @Nullable Long seenBytes,
        @Nullable Long mostBytes) {

    /**
     * The known state of one node in the report.
     *
     * @param role the node's role in this failover
     * @param seen when the node last responded
     * @param end the end of its WAL at that time; null if unknown
     */
    public record Line(String node, String role, String seen, @Nullable Lsn end) {}

    public FailoverReport {
        checks = List.copyOf(checks);
        nodes = List.copyOf(nodes);
        missing = List.copyOf(missing);
    }

    /** Returns the pre-flight checks that failed. */
    public List<SwitchoverReport.Check> failedChecks() {
        return checks.stream().filter(check -> !check.passed()).toList();
    }
}
