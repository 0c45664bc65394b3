package io.pgbaton.lab.cluster;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan.Extra;
import io.pgbaton.lab.distance.Region;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.AgentScript;
import io.pgbaton.lab.server.PgBouncerServer;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.PostgresTls;
import io.pgbaton.lab.server.Secrets;
import io.pgbaton.lab.server.Secrets.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Generates the cluster file for the lab's cluster. */
public final class LabClusterFile {
    /** The cluster's name. */
    public static final String CLUSTER = "orders";

    /** The value of {@code blockAfter} that leaves the setting out. */
    public static final String DEFAULT_BLOCK = "";

    private static final List<String> REGIONS =
            List.of("eu-west", "eu-north", "eu-south", "eu-east");

    private LabClusterFile() {}

    /**
     * Writes the cluster file to the run directory.
     *
     * @param blockAfter the minimum time between two automatic failovers, such as {@code 15m}, or
     *     {@link #DEFAULT_BLOCK}
     */
    public static Path write(Lab lab, String blockAfter) {
        Path file = lab.run().folder().resolve("cluster.yaml");
        RunFolder.writeAtomically(file, lab.names().in(text(lab, blockAfter)));
        return file;
    }

    /** Writes the file of an additional cluster. */
    static Path write(Lab lab, SmallCluster cluster) {
        Path file = lab.run().folder().resolve(cluster.name() + ".yaml");
        RunFolder.writeAtomically(
                file,
                lab.names()
                        .in(
                                streaming(
                                        lab.run(),
                                        cluster.name(),
                                        cluster.nodes(),
                                        _ -> REGIONS.getFirst(),
                                        DEFAULT_BLOCK,
                                        "  pools:\n"
                                                + pgbouncer(
                                                        lab,
                                                        cluster.pool(),
                                                        new Secrets(lab.run())))));
        return file;
    }

    /**
     * Returns the number of standbys that must acknowledge a commit: one with three nodes, two with
     * four.
     */
    public static int synchronousStandbys(Lab lab) {
        return synchronousStandbys(lab.nodes());
    }

    private static int synchronousStandbys(List<PostgresServer> nodes) {
        return nodes.size() > 3 ? 2 : 1;
    }

    static String text(Lab lab, String blockAfter) {
        Secrets secrets = new Secrets(lab.run());
        if (lab.plan().has(Extra.PATRONI)) {
            return """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: %s }
            spec:
              engine: patroni
              patroni: { api: { user: patroni, passwordFile: %s }%s }
              credentials:
                monitor: { user: %s, passwordFile: %s }
              failover: { vantages: [a, b, c] }
            %s\
            """
                    .formatted(
                            CLUSTER,
                            secrets.patroniFile(),
                            new AgentScript(lab.run()).entries(),
                            Role.MONITOR.user(),
                            secrets.file(Role.MONITOR),
                            pools(lab, secrets));
        }
        return streamingText(lab, blockAfter);
    }

    /** Writes the file that the lab's Patroni cluster has after its migration to pgbaton. */
    public static Path writeForMigration(Lab lab) {
        Path file = lab.run().folder().resolve("streaming.yaml");
        RunFolder.writeAtomically(file, streamingText(lab, "0s"));
        return file;
    }

    private static String streamingText(Lab lab, String blockAfter) {
        Secrets secrets = new Secrets(lab.run());
        return streaming(
                lab.run(),
                CLUSTER,
                lab.nodes(),
                node -> region(lab, node),
                blockAfter,
                regions(lab)
                        + lab.restartScript().section()
                        // Patroni's nodes archive without pgbaton-archive, which a backup section
                        // requires.
                        + (lab.plan().has(Extra.PATRONI) ? "" : lab.repository().section())
                        + pools(lab, secrets));
    }

    /** Returns a host's region. A fourth node has its own, unless the lab simulates distances. */
    public static String region(Lab lab, String host) {
        int node = lab.plan().nodeNames().indexOf(host);
        return REGIONS.get(
                node < 0 || lab.plan().roundTrip() > 0 ? Region.of(host).number() - 1 : node);
    }

    /** Returns the hosts of a region that run a node, etcd, a health-monitor or a coordinator. */
    public static List<String> hostsIn(Lab lab, String region) {
        return lab.hosts().stream()
                .filter(host ->
                        lab.plan().nodeNames().contains(host)
                                || host.matches("(etcd|monitor|coordinator).*"))
                .filter(host -> region(lab, host).equals(region))
                .toList();
    }

    private static String regions(Lab lab) {
        Set<String> ofNodes =
                lab.nodes().stream().map(PostgresServer::address).collect(Collectors.toSet());
        return REGIONS.subList(0, Region.COUNT).stream()
                .map(region ->
                        region
                                + ": "
                                + hostsIn(lab, region).stream()
                                        .flatMap(host -> lab.addresses(host).stream())
                                        .filter(address -> !ofNodes.contains(address))
                                        .sorted()
                                        .toList())
                .collect(Collectors.joining(", ", "  regions: { ", " }\n"));
    }

    /**
     * Returns the text of a cluster file for the streaming engine, in which pgbaton manages the
     * nodes.
     *
     * @param more the optional sections to append
     */
    static String streaming(
            RunFolder run,
            String name,
            List<PostgresServer> nodes,
            UnaryOperator<String> regionOf,
            String blockAfter,
            String more) {
        Secrets secrets = new Secrets(run);
        PostgresTls tls = new PostgresTls(run);
        StringBuilder lines = new StringBuilder();
        for (PostgresServer node : nodes) {
            lines.append(
                    "    - { name: %s, host: %s, port: %d, region: %s, priority: 100 }\n"
                            .formatted(
                                    node.name(),
                                    node.address(),
                                    PostgresServer.PORT,
                                    regionOf.apply(node.name())));
        }
        return """
        apiVersion: pgbaton.io/v1
        kind: Cluster
        metadata: { name: %s }
        spec:
          engine: streaming
          nodes:
        %s  credentials:
            control: { user: %s, passwordFile: %s%s }
            monitor: { user: %s, passwordFile: %s%s }
            replication: { user: %s, passFile: %s%s }
          durability: { synchronousStandbys: %d, shrinkAfter: 10s, whenShort: block }
          failover: { mode: automatic, vantages: [a, b, c]%s }
        %s\
        """
                .formatted(
                        name,
                        lines,
                        Role.CONTROL.user(),
                        secrets.file(Role.CONTROL),
                        tls.options(),
                        Role.MONITOR.user(),
                        secrets.file(Role.MONITOR),
                        tls.optionsOfMonitor(),
                        Role.REPLICATION.user(),
                        secrets.passFile(),
                        tls.options(),
                        synchronousStandbys(nodes),
                        blockAfter.isEmpty() ? "" : ", blockAfter: " + blockAfter,
                        more);
    }

    private static String pools(Lab lab, Secrets secrets) {
        String pools =
                (lab.plan().has(Extra.PGPOOL) ? pgpool(lab, secrets) : "")
                        + (lab.plan().pgbouncer() ? pgbouncer(lab, lab.pgbouncer(), secrets) : "");
        return pools.isEmpty() ? "" : "  pools:\n" + pools;
    }

    private static String pgpool(Lab lab, Secrets secrets) {
        return """
            - name: pgpool
              type: pgpool
              admin: "%s:%d"
              databases: [orders]
              credentials: { user: %s, passwordFile: %s }
        """
                .formatted(
                        lab.pgpool().address(),
                        lab.pgpool().addresses().getLast().getPort(),
                        Role.CONTROL.user(),
                        secrets.file(Role.CONTROL));
    }

    private static String pgbouncer(Lab lab, PgBouncerServer pool, Secrets secrets) {
        return """
            - name: rw
              type: pgbouncer
              admin: "%s:%d"
              databases: [orders]
              route: primary
              fragment: %s
              credentials: { user: %s, passwordFile: %s%s }
        %s\
        """
                .formatted(
                        pool.address(),
                        PgBouncerServer.PORT,
                        pool.fragment(),
                        Role.CONTROL.user(),
                        secrets.file(Role.CONTROL),
                        new PostgresTls(lab.run()).options(),
                        lab.plan().has(Extra.PGBOUNCER_VIA_PGPOOL) ? "      via: pgpool\n" : "");
    }
}
