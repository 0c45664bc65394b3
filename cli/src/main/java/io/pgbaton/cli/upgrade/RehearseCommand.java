package io.pgbaton.cli.upgrade;

import io.pgbaton.backup.host.DrillDirectory;
import io.pgbaton.cli.Author;
import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Progress;
import io.pgbaton.cluster.domain.upgrade.UpgradeRehearsal;
import io.pgbaton.cluster.store.ConfirmedWrite;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.upgrade.SchemaRehearsal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton major-upgrade rehearse}. */
@Command(
        name = "rehearse",
        header = "Test the upgrade on a copy of the cluster's schema, without data.",
        description = {
            "",
            "Run this command as PostgreSQL's system user, on a database host that has both versions"
                    + " installed. It runs pg_upgrade on the schema, and publishes the schema for logical replication on"
                    + " both versions, in isolated temporary servers. The cluster is only read.",
            "",
            "The command connects to the server as psql does, using PGHOST, PGPORT and PGUSER if they are set.",
            "",
            "Exit status: 0 the schema can be upgraded, 1 otherwise."
        },
        footer = {
            "# Test whether the schema can be upgraded to PostgreSQL 18",
            "pgbaton major-upgrade rehearse --to 18"
        })
final class RehearseCommand extends ClusterCommand {

    @Option(
            names = "--to",
            required = true,
            paramLabel = "VERSION",
            converter = MajorVersion.class,
            description = "Test the upgrade to this major version.")
    private int to;

    @Option(
            names = "--folder",
            paramLabel = "DIRECTORY",
            description =
                    "Create the temporary schema-only copy in this directory (default: /tmp).")
    private Path directory = Path.of(System.getProperty("java.io.tmpdir", "/tmp"));

    @Mixin private final Author author = new Author();

    RehearseCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected int run(Store store, String cluster) {
        ActiveSide serving = ActiveSide.of(store, cluster, to);
        Progress progress = new Progress(top());
        List<String> found;
        try (DrillDirectory scratch = DrillDirectory.createIn(directory)) {
            found =
                    new SchemaRehearsal(
                                    scratch.data(),
                                    reach(),
                                    serving.spec().credentials().control().user(),
                                    serving.survey().major(),
                                    to,
                                    progress::printStep)
                            .run(serving.survey().system());
        }
        UpgradeRehearsal rehearsal = new UpgradeRehearsal(author.name(), now(), to, found);
        Key<UpgradeRehearsal> key = Key.rehearsal(cluster);
        ConfirmedWrite.put(store, key, store.get(key), rehearsal);
        if (top().json()) {
            top().printJson(rehearsal);
        } else {
            found.forEach(complaint -> top().out().println("  " + complaint));
            top().out()
                    .println(
                            found.isEmpty()
                                    ? "PostgreSQL %d accepts the schema of %s"
                                            .formatted(to, cluster)
                                    : "fix these problems, then run the rehearsal again");
        }
        return found.isEmpty() ? 0 : 1;
    }

    private static Map<String, String> reach() {
        return System.getenv().entrySet().stream()
                .filter(variable -> variable.getKey().matches("PG[A-Z]+"))
                .filter(variable -> !variable.getKey().startsWith("PGBATON"))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
