package io.pgbaton.cli.node;

import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.rejoin.FailoverWait;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code pgbaton node await-failover}. */
@Command(
        name = "await-failover",
        header = "Wait until a crashed server may be restarted automatically.",
        description = {
            "",
            "The packages and the pods run this command after a crash, before node prepare. A standby does not wait. The primary waits until its failover has ended or has been refused, and during an operator's hold. If no coordinator reacts, it waits 30 s longer than failover.silence.",
            "",
            "Exit status: 0 the wait has ended, 1 etcd could not be read. In both cases node prepare decides whether the server may start."
        },
        footer = {
            "# In a supervisor, before it restarts pg1",
            "pgbaton node await-failover --node pg1"
        })
final class AwaitFailoverCommand extends ClusterCommand {

    private static final long POLL_MILLIS = 500;

    @Option(
            names = "--node",
            required = true,
            paramLabel = "NAME",
            description = "The node that has crashed, named as in the cluster file.")
    private String node = "";

    AwaitFailoverCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected int run(Store store, String cluster) {
        FailoverWait wait = new FailoverWait(node, now());
        Optional<String> reported = Optional.empty();
        while (true) {
            Optional<String> reason = wait.reason(ClusterSnapshot.read(store, cluster), now());
            if (reason.isEmpty()) {
                return 0;
            }
            if (!reason.equals(reported)) {
                reported = reason;
                top().err()
                        .println(
                                "pgbaton: "
                                        + node
                                        + " has crashed, and is waiting: "
                                        + reason.get());
                top().err().flush();
            }
            top().external().sleep(POLL_MILLIS);
        }
    }
}
