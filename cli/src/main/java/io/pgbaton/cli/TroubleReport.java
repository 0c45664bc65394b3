package io.pgbaton.cli;

import io.pgbaton.backup.BackupTrouble;
import io.pgbaton.cluster.spec.InvalidSpec;
import io.pgbaton.cluster.store.StoreRefuses;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.operations.orders.OrderTrouble;
import picocli.CommandLine;

/**
 * Prints the exception that ended a command as a one-line error, with a stack trace only if {@code
 * --verbose} is given.
 */
final class TroubleReport implements CommandLine.IExecutionExceptionHandler {

    private final Pgbaton top;

    TroubleReport(Pgbaton top) {
        this.top = top;
    }

    @Override
    public int handleExecutionException(
            Exception e, CommandLine commandLine, CommandLine.ParseResult parsed) {
        String said =
                switch (e) {
                    case Trouble t -> "pgbaton: " + t.getMessage();
                    case OrderTrouble o -> "pgbaton: " + o.getMessage();
                    case BackupTrouble b -> "pgbaton: " + b.getMessage();
                    case WrongUsage u ->
                            "pgbaton: "
                                    + u.getMessage()
                                    + "; see: "
                                    + commandLine.getCommandSpec().qualifiedName()
                                    + " --help";
                    case InvalidSpec i -> i.getMessage();
                    case StoreRefuses r -> "pgbaton: etcd: " + r.getMessage();
                    case StoreUnavailable s ->
                            "pgbaton: etcd has no quorum or is unreachable at "
                                    + String.join(",", top.etcd())
                                    + ": pgbaton cannot fail over and demotes no primary; start the etcd members, or"
                                    + " correct --etcd (use https:// if they use TLS)";
                    default ->
                            "pgbaton: unexpected error: "
                                    + e
                                    + "; run the command again with --verbose and report the output";
                };
        top.err().println(said);
        if (top.verbose()) {
            e.printStackTrace(top.err());
        }
        return e instanceof WrongUsage ? CommandLine.ExitCode.USAGE : CommandLine.ExitCode.SOFTWARE;
    }
}
