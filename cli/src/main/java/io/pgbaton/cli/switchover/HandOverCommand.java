package io.pgbaton.cli.switchover;

import io.pgbaton.cli.ClusterCommand;
import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.operations.requests.EtcdOperations;
import io.pgbaton.operations.requests.OperationWait;
import io.pgbaton.operations.requests.PlannedStop;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code pgbaton node hand-over}. */
@Command(
        name = "hand-over",
        header = "Switch over if a node is the primary, because its server is about to be stopped.",
        description = {
            "",
            "The packages and the pods run this command before each stop of the primary. Unlike after pgbaton switchover, the coordinator leaves the old primary a minute to stop, instead of restarting it. There is no switchover during an operator's hold or an in-place restore, or if a new primary could not accept writes without this node.",
            "",
            "Exit status: 0 the node has handed over, or is not to do so; 1 the switchover failed, and may be tried again."
        },
        footer = {"# Before pg1 is stopped with pg_ctl", "pgbaton node hand-over --node pg1"})
public final class HandOverCommand extends ClusterCommand {

    @Option(
            names = "--node",
            required = true,
            paramLabel = "NAME",
            description = "The node that is about to be stopped, named as in the cluster file.")
    private String node = "";

    @Option(
            names = "--drain-timeout",
            paramLabel = "TIME",
            description =
                    "Wait this long for running transactions, and then terminate their sessions (default: 20s).")
    private Duration wait = Duration.ofSeconds(20);

    public HandOverCommand(Pgbaton root) {
        super(root);
    }

    @Override
    protected void check() {
        DrainOptions.requireInRange(wait);
    }

    @Override
    protected int run(Store store, String cluster) {

        return switch (PlannedStop.of(ClusterSnapshot.read(store, cluster), node, wait, now())) {
            case PlannedStop.StopNow(String why) -> {
                if (top().json()) {
                    top().printJson(Map.of("node", node, "why", why));
                } else {
                    top().out().println(node + " does not hand over: " + why);
                }
                yield 0;
            }
            case PlannedStop.SwitchOver plan -> {
                EtcdOperations operations = new EtcdOperations(store, cluster, this::now);
                yield new SwitchoverOutput(top(), cluster)
                        .printResult(
                                new OperationWait(operations, this::now, top().external()::sleep)
                                        .await(operations.submit(plan, node), _ -> {})
                                        .request(SwitchoverRequest.class));
            }
        };
    }
}
