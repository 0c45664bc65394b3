package io.pgbaton.lab;

import io.pgbaton.lab.server.ServiceKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The components of a lab. Together with the run directory, this describes a lab completely, so
 * that another process can attach to it.
 *
 * @param nodes the number of PostgreSQL nodes: 0 to 4, or 5 with two sites; the first is the
 *     initial primary
 * @param postgres the major version of PostgreSQL
 * @param etcd the number of etcd members, 0 to 3
 * @param colocated whether the etcd members run on the database hosts
 * @param extras the optional features that are enabled
 * @param services pgbaton's services, by kind and instance
 * @param roundTrip the round-trip time in milliseconds between the three regions or the two sites,
 *     or 0 for no added latency
 * @param training whether the JVMs record missing AOT caches for later labs
 * @param jvmOptions additional JVM options for each kind of service
 */
public record LabPlan(
        int nodes,
        int postgres,
        int etcd,
        boolean colocated,
        boolean kafka,
        boolean pgbouncer,
        Set<Extra> extras,
        List<Service> services,
        int roundTrip,
        boolean training,
        Map<ServiceKind, List<String>> jvmOptions) {

    private static final int MAX_ROUND_TRIP = 300;

    /** One service process, which runs on a host of the same name. */
    public record Service(ServiceKind kind, String instance) {}

    /** An optional server, or an optional way of running the nodes. */
    public enum Extra {
        /** The nodes have no data checksums. */
        NO_CHECKSUMS,
        /** The servers have {@linkplain io.pgbaton.lab.server.BusyProfile production settings}. */
        BUSY,
        /** The load of a {@link #BUSY} lab includes transactions of several seconds. */
        LONG_TRANSACTIONS,
        /** All servers have the normal scheduling priority, as they do with {@link #BUSY}. */
        EQUAL_PRIORITIES,
        /** Patroni manages the nodes. */
        PATRONI,
        /** pgpool-II runs in front of the nodes. */
        PGPOOL,
        /** PgBouncer routes to pgpool-II instead of the primary. */
        PGBOUNCER_VIA_PGPOOL,
        /** The nodes archive WAL to a pgBackRest repository. */
        PGBACKREST,
        /**
         * The {@link #PGBACKREST} repository is on an S3 server, which must be installed on the
         * machine.
         */
        S3,
        /** The nodes archive WAL to a WAL-G repository. WAL-G must be installed on the machine. */
        WAL_G,
        /** All hosts get certificates, and etcd and Kafka require authentication. */
        TLS,
        /** In addition to {@link #TLS}, PostgreSQL and PgBouncer also require TLS. */
        TLS_TO_NODES,
        /** Nodes, pools, monitors, etcd and Kafka are declared by name, and the lab runs DNS. */
        NAMES,
        /**
         * The hosts are split over two sites, as {@link Site} defines. Each site has its own etcd
         * and connection pool.
         */
        TWO_SITES
    }

    /** Returns whether an optional feature is enabled. */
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
                    "a two-site lab must have five nodes, one etcd member and one PgBouncer at each site, and no Kafka");
            require(
                    Collections.disjoint(
                            extras, Set.of(Extra.PATRONI, Extra.PGPOOL, Extra.TLS, Extra.S3)),
                    "a two-site lab does not support Patroni, pgpool-II, TLS or S3");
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
                "the lab does not support TLS with Patroni");
        require(
                !extras.contains(Extra.TLS_TO_NODES)
                        || extras.contains(Extra.TLS) && !extras.contains(Extra.PGPOOL),
                "TLS to the nodes requires the TLS feature, and is not supported with pgpool-II");
        require(
                !extras.contains(Extra.WAL_G) || !extras.contains(Extra.PGBACKREST),
                "the nodes can archive with either pgBackRest or WAL-G, not both");
        require(
                !extras.contains(Extra.S3) || extras.contains(Extra.PGBACKREST),
                "the S3 server requires pgBackRest");

        require(services.isEmpty() || etcd > 0, "the services need etcd");
        require(
                roundTrip >= 0 && roundTrip <= MAX_ROUND_TRIP,
                "regions are 0 to %d ms apart, not %d".formatted(MAX_ROUND_TRIP, roundTrip));
        require(
                roundTrip == 0 || !colocated,
                "regions cannot be combined with colocated etcd, because each etcd member needs its own host");
    }

    /**
     * Returns how long to wait for a failed node to be a standby again. A fenced primary is
     * restarted only once a minute. In a busy lab, its crash recovery, rewind and replay also
     * process gigabytes, on the same CPUs as the load.
     */
    public Duration rejoinTimeout() {
        return Duration.ofMinutes(has(Extra.BUSY) ? 8 : 2);
    }

    /** Returns the names of the PostgreSQL nodes: pg1, pg2, and so on. */
    public List<String> nodeNames() {
        return names("pg", nodes);
    }

    /** Returns the names of the etcd members: etcd1, etcd2, and so on. */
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
