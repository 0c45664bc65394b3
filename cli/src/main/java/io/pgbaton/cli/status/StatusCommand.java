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

    private static final long POLL_MILLIS = 500;

    private final Pgbaton root;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description =
                    "Wait up to this long until the cluster is healthy: all components are working, no alert is firing, and there is no"
                            + " hold or operation in progress. Otherwise print the reasons and exit with status 1. 0s checks once.")
    private @Nullable Duration wait;

    public StatusCommand(Pgbaton root) {
        this.root = root;
    }

    @Override
    public Integer call() {
        Optional<GatewayClient> selected = root.gateway();
        if (selected.isPresent()) {
            try (GatewayClient gateway = selected.get()) {
                return show(() -> gateway.status(gateway.cluster(root.namedCluster())));
            }
        }
        try (Store store = root.store()) {
            return show(() -> reader().read(store, root.cluster(store)));
        } catch (StoreUnavailable e) {
            return withoutStore(e);
        }
    }

    private int show(Supplier<ClusterStatus> source) {
        ClusterStatus status = wait == null ? source.get() : awaitHealthy(source, wait);
        if (root.json()) {
            root.printJson(status);
        } else {
            root.out().println(StatusText.of(status));
        }
        if (!status.quorum()) {
            root.out().flush();
            root.err().println("pgbaton: " + StatusText.NO_QUORUM);
            return 1;
        }
        return wait == null ? 0 : judged(status);
    }

    /**
     * Polls until the cluster is healthy or the time is up, and returns the last status. Tolerates
     * an outage of etcd or the gateway before the last poll.
     */
    private ClusterStatus awaitHealthy(Supplier<ClusterStatus> source, Duration timeout) {
        Instant end = root.external().clock().instant().plus(timeout);
        while (true) {
            boolean last = !root.external().clock().instant().isBefore(end);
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
            root.external().sleep(POLL_MILLIS);
        }
    }

    private int judged(ClusterStatus status) {
        List<String> shortcomings = HealthProblems.of(status);
        if (shortcomings.isEmpty()) {
            return 0;
        }
        root.out().flush();
        root.err().println("pgbaton: cluster " + status.cluster() + " is not healthy:");
        shortcomings.forEach(line -> root.err().println("  " + line));
        return 1;
    }

    private StatusReader reader() {
        return new StatusReader(root::observations, root.external().clock().instant());
    }

    private int withoutStore(StoreUnavailable why) {
        StatusReader reader = reader();
        List<ClusterStatus> seen = reader.readWithoutEtcd(root.monitors(), root.namedCluster());
        if (root.json()) {
            seen.forEach(root::printJson);
        } else {
            seen.forEach(status -> root.out().println(StatusText.of(status) + "\n"));
        }
        root.out().flush();
        if (why instanceof StoreAccessDenied) {
            root.err().println("pgbaton: etcd: " + why.getMessage());
        } else {
            root.err().println("pgbaton: " + StatusText.NO_QUORUM);
            root.err()
                    .println(
                            "tried: "
                                    + String.join(",", root.etcd())
                                    + "; start the etcd members, or correct --etcd");
        }
        if (root.monitors().isEmpty()) {
            root.err()
                    .println(
                            "to see the nodes without etcd, list the health-monitors in --monitors"
                                    + " host:port,host:port or in PGBATON_MONITORS");
        } else if (seen.isEmpty()) {
            reader.notes().forEach(root.err()::println);
            root.err()
                    .println(
                            "no health-monitor reported a cluster; list running ones in --monitors host:port");
        }
        return 1;
    }
}
