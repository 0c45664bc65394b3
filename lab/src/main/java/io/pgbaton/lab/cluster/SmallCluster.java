package io.pgbaton.lab.cluster;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An additional, nearly idle cluster that pgbaton manages alongside the lab's main one. It has
 * three PostgreSQL nodes, each on its own host.
 */
public record SmallCluster(String name, List<PostgresServer> nodes) {
    private static final int NODES = 3;

    public SmallCluster {
        nodes = List.copyOf(nodes);
    }

    /**
     * Defines a cluster whose nodes are at 127.0.NUMBER.11 to 13.
     *
     * @param number the cluster's number, from 2; the main cluster is number 1
     * @param run the lab's run directory
     */
    public static SmallCluster of(int number, RunFolder run) {
        String name = "cluster-" + number;
        String network = "127.0." + number + ".1";
        List<PostgresServer> nodes = new ArrayList<>();
        for (int i = 1; i <= NODES; i++) {
            Optional<String> upstream = i == 1 ? Optional.empty() : Optional.of(network + 1);
            nodes.add(
                    new PostgresServer(
                            name + "-pg" + i,
                            network + i,
                            upstream,
                            null,
                            true,
                            new Secrets(run),
                            run));
        }
        return new SmallCluster(name, nodes);
    }

    /** Starts the nodes, and puts the cluster under pgbaton's management. */
    public void start(Lab lab) {
        lab.startFurther(nodes);
        LabAdoption.adopt(lab, this);
    }
}
