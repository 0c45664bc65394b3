package io.pgbaton.cli.status;

import io.pgbaton.cli.Pgbaton;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreRefuses;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.Shortcomings;
import io.pgbaton.operations.status.StatusReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code pgbaton status}. */
@Command(
        name = "status",
        header =
                "Shows a cluster: nodes, pools, rule in force, who decides, what is held or refused.",
        description = {
            "",
            "What is decided is read from etcd; how the nodes are, from the health-monitors that are"
                    + " registered there. \"down (3/3 vantages)\" tells how many of the named vantages"
                    + " see it so. EPOCH of a node is that of its promise, of a pool that of the"
                    + " primary it was brought to.",
            "",
            "When etcd has no quorum this is said, the monitors of --monitors are asked alone, and the"
                    + " exit status is 1."
        })
public final class StatusCommand implements Callable<Integer> {

    private static final long LOOK_EVERY_MILLIS = 500;

    private final Pgbaton top;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            description =
                    "Wait until the cluster is well: all its parts are seen at work, no alert stands, nothing"
                            + " is held or under way. If it is not after this time, say why, with exit"
                            + " status 1; 0s: look once.")
    private @Nullable Duration wait;

    public StatusCommand(Pgbaton top) {
        this.top = top;
    }

    @Override
    public Integer call() {
        try (Store store = top.store()) {
            ClusterStatus status = wait == null ? look(store) : awaited(store, wait);
            if (top.json()) {
                top.printJson(status);
            } else {
                top.out().println(StatusText.of(status));
            }
            return wait == null ? 0 : judged(status);
        } catch (StoreUnavailable e) {
            return withoutStore(e);
        }
    }

    private ClusterStatus look(Store store) {
        return reader().read(store, top.cluster(store));
    }

    /**
     * Polls until the cluster is healthy or the time is up, and returns the last status. Tolerates
     * an etcd outage before the last poll.
     */
    private ClusterStatus awaited(Store store, Duration patience) {
        Instant end = top.external().clock().instant().plus(patience);
        while (true) {
            boolean last = !top.external().clock().instant().isBefore(end);
            try {
                ClusterStatus status = look(store);
                if (last || Shortcomings.of(status).isEmpty()) {
                    return status;
                }
            } catch (StoreUnavailable e) {
                if (last || e instanceof StoreRefuses) {
                    throw e;
                }
            }
            top.external().sleep(LOOK_EVERY_MILLIS);
        }
    }

    private int judged(ClusterStatus status) {
        List<String> shortcomings = Shortcomings.of(status);
        if (shortcomings.isEmpty()) {
            return 0;
        }
        top.out().flush();
        top.err().println("pgbaton: cluster " + status.cluster() + " is not well:");
        shortcomings.forEach(line -> top.err().println("  " + line));
        return 1;
    }

    private StatusReader reader() {
        return new StatusReader(top::observations, top.external().clock().instant());
    }

    private int withoutStore(StoreUnavailable why) {
        StatusReader reader = reader();
        List<ClusterStatus> seen = reader.readWithoutStore(top.monitors(), top.namedCluster());
        if (top.json()) {
            seen.forEach(top::printJson);
        } else {
            seen.forEach(status -> top.out().println(StatusText.of(status) + "\n"));
        }
        top.out().flush();
        if (why instanceof StoreRefuses) {
            top.err().println("pgbaton: etcd: " + why.getMessage());
        } else {
            top.err().println("pgbaton: " + StatusText.NO_QUORUM);
            top.err()
                    .println(
                            "asked: "
                                    + String.join(",", top.etcd())
                                    + "; start its members, or correct --etcd");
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
                            "no monitor tells of a cluster; name those that run: --monitors host:port");
        }
        return 1;
    }
}
