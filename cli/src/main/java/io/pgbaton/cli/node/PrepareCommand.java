package io.pgbaton.cli.node;

import io.pgbaton.cli.CommandException;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.ParameterReport;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.UnknownEngine;
import io.pgbaton.cluster.store.DeclaredFile;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.Versioned;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalInt;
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

    private final Pgbaton top;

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
                    "After a site failover, do not save a copy of a data directory with commits that the new active site lacks (docs/sites.md).")
    private boolean discard;

    private String told = "";

    PrepareCommand(Pgbaton top) {
        this.top = top;
    }

    @Override
    public Integer call() {
        DataDirectory directory = new DataDirectory(data);
        directory.check();
        OptionalInt asOwner = DataOwner.of(directory.data()).rerunAsOwner();
        if (asOwner.isPresent()) {
            return asOwner.getAsInt();
        }
        directory.requireStopped();
        directory.removeCopyMark();
        finishFirstCopy(directory);
        if (directory.wasInterrupted()) {
            tell("is resuming an interrupted run");
        }
        PrepareOptions options = new PrepareOptions(node, data, bin, reclone, discard);
        if (ReleasedData.mayStart(directory, node)) {
            tell("starts without etcd: its cluster was removed from pgbaton");
            new StartParameters(directory, options.newBinaries(), this::tell).prepare(Map.of());
            return 0;
        }
        try (Store store = top.store()) {
            PreparationLoop.End end =
                    new PreparationLoop(top, store, directory, options, this::tell).prepare();
            if (end.exitStatus == 0) {
                boolean withEtcd = end == PreparationLoop.End.START;
                StartParameters parameters =
                        new StartParameters(directory, options.newBinaries(), this::tell);
                parameters.keepLimitsOfStandbys(node, withEtcd ? parameterReport(store) : null);
                parameters.prepare(withEtcd ? declaredParameters(store) : Map.of());
                if (withEtcd) {
                    StartTokens.issue(
                            store,
                            () -> top.cluster(store),
                            node,
                            directory.data(),
                            now(),
                            this::tell);
                }
            }
            return end.exitStatus;
        } catch (UnknownEngine e) {
            tell("is left unchanged: " + e.getMessage());
            return 0;
        }
    }

    private Map<String, String> declaredParameters(Store store) {
        try {
            return DeclaredFile.of(store, top.cluster(store))
                    .readIfParsable()
                    .<Map<String, String>>map(ClusterSpec::parameters)
                    .orElse(Map.of());
        } catch (StoreUnavailable | CommandException e) {
            // The node's own record is enough for a rollback.
            return Map.of();
        }
    }

    private @Nullable ParameterReport parameterReport(Store store) {
        try {
            return store.get(Key.parameters(top.cluster(store))).map(Versioned::value).orElse(null);
        } catch (StoreUnavailable | CommandException e) {
            return null;
        }
    }

    private void finishFirstCopy(DataDirectory directory) {
        FirstCopy copy = new FirstCopy(directory.data());
        while (copy.wasInterrupted()) {
            boolean finished =
                    directory.withLock(
                            this::tell,
                            () -> {
                                if (copy.wasInterrupted()) {
                                    copy.finish();
                                }
                                return true;
                            });
            if (!finished) {
                top.external().sleep(PreparationLoop.POLL_MILLIS);
            }
        }
    }

    private Instant now() {
        return top.external().clock().instant();
    }

    private void tell(String what) {
        if (!what.equals(told)) {
            told = what;
            top.err().println("pgbaton: " + node + " " + what);
            top.err().flush();
        }
    }
}
