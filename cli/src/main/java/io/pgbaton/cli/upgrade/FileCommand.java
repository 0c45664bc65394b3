package io.pgbaton.cli.upgrade;

import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Store;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code pgbaton major-upgrade file}. */
@Command(
        name = "file",
        header = "Print the current cluster file, which lists the nodes of the active version.",
        description = {
            "",
            "Each version has its own nodes, so the cluster file changes with a switchover or switchback.",
            "",
            "With --to, the command prints the file that the new servers would get. To run them on other"
                    + " hosts, edit that file and pass it to pgbaton major-upgrade start -f."
        },
        footer = {
            "# Write the cluster file for the new servers, in order to edit it",
            "pgbaton major-upgrade file --to 18 > orders-18.yaml"
        })
final class FileCommand extends ClusterCommand {

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            converter = MajorVersion.class,
            description =
                    "Print the file for the new servers of this major version, before they are created.")
    private @Nullable Integer to;

    FileCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected int run(Store store, String cluster) {
        String yaml = to == null ? inForce(store, cluster) : next(store, cluster, to);
        top().out().println(yaml.stripTrailing());
        return 0;
    }

    private static String next(Store store, String cluster, int to) {
        return ActiveSide.of(store, cluster, to).newClusterFile(to);
    }

    private static String inForce(Store store, String cluster) {
        return DeclaredFile.of(store, cluster)
                .current()
                .orElseThrow(() ->
                        new CommandException("cluster " + cluster + " has no cluster file in etcd"))
                .yaml();
    }
}
