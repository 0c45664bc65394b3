package io.pgbaton.cli.node;

import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.node.NodePreparation;
import io.pgbaton.node.PreparationContext;
import io.pgbaton.node.PreparationException;
import io.pgbaton.node.PrepareOptions;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code pgbaton node prepare}. */
@Command(
        name = "prepare",
        header =
                "Prepare a data directory before PostgreSQL starts: turn an old primary into a standby.",
        description = {
            "",
            "The current primary starts unchanged. So does a standby, unless it is recorded as having diverged from the"
                    + " primary's timeline. An old primary is rewound with pg_rewind and becomes a standby. The command waits instead"
                    + " of guessing while a failover that does not need this node is in progress. While etcd is unreachable, a standby starts, and the primary starts if all other nodes confirm that it has not been replaced. A node"
                    + " that was killed during its promotion is made a standby again. An empty or missing data directory gets a base"
                    + " backup of the primary. Run the command as the owner of the data directory, or as root, which switches to that"
                    + " user, for example from systemd's ExecStartPre.",
            "",
            "Exit status: 0 PostgreSQL may be started, 1 it must not be started, 3 the node has no data and there is no"
                    + " adopted cluster to clone: create a database (initdb) or a standby (pg_basebackup)."
        },
        footer = {
            "# Prepare the node pg1 before PostgreSQL starts",
            "pgbaton node prepare --node pg1 --data /srv/pgdata --bin /usr/lib/postgresql/17/bin",
            "# Take a new base backup if pg_rewind cannot repair the node",
            "pgbaton node prepare --node pg1 --data /srv/pgdata --reclone"
        })
final class PrepareCommand implements Callable<Integer> {

    private final Pgbaton root;

    @Option(
            names = "--node",
            required = true,
            paramLabel = "NAME",
            description = "Prepare this node, named as in the cluster file.")
    private String node = "";

    @Option(
            names = "--data",
            required = true,
            paramLabel = "DIRECTORY",
            description =
                    "Use this data directory. It is renamed temporarily while it is modified.")
    private Path data = Path.of("");

    @Option(
            names = "--bin",
            paramLabel = "DIRECTORY",
            description =
                    "Run pg_rewind, pg_basebackup and pg_controldata from this directory (default: search the PATH).")
    private @Nullable Path bin;

    @Option(
            names = "--reclone",
            description =
                    "Delete the node's data and take a new base backup if pg_rewind cannot repair"
                            + " it (default: follow rejoin.reclone in the cluster file).")
    private boolean reclone;

    @Option(
            names = "--discard",
            description =
                    "After a forced failover, do not save a copy of a data directory with acknowledged commits that the new primary lacks.")
    private boolean discard;

    PrepareCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        PreparationContext context =
                new PreparationContext(
                        root::store,
                        root.namedCluster(),
                        this::cluster,
                        root.external().clock(),
                        root.external()::sleep);
        return new NodePreparation(
                        context,
                        new PrepareOptions(node, data, bin, reclone, discard),
                        this::printProgress)
                .run();
    }

    private String cluster(Store store) {
        try {
            return root.cluster(store);
        } catch (CommandException e) {
            throw new PreparationException(String.valueOf(e.getMessage()), e);
        }
    }

    private void printProgress(String what) {
        root.err().println("pgbaton: " + node + " " + what);
        root.err().flush();
    }
}
