package io.pgbaton.cli.check;

import io.pgbaton.check.CheckReport;
import io.pgbaton.operations.adoption.ServerVersion;
import java.util.Objects;

/** Recommends what to do after {@code pgbaton check}. */
final class NextStep {

    private NextStep() {}

    static String of(CheckReport report) {
        if (report.primary() == null) {
            return "make sure that exactly one primary responds, and run this check again.";
        }
        String first =
                report.verdict() == CheckReport.Verdict.CRITICAL
                        ? "fix the critical findings. Then "
                        : "";
        return first + forCluster(report);
    }

    private static String forCluster(CheckReport report) {
        String manager = Objects.requireNonNullElse(report.manager(), "");
        if (manager.equals("pgbaton")) {
            return "run pgbaton status, and test a switchover with pgbaton switchover --dry-run.";
        }
        if (manager.equals("CloudNativePG") || manager.equals("a cloud provider")) {
            return "test a failover with the tools of %s; pgbaton cannot take over these servers."
                    .formatted(manager);
        }
        if (report.nodes().stream().anyMatch(node -> node.version() < ServerVersion.OLDEST_MAJOR)) {
            return "upgrade to PostgreSQL %d or later if pgbaton is to perform the failovers (docs/start/support.md)."
                    .formatted(ServerVersion.OLDEST_MAJOR);
        }
        if (report.nodes().size() < 2) {
            return "add a standby, or make the existing one reachable, and run this check again.";
        }
        return switch (manager) {
            case "" ->
                    "write a cluster file with pgbaton check --write cluster.yaml, and follow docs/install/servers.md to get automatic failover.";
            case "Patroni" ->
                    "declare the cluster with engine: patroni (docs/operate/patroni.md), and run pgbaton migrate from-patroni --dry-run to see whether pgbaton can take over the failovers.";
            default ->
                    "follow docs/install/servers.md if pgbaton is to replace %s, and disable that manager's failover before you run pgbaton apply."
                            .formatted(manager);
        };
    }
}
