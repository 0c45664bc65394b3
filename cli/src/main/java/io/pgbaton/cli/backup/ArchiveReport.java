package io.pgbaton.cli.backup;

import io.pgbaton.cli.NodeQueries;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;

/** Warns about missing prerequisites for backups on the nodes when a cluster file is applied. */
public final class ArchiveReport {

    private ArchiveReport() {}

    /**
     * Prints the warnings to standard error. They never cause the file to be rejected.
     *
     * @param before the previously applied cluster file, if any
     */
    public static void printWarnings(Pgbaton root, Optional<ClusterSpec> before, ClusterSpec spec) {
        if (spec.backup() == null) {
            before.filter(old -> old.backup() != null)
                    .ifPresent(old ->
                            root.err()
                                    .println(
                                            "pgbaton: the file no longer configures backups; change archive_command on each node,"
                                                    + " or WAL will accumulate on the next primary (docs/operate/backups.md)"));
            return;
        }
        List<String> needs = NodeQueries.missingPrerequisites(spec);
        if (!needs.isEmpty()) {
            root.out().flush();
            root.err()
                    .println(
                            "pgbaton: the nodes do not meet these requirements for backups (docs/operate/backups.md):\n  "
                                    + String.join("\n  ", needs));
        }
    }
}
