package io.pgbaton.lab.cluster;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Puts the lab's cluster under pgbaton's management by running {@code pgbaton apply}, as a user
 * would.
 */
public final class LabAdoption {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private LabAdoption() {}

    /**
     * Applies the cluster file, and waits until epoch 1 is sealed and the pool routes to its
     * primary.
     *
     * @param blockAfter see {@link LabClusterFile#write}
     */
    public static void adopt(Lab lab, String blockAfter) {
        EtcdJsonClient etcd = new EtcdJsonClient(lab);
        apply(lab, etcd, LabClusterFile.CLUSTER, LabClusterFile.write(lab, blockAfter));
        if (lab.plan().pgbouncer()) {
            Await.until(
                    "the pool to route to the primary",
                    TIMEOUT,
                    () ->
                            etcd.get(Key.pool(LabClusterFile.CLUSTER, "rw"))
                                    .filter(pool -> pool.epoch().compareTo(Epoch.FIRST) >= 0)
                                    .isPresent());
        }
    }

    /** Applies the file of an additional cluster, and waits until epoch 1 is sealed. */
    static void adopt(Lab lab, SmallCluster cluster) {
        apply(lab, new EtcdJsonClient(lab), cluster.name(), LabClusterFile.write(lab, cluster));
    }

    private static void apply(Lab lab, EtcdJsonClient etcd, String cluster, Path file) {
        try {
            cli(lab, "apply", "-f", file.toString());
        } catch (LabFailure refused) {
            awaitAdoptionAfterFailure(etcd, cluster, refused);
        }
    }

    /**
     * Applies a modified cluster file to a cluster that is already adopted.
     *
     * @param change transforms the text that {@link #adopt} applies with {@code 0s}
     */
    public static void reapply(Lab lab, UnaryOperator<String> change) {
        Path file = LabClusterFile.write(lab, "0s");
        try {
            Files.writeString(file, change.apply(Files.readString(file)));
        } catch (IOException e) {
            throw new LabFailure("cannot change " + file, "Is the disk full?", e);
        }
        cli(lab, "apply", "-f", file.toString());
    }

    /**
     * Waits for adoption after {@code apply} has failed. On a busy machine the cause may be a
     * timeout, and the coordinators retry automatically.
     */
    private static void awaitAdoptionAfterFailure(
            EtcdJsonClient etcd, String cluster, LabFailure refused) {
        try {
            Await.until(
                    "pgbaton to adopt the cluster",
                    TIMEOUT,
                    () -> etcd.get(Key.topology(cluster)).isPresent());
        } catch (LabFailure e) {
            throw refused;
        }
    }

    /**
     * Runs the pgbaton command against the lab. With privileges it runs at a higher priority than
     * the lab's JVMs, because it would time out while many of them are starting.
     */
    public static String cli(Lab lab, String... arguments) {
        return cli(lab, Map.of(), arguments);
    }

    /**
     * Runs the pgbaton command against the lab, with environment variables for the programs that it
     * starts.
     */
    public static String cli(Lab lab, Map<String, String> environment, String... arguments) {
        List<String> command = new ArrayList<>();
        if (Machine.privileged()) {
            command.addAll(List.of("nice", "-n", "-10"));
        }
        command.add("env");
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(lab.command().words());
        command.addAll(
                List.of(
                        "--etcd=" + lab.names().in(lab.etcdEndpoints()),
                        "--kafka=" + lab.names().in(lab.kafkaBootstrap())));
        command.addAll(List.of(arguments));
        return Commands.run(command.toArray(String[]::new));
    }

    /**
     * Ends the hold that repeated failovers have set, as an operator would before the next fault.
     */
    public static void acknowledgeFailovers(Lab lab) {
        if (new EtcdJsonClient(lab)
                .get(Key.hold(LabClusterFile.CLUSTER))
                .filter(hold -> hold.kind() == Hold.Kind.AFTER_FAILOVER)
                .isPresent()) {
            cli(lab, "--cluster=" + LabClusterFile.CLUSTER, "release", "--ack");
        }
    }

    /** Returns the output of {@code pgbaton status}, whatever its exit status. */
    public static String status(Lab lab) {
        try {
            return cli(lab, "status");
        } catch (LabFailure unhealthy) {
            return unhealthy.advice();
        }
    }
}
