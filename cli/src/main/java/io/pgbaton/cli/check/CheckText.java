package io.pgbaton.cli.check;

import io.pgbaton.check.CheckReport;
import io.pgbaton.check.ClusterCheck;
import io.pgbaton.cli.Table;
import io.pgbaton.cluster.spec.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Formats the results of {@code pgbaton check} as text. */
final class CheckText {

    private static final int WIDTH = 100;

    /** The closing note on what the check cannot determine through SQL, whatever the role. */
    private static final String NOT_CHECKED_NOTE =
            "Not checked: how clients find a new primary, how an old one is fenced, a failover manager's configuration store, whether"
                    + " the servers share a host or a disk, backups, and sessions that lower synchronous_commit themselves.";

    private CheckText() {}

    static String of(CheckReport report) {
        List<String> parts = new ArrayList<>(List.of(wrapped("", report.summary()), nodes(report)));
        if (!report.findings().isEmpty()) {
            parts.add(list("Findings, most severe first:", report.findings()));
        }
        if (!report.unknown().isEmpty()) {
            parts.add(list("Could not be determined:", report.unknown()));
        }
        if (report.verdict() == CheckReport.Verdict.GOOD) {
            parts.add("No problems were found.");
        }
        parts.add(wrapped("", NOT_CHECKED_NOTE));
        parts.add(wrapped("", "Next step: " + NextStep.of(report)));
        return String.join("\n\n", parts);
    }

    /** Returns a one-line error message that says why no server could be queried. */
    static String of(ClusterCheck.Unseen unseen) {
        String causes =
                unseen.causes().entrySet().stream()
                        .map(cause -> String.join(", ", cause.getValue()) + ": " + cause.getKey())
                        .collect(Collectors.joining("; "));
        return sanitize("no server could be queried: " + causes + advice(unseen, causes));
    }

    private static String advice(ClusterCheck.Unseen unseen, String causes) {
        if (unseen.password()) {
            return "; supply the password with -W, PGPASSWORD or ~/.pgpass, and the role with -U";
        }
        return causes.contains("; ") ? "" : "; try the same connection parameters with psql";
    }

    private static String nodes(CheckReport report) {
        Table table = new Table("NODE", "ADDRESS", "VERSION", "ROLE", ">BEHIND", "");
        for (CheckReport.Node node : report.nodes()) {
            String role =
                    node.role()
                            + (node.follows() == null ? "" : " of " + node.follows())
                            + (node.synchronous() ? ", synchronous" : "");
            Long behind = node.behindBytes();
            String unknown = node.role() == CheckReport.Role.PRIMARY ? "" : "unknown";
            table.row(
                    sanitize(node.name()),
                    sanitize(node.address()),
                    String.valueOf(node.version()),
                    sanitize(role),
                    behind == null ? unknown : Quantity.formatSize(behind),
                    sanitize(Objects.requireNonNullElse(node.hindrance(), "")));
        }
        return table.toString();
    }

    private static String list(String heading, List<CheckReport.Finding> findings) {
        StringBuilder text = new StringBuilder(heading);
        for (CheckReport.Finding finding : findings) {
            String nodes =
                    finding.nodes().isEmpty() ? "" : String.join(", ", finding.nodes()) + ": ";
            text.append('\n')
                    .append(
                            wrapped(
                                    "  %-9s ".formatted(finding.severity()),
                                    nodes + finding.text()));
        }
        return text.toString();
    }

    private static String wrapped(String head, String text) {
        StringBuilder lines = new StringBuilder();
        StringBuilder line = new StringBuilder(head);
        for (String word : sanitize(text).split(" ", -1)) {
            if (line.length() > head.length() && line.length() + word.length() > WIDTH) {
                lines.append(line.toString().stripTrailing()).append('\n');
                line = new StringBuilder(" ".repeat(head.length()));
            }
            line.append(word).append(' ');
        }
        return lines.append(line.toString().stripTrailing()).toString();
    }

    /**
     * Replaces control characters, so that a crafted database or role name cannot send escape
     * sequences to the user's terminal.
     */
    static String sanitize(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cf}]", "?");
    }
}
