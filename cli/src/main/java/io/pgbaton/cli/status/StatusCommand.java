package io.pgbaton.cli.status;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cli.gateway.GatewayClient;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreAccessDenied;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.operations.requests.RequestFailedException;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.HealthProblems;
import io.pgbaton.operations.status.StatusReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code pgbaton status}. */
@Command(
        name = "status",
        header =
                "Show a cluster's nodes, pools, quorum rule, active coordinator, holds and refusals.",
        description = {
            "",
            "The recorded state comes from etcd, and the nodes' health from the health-monitors registered"
                    + " there. \"down (3/3 vantages)\" means that 3 of the 3 configured monitoring locations report this"
                    + " state. For a node, EPOCH is the latest epoch that it has accepted (its promise). For a pool, it is"
                    + " the epoch of the primary that the pool was last routed to.",
            "",
            "If etcd has no quorum, the command reports that, queries only the health-monitors in --monitors, and exits with status 1."
        },
        footer = {
            "# Show the status of the cluster orders",
            "pgbaton status --cluster orders",
            "# Wait up to five minutes until the cluster is healthy",
            "pgbaton status --wait 5m"
        })
public final class StatusCommand implements Callable<Integer> {

    private static final long LOOK_EVERY_MILLIS = 500;

    private final Pgbaton top;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description =
                    "Wait up to this long until the cluster is healthy: all components are working, no alert is firing, and there is no"
                            + " hold or operation in progress. Otherwise print the reasons and exit with status 1. 0s checks once.")
    private @Nullable Duration wait;

    public StatusCommand(Pgbaton top) {
        this.top = top;
    }

    @Override
    public Integer call() {
        Optional<GatewayClient> selected = top.gateway();
        if (selected.isPresent()) {
            try (GatewayClient gateway = selected.get()) {
                return show(() -> gateway.status(gateway.cluster(top.namedCluster())));
            }
        }
        try (Store store = top.store()) {
            return show(() -> reader().read(store, top.cluster(store)));
        } catch (StoreUnavailable e) {
            return withoutStore(e);
        }
    }

    private int show(Supplier<ClusterStatus> source) {
        ClusterStatus status = wait == null ? source.get() : awaitHealthy(source, wait);
        if (top.json()) {
            top.printJson(status);
        } else {
            top.out().println(StatusText.of(status));
        }
        if (!status.quorum()) {
            top.out().flush();
            top.err().println("pgbaton: " + StatusText.NO_QUORUM);
            return 1;
        }
        return wait == null ? 0 : judged(status);
    }

    /**
     * Polls until the cluster is healthy or the time is up, and returns the last status. Tolerates
     * an outage of etcd or the gateway before the last poll.
     */
    private ClusterStatus awaitHealthy(Supplier<ClusterStatus> source, Duration patience) {
        Instant end = top.external().clock().instant().plus(patience);
        while (true) {
            boolean last = !top.external().clock().instant().isBefore(end);
            try {
                ClusterStatus status = source.get();
                if (last || (status.quorum() && HealthProblems.of(status).isEmpty())) {
                    return status;
                }
            } catch (StoreUnavailable e) {
                if (last || e instanceof StoreAccessDenied) {
                    throw e;
                }
            } catch (RequestFailedException e) {
                if (last || e.kind() != RequestFailedException.Kind.UNAVAILABLE) {
                    throw e;
                }
            }
            top.external().sleep(LOOK_EVERY_MILLIS);
        }
    }

    private int judged(ClusterStatus status) {
        List<String> shortcomings = HealthProblems.of(status);
        if (shortcomings.isEmpty()) {
            return 0;
        }
        top.out().flush();
        top.err().println("pgbaton: cluster " + status.cluster() + " is not healthy:");
        shortcomings.forEach(line -> top.err().println("  " + line));
        return 1;
    }

    private StatusReader reader() {
        return new StatusReader(top::observations, top.external().clock().instant());
    }

    private int withoutStore(StoreUnavailable why) {
        StatusReader reader = reader();
        List<ClusterStatus> seen = reader.readWithoutEtcd(top.monitors(), top.namedCluster());
        if (top.json()) {
            seen.forEach(top::printJson);
        } else {
            seen.forEach(status -> top.out().println(StatusText.of(status) + "\n"));
        }
        top.out().flush();
        if (why instanceof StoreAccessDenied) {
            top.err().println("pgbaton: etcd: " + why.getMessage());
        } else {
            top.err().println("pgbaton: " + StatusText.NO_QUORUM);
            top.err()
                    .println(
                            "tried: "
                                    + String.join(",", top.etcd())
                                    + "; start the etcd members, or correct --etcd");
        }
        if (top.monitors().isEmpty()) {
            top.err()
                    .println(
                            "to see the nodes without etcd, list the health-monitors in --monitors"
                                    + " host:port,host:port or in PGBATON_MONITORS");
        } else if (seen.isEmpty()) {
            reader.notes().forEach(top.err()::println);
            top.err()
                    .println(
                            "no health-monitor reported a cluster; list running ones in --monitors host:port");
        }
        return 1;
    }
}
