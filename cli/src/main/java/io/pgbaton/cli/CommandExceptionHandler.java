package io.pgbaton.cli;

import io.pgbaton.backup.BackupException;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.store.StoreAccessDenied;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.node.PreparationException;
import io.pgbaton.operations.requests.RequestFailedException;
import picocli.CommandLine;

/**
 * Prints the exception that ended a command as a one-line error, with a stack trace only if {@code
 * --verbose} is given.
 */
final class CommandExceptionHandler implements CommandLine.IExecutionExceptionHandler {

    private final Pgbaton root;

    CommandExceptionHandler(Pgbaton root) {
        this.root = root;
    }

    @Override
    public int handleExecutionException(
            Exception e, CommandLine commandLine, CommandLine.ParseResult parsed) {
        String output =
                switch (e) {
                    case CommandException t -> "pgbaton: " + t.getMessage();
                    case RequestFailedException o -> "pgbaton: " + o.getMessage();
                    case PreparationException p -> "pgbaton: " + p.getMessage();
                    case BackupException b -> "pgbaton: " + b.getMessage();
                    case UsageException u ->
                            "pgbaton: "
                                    + u.getMessage()
                                    + "; see: "
                                    + commandLine.getCommandSpec().qualifiedName()
                                    + " --help";
                    case InvalidSpec i -> i.getMessage();
                    case StoreAccessDenied r -> "pgbaton: etcd: " + r.getMessage();
                    case StoreUnavailable s ->
                            "pgbaton: etcd has no quorum or is unreachable at "
                                    + String.join(",", root.etcd())
                                    + ": pgbaton cannot fail over and demotes no primary; start the etcd members, or"
                                    + " correct --etcd (use https:// if they use TLS)";
                    default ->
                            "pgbaton: unexpected error: "
                                    + e
                                    + "; run the command again with --verbose and report the output";
                };
        root.err().println(output);
        if (root.verbose()) {
            e.printStackTrace(root.err());
        }
        return e instanceof UsageException
                ? CommandLine.ExitCode.USAGE
                : CommandLine.ExitCode.SOFTWARE;
    }
}
