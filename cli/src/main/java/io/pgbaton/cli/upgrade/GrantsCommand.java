package io.pgbaton.cli.upgrade;

import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.NodeQueries;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Versioned;
import picocli.CommandLine.Command;

/** {@code pgbaton major-upgrade grants}. */
@Command(
        name = "grants",
        header = "Print the psql script that a superuser must run before the upgrade.",
        footer = {
            "# Run the script as a superuser on the primary's host",
            "pgbaton major-upgrade grants | psql"
        })
final class GrantsCommand extends ClusterCommand {

    GrantsCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected int run(Store store, String cluster) {
        ClusterSpec spec =
                DeclaredFile.of(store, cluster)
                        .read()
                        .orElseThrow(() ->
                                new CommandException(
                                        "cluster " + cluster + " has no cluster file in etcd"));
        String primary =
                store.get(Key.topology(cluster))
                        .map(Versioned::value)
                        .map(Topology::primary)
                        .orElseThrow(() ->
                                new CommandException("cluster " + cluster + " is not adopted yet"));
        top().out().print(NodeQueries.upgradeGrants(spec, primary));
        return 0;
    }
}
