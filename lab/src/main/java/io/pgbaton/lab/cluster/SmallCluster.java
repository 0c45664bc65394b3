package io.pgbaton.lab.cluster;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.Certificates;
import io.pgbaton.lab.server.LabNames;
import io.pgbaton.lab.server.PgBouncerServer;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An additional, nearly idle cluster that pgbaton manages alongside the lab's main one. It has
 * three PostgreSQL nodes and a PgBouncer, each on its own host.
 */
public record SmallCluster(String name, List<PostgresServer> nodes, PgBouncerServer pool) {
    private static final int NODES = 3;

    public SmallCluster {
        nodes = List.copyOf(nodes);
    }

    /**
     * Defines a cluster whose nodes are at 127.0.NUMBER.11 to 13, and whose pool is at
     * 127.0.NUMBER.21.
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
        PgBouncerServer pool =
                new PgBouncerServer(
                        name + "-pgbouncer",
                        "127.0." + number + ".21",
                        nodes.getFirst().addresses().getFirst(),
                        true,
                        new Secrets(run),
                        run);
        return new SmallCluster(name, nodes, pool);
    }

    /** Starts the servers in a lab with TLS and host names, and lets pgbaton adopt the cluster. */
    public void start(Lab lab) {
        nodes.forEach(node -> introduce(lab, node.host(), node.address()));
        introduce(lab, pool.host(), pool.address());
        lab.startFurther(nodes, pool);
        LabAdoption.adopt(lab, this);
    }

    private static void introduce(Lab lab, String host, String address) {
        lab.names().assign(Map.of(address, host));
        lab.dns().resolve(host, address);
        lab.certificates().issue(host, Set.of(LabNames.of(host)), Certificates.VALIDITY);
    }
}
