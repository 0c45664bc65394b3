package io.pgbaton.lab;

import io.pgbaton.lab.server.ServiceKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a lab consists of; with the run's folder it says everything about a lab, so that another
 * process can take hold of it.
 *
 * @param nodes number of PostgreSQL nodes, 0 to 4, or 5 at two sites; the first starts as primary
 * @param etcd number of etcd members, 0 to 3
 * @param colocated whether etcd's members live on the database hosts
 * @param extras servers that not every lab has
 * @param services pgbaton's own services, by kind and instance
 * @param roundTrip how many milliseconds the three regions, or the two sites, are apart; 0: all is
 *     in one room
 * @param training whether its JVMs record AOT caches for later labs, where there are none
 * @param jvmOptions what the JVMs of a kind of service are given besides
 */
public record LabPlan(
        int nodes,
        int etcd,
        boolean colocated,
        boolean kafka,
        boolean pgbouncer,
        Set<Extra> extras,
        List<Service> services,
        int roundTrip,
        boolean training,
        Map<ServiceKind, List<String>> jvmOptions) {

    private static final int LONGEST_ROUND_TRIP = 300;

    /** One service process; its name is its host's name too. */
    public record Service(ServiceKind kind, String instance) {}

    /** A server, or a way to run the nodes, that has to be asked for. */
    public enum Extra {
        /** The nodes run the next major version of PostgreSQL. */
        POSTGRES_18,
        /** The nodes are Patroni's. */
        PATRONI,
        /** pgpool-II before the nodes. */
        PGPOOL,
        /** PgBouncer leads to pgpool-II in the place of the primary. */
        PGBOUNCER_VIA_PGPOOL,
        /** The nodes archive into a repository of pgBackRest. */
        PGBACKREST,
        /** With {@link #PGBACKREST}: it is on an S3 server, which the lab's machine has to have. */
        S3,
        /** The nodes archive into a repository of WAL-G, which the lab's machine has to have. */
        WAL_G,
        /** Certificates for all hosts; etcd and Kafka let nobody in without. */
        TLS,
        /** With {@link #TLS}: neither do PostgreSQL and PgBouncer. */
        TLS_TO_NODES,
        /** Nodes, pools, monitors, etcd and Kafka are declared by name, and the lab runs DNS. */
        NAMES,
        /** The hosts are at two sites, as {@link Site} tells; each has its etcd and its pool. */
        TWO_SITES
    }

    /** Whether it has this. */
    public boolean has(Extra extra) {
        return extras.contains(extra);
    }

    public LabPlan {
        extras = Set.copyOf(extras);
        services = List.copyOf(services);
        jvmOptions = Map.copyOf(jvmOptions);
        if (extras.contains(Extra.TWO_SITES)) {
            require(
                    nodes == 5 && etcd == 2 && pgbouncer && !colocated && !kafka,
                    "two sites have five nodes, an etcd and a PgBouncer each, and no Kafka");
            require(
                    Collections.disjoint(
                            extras, Set.of(Extra.PATRONI, Extra.PGPOOL, Extra.TLS, Extra.S3)),
                    "two sites have no Patroni, pgpool-II, TLS or S3 in the lab");
        } else {
            require(nodes >= 0 && nodes <= 4, "a lab has 0 to 4 PostgreSQL nodes, not " + nodes);
        }
        require(etcd >= 0 && etcd <= 3, "a lab has 0 to 3 etcd members, not " + etcd);
        require(!colocated || etcd <= nodes, "colocated etcd needs as many nodes as members");
        require(!pgbouncer || nodes > 0, "PgBouncer needs a PostgreSQL node behind it");
        require(
                !extras.contains(Extra.PGPOOL) || nodes > 0,
                "pgpool-II needs a PostgreSQL node behind it");
        require(
                !extras.contains(Extra.PGBOUNCER_VIA_PGPOOL)
                        || pgbouncer && extras.contains(Extra.PGPOOL),
                "PgBouncer via pgpool-II needs both");
        require(
                !extras.contains(Extra.TLS) || !extras.contains(Extra.PATRONI),
                "Patroni has no TLS in the lab");
        require(
                !extras.contains(Extra.TLS_TO_NODES)
                        || extras.contains(Extra.TLS) && !extras.contains(Extra.PGPOOL),
                "TLS to the nodes needs certificates, and pgpool-II has none in the lab");
        require(
                !extras.contains(Extra.WAL_G) || !extras.contains(Extra.PGBACKREST),
                "nodes archive with one tool");
        require(
                !extras.contains(Extra.S3) || extras.contains(Extra.PGBACKREST),
                "the S3 server is for the repository of pgBackRest");
        require(services.isEmpty() || etcd > 0, "the services need etcd");
        require(
                roundTrip >= 0 && roundTrip <= LONGEST_ROUND_TRIP,
                "regions are 0 to %d ms apart, not %d".formatted(LONGEST_ROUND_TRIP, roundTrip));
        require(
                roundTrip == 0 || !colocated,
                "regions are told by the hosts' names, which etcd's members need for themselves");
    }

    /** The names of the PostgreSQL nodes: pg1, pg2... */
    public List<String> nodeNames() {
        return names("pg", nodes);
    }

    /** The names of the etcd members: etcd1, etcd2... */
    public List<String> etcdNames() {
        return names("etcd", etcd);
    }

    private static List<String> names(String prefix, int count) {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            names.add(prefix + i);
        }
        return names;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
