package io.pgbaton.cli.node;

import io.pgbaton.cli.Author;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.Reason;
import io.pgbaton.node.StartPermission;
import io.pgbaton.operations.rejoin.StartWithoutEtcd.Decision;
import io.pgbaton.operations.rejoin.StartWithoutEtcd.Result;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code pgbaton node allow-start}. */
@Command(
        name = "allow-start",
        header = "Let a node start while etcd is down, although it cannot prove that this is safe.",
        description = {
            "",
            "For the next hour, node prepare lets the node start unchanged while etcd is unavailable. Synchronous replication stays as it is. First make sure that no other node has been promoted: otherwise two primaries may accept writes. A fenced primary, and one that another node reports as replaced, still do not start. The permission appears in the audit log when etcd is back."
        },
        footer = {
            "# Start the primary pg1 although the standby pg3 is powered off",
            "pgbaton node allow-start --node pg1 --data /srv/pgdata --reason \"pg3 is off\""
        })
final class AllowStartCommand implements Callable<Integer> {

    private final Pgbaton root;

    @Option(
            names = "--node",
            required = true,
            paramLabel = "NAME",
            description = "Let this node start, named as in the cluster file.")
    private String node = "";

    @Option(
            names = "--data",
            required = true,
            paramLabel = "DIRECTORY",
            description = "Store the permission in this data directory.")
    private Path data = Path.of("");

    @Option(
            names = "--bin",
            paramLabel = "DIRECTORY",
            description = "Run psql and postgres from this directory (default: search the PATH).")
    private @Nullable Path bin;

    @Mixin private final Reason reason = new Reason();

    @Mixin private final Author author = new Author();

    AllowStartCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        StartPermission permission = new StartPermission(node, data, bin);
        OptionalInt asOwner = permission.rerunAsOwner();
        if (asOwner.isPresent()) {
            return asOwner.getAsInt();
        }
        Decision decision =
                permission.grant(author.name(), reason.text(), root.external().clock().instant());
        if (root.json()) {
            root.printJson(
                    Map.of(
                            "node",
                            node,
                            "overridden",
                            decision.result() == Result.UNPROVEN,
                            "why",
                            decision.why()));
        } else {
            root.out()
                    .println(
                            (decision.result() == Result.ALLOWED
                                            ? "%s needs no permission to start without etcd: %s"
                                            : "%s may start without etcd for the next hour, although %s")
                                    .formatted(node, decision.why()));
        }
        return 0;
    }
}
