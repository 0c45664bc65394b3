package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.Epoch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a cluster file; docs/reference/cluster-file.md describes every key. Created only
 * by {@link ClusterSpecReader}, which rejects invalid input with the line number and the reason.
 *
 * @param name the cluster's name, {@code [a-z0-9]([a-z0-9-]*[a-z0-9])?}
 * @param patroni the location of Patroni's keys and the access to its API; null with any other
 *     engine
 * @param backup the backup configuration; null if pgbaton takes no backups
 * @param reads which nodes the read-only endpoint routes to
 * @param drain how long planned changes of the primary wait for transactions
 * @param sites the two sites, or null if there is only one; with two sites, {@code nodes} and
 *     {@code pools} contain only those of the local site
 * @param allowedDifferences names of intended differences between the primary and its standbys,
 *     which are not reported
 * @param parameters the PostgreSQL parameters of all nodes, by their names in lower case
 * @param regions the locations of the hosts that run no node
 */
public record ClusterSpec(
        String name,
        Engine engine,
        List<Node> nodes,
        Credentials credentials,
        Durability durability,
        Failover failover,
        @Nullable Command fence,
        @Nullable Command restart,
        Rejoin rejoin,
        List<Pool> pools,
        @Nullable Patroni patroni,
        @Nullable Backup backup,
        Reads reads,
        DrainPolicy drain,
        @Nullable Sites sites,
        List<String> allowedDifferences,
        SortedMap<String, String> parameters,
        Regions regions) {

    /** Creates the specification of a cluster with plain streaming replication and no backups. */
    public ClusterSpec(
            String name,
            Engine engine,
            List<Node> nodes,
            Credentials credentials,
            Durability durability,
            Failover failover,
            @Nullable Command fence,
            @Nullable Command restart,
            Rejoin rejoin,
            List<Pool> pools) {
        this(
                name,
                engine,
                nodes,
                credentials,
                durability,
                failover,
                fence,
                restart,
                rejoin,
                pools,
                null,
                null,
                Reads.DEFAULT,
                DrainPolicy.DEFAULT,
                null,
                List.of(),
                Collections.emptySortedMap(),
                Regions.NONE);
    }

    /** The software that performs failovers: pgbaton itself ({@code STREAMING}) or Patroni. */
    public enum Engine {
        STREAMING(false),
        PATRONI(true);

        private final boolean findsNodes;

        Engine(boolean findsNodes) {
            this.findsNodes = findsNodes;
        }

        /**
         * Returns whether the nodes are discovered from the engine instead of being listed in the
         * cluster file.
         */
        public boolean discoversNodes() {
            return findsNodes;
        }
    }

    /**
     * A database server.
     *
     * @param priority the promotion priority; among candidates with the same WAL position, the
     *     higher one is preferred
     * @param promotable false if the node must never be promoted
     */
    public record Node(
            String name, String host, int port, String region, int priority, boolean promotable) {

        public NodeAddress address() {
            return new NodeAddress(name, host, port);
        }

        /** Returns the node's {@code host:port}. */
        public String endpoint() {
            return ServerAddress.endpoint(host, port);
        }

        /** Returns this node at another address. */
        public Node at(String otherHost, int otherPort) {
            return new Node(name, otherHost, otherPort, region, priority, promotable);
        }
    }

    /** The three PostgreSQL roles that pgbaton uses; see docs/install/roles.md. */
    public record Credentials(Role control, Role monitor, Replication replication) {}

    /**
     * A role that pgbaton's services log in with.
     *
     * @param passwordFile the file with the role's password (mode 0600 or stricter)
     */
    public record Role(String user, Path passwordFile, Encryption encryption) {

        /** Creates a role whose connections are encrypted only if the server requires it. */
        public Role(String user, Path passwordFile) {
            this(user, passwordFile, Encryption.DEFAULT);
        }
    }

    /**
     * The role that standbys use for streaming replication.
     *
     * @param passFile a .pgpass file on the <em>database</em> hosts
     * @param options additional libpq connection parameters by name; the files that they name are
     *     also on the database hosts
     */
    public record Replication(String user, Path passFile, Map<String, String> options) {

        /** Creates a replication role without additional connection parameters. */
        public Replication(String user, Path passFile) {
            this(user, passFile, Map.of());
        }
    }

    /**
     * The settings for synchronous replication.
     *
     * @param synchronousStandbys how many standbys must acknowledge a commit, the n of {@code ANY
     *     n}
     * @param shrinkAfter how long a voter may be down before it is removed from the quorum rule
     * @param whenShort what to do when too few voters remain
     */
    public record Durability(int synchronousStandbys, Duration shrinkAfter, WhenShort whenShort) {}

    /**
     * The reaction when too few voters remain: block writes, or continue with fewer synchronous
     * standbys, possibly none.
     */
    public enum WhenShort {
        BLOCK,
        DEGRADE
    }

    /**
     * The settings for failure detection and automatic failover; see docs/design/failover.md.
     *
     * @param vantages the health-monitor locations, of which a majority must agree that the primary
     *     has failed
     * @param refusedGap the minimum time between the two refused connections that a vantage must
     *     see
     * @param silence how long the primary must be unresponsive to a majority of the vantages
     * @param restartGrace how long to wait for a primary that is restarting
     * @param blockAfter how long after each failover the next automatic one is blocked; null if
     *     only the third failover within {@link #REPEAT_WINDOW} blocks it, for that long
     * @param maxLagBytes the maximum acceptable data loss while replication is asynchronous
     * @param region the regions in which an automatic failover may promote a node
     * @param onDiskFull the reaction to a primary whose disk is full
     * @param onReadOnly the reaction to a primary that rejects writes
     * @param noLogins how long a primary may leave new connections unanswered; zero to only alert
     * @param promotionTimeout how long a promotion that is in progress may take
     * @param waitForPrimary how long a failover that could not restore writes waits for the primary
     */
    public record Failover(
            Mode mode,
            List<String> vantages,
            Duration refusedGap,
            Duration silence,
            Duration restartGrace,
            @Nullable Duration blockAfter,
            long maxLagBytes,
            Region region,
            Reaction onDiskFull,
            Reaction onReadOnly,
            Duration noLogins,
            Duration promotionTimeout,
            Duration waitForPrimary) {

        /** The period that applies without {@link #blockAfter}. */
        public static final Duration REPEAT_WINDOW = Duration.ofMinutes(15);

        /** The default of {@link #noLogins}. */
        static final Duration NO_LOGINS = Duration.ofSeconds(30);

        /**
         * The default of {@link #promotionTimeout}, which is below PgBouncer's query_wait_timeout.
         */
        static final Duration PROMOTION_TIMEOUT = Duration.ofMinutes(1);

        /** The default of {@link #waitForPrimary}. */
        static final Duration WAIT_FOR_PRIMARY = Duration.ofMinutes(10);

        /**
         * Creates failover settings that allow any region and only raise an alert if the primary
         * cannot write.
         */
        public Failover(
                Mode mode,
                List<String> vantages,
                Duration refusedGap,
                Duration silence,
                Duration restartGrace,
                @Nullable Duration blockAfter,
                long maxLagBytes) {
            this(
                    mode,
                    vantages,
                    refusedGap,
                    silence,
                    restartGrace,
                    blockAfter,
                    maxLagBytes,
                    Region.ANY,
                    Reaction.ALERT,
                    Reaction.ALERT,
                    NO_LOGINS,
                    PROMOTION_TIMEOUT,
                    WAIT_FOR_PRIMARY);
        }

        /** Returns how long the hold after a failover lasts, if one is set. */
        public Duration holdDuration() {
            return blockAfter == null ? REPEAT_WINDOW : blockAfter;
        }

        /** Returns how many of the configured vantages form a majority. */
        public int majority() {
            return vantages.size() / 2 + 1;
        }
    }

    /**
     * The failover mode: pgbaton fails over automatically, waits for an operator, or only reports
     * what it would do.
     */
    public enum Mode {
        AUTOMATIC,
        MANUAL,
        ADVISE
    }

    /**
     * The regions in which an automatic failover may choose the new primary. An operator may choose
     * from all regions.
     */
    public enum Region {
        ANY,
        /** Only the old primary's region. */
        SAME
    }

    /** The reaction to a primary that responds but cannot write. */
    public enum Reaction {
        /** Raises an alert. */
        ALERT,
        /** Raises an alert and starts a planned switchover, as if an operator had requested it. */
        SWITCHOVER
    }

    /**
     * A command that is run without a shell, after {@code {host}} and {@code {node}} have been
     * substituted.
     */
    public record Command(List<String> command, Duration timeout) {}

    /**
     * The setting that determines whether a base backup may replace a node's data without an
     * operator's approval.
     *
     * @param reclone null for the default, which is {@code AUTOMATIC}, except that a switchover is
     *     refused if it would stop writes until the old primary is recloned
     */
    public record Rejoin(@Nullable Reclone reclone) {}

    /**
     * The choice between asking an operator before a reclone and recloning automatically; see
     * {@link Rejoin}.
     */
    public enum Reclone {
        ASK,
        AUTOMATIC
    }

    /**
     * A connection pool.
     *
     * @param admin {@code host:port} of the admin console; for pgpool-II, of PCP
     * @param databases the pool's databases that belong to this cluster
     * @param route the nodes that the pool routes to
     * @param fragment for PgBouncer, the %include file that the pool-configurator writes; null for
     *     other pool types
     * @param credentials the user of the admin console
     * @param via the pool that this one routes to instead of a node; null if there is none
     * @param port the port for clients, on the host of the admin console
     */
    public record Pool(
            String name,
            PoolType type,
            String admin,
            List<String> databases,
            Route route,
            @Nullable Path fragment,
            @Nullable Role credentials,
            @Nullable String via,
            int port) {

        /** Creates a PgBouncer pool that routes directly to the nodes. */
        public Pool(
                String name,
                PoolType type,
                String admin,
                List<String> databases,
                Route route,
                @Nullable Path fragment,
                @Nullable Role credentials) {
            this(
                    name,
                    type,
                    admin,
                    databases,
                    route,
                    fragment,
                    credentials,
                    null,
                    ServerAddress.parse(admin).port());
        }

        /** Returns the host of the pool's admin console and client port. */
        public String host() {
            return ServerAddress.parse(admin).host();
        }

        /** Returns the port of the pool's admin console. */
        public int adminPort() {
            return ServerAddress.parse(admin).port();
        }

        /** Returns the {@code host:port} that the pool's clients connect to. */
        public String endpoint() {
            return ServerAddress.endpoint(host(), port);
        }

        /**
         * Returns whether the pool queues its clients during a failover or switchover, so that a
         * planned switchover waits for it to pause. This requires a pool type that can queue
         * clients, and a pool that pgbaton manages.
         */
        public boolean queues() {
            return type.queues() && credentials != null;
        }
    }

    /** The connection pooling software. */
    public enum PoolType {
        PGBOUNCER(true, true),
        PGPOOL(false, false);

        private final boolean queues;
        private final boolean shared;

        PoolType(boolean queues, boolean shared) {
            this.queues = queues;
            this.shared = shared;
        }

        /** Returns whether this type of pool can make its clients wait without returning errors. */
        public boolean queues() {
            return queues;
        }

        /**
         * Returns whether several clusters can share one pool of this type, each with its own
         * databases.
         */
        public boolean shareable() {
            return shared;
        }
    }

    /** The nodes that a pool routes to. */
    public enum Route {
        PRIMARY
    }

    /**
     * Returns a copy of this cluster with other nodes. Patroni's members can change without a new
     * cluster file.
     */
    public ClusterSpec withNodes(List<Node> members) {
        return at(sites, members, pools);
    }

    /** Returns this cluster with a function applied to the nodes of both sites. */
    public ClusterSpec mapNodes(UnaryOperator<Node> change) {
        Sites both =
                sites == null ? null : sites.withFar(sites.far().stream().map(change).toList());
        return at(both, nodes.stream().map(change).toList(), pools);
    }

    /** Returns a copy of this cluster as seen from a site that has the given nodes and pools. */
    ClusterSpec at(@Nullable Sites both, List<Node> members, List<Pool> own) {
        return new ClusterSpec(
                name,
                engine,
                members,
                credentials,
                durability,
                failover,
                fence,
                restart,
                rejoin,
                own,
                patroni,
                backup,
                reads,
                drain,
                both,
                allowedDifferences,
                parameters,
                regions);
    }

    /**
     * Returns the nodes of the other site. They are never voters at this site, and nothing waits
     * for them.
     */
    public List<Node> remoteNodes() {
        return sites == null ? List.of() : sites.far();
    }

    /** Returns the nodes of both sites, starting with the local ones. */
    public List<Node> allNodes() {
        return sites == null ? nodes : Stream.concat(nodes.stream(), sites.far().stream()).toList();
    }

    /** Returns whether the named node is at the other site. */
    public boolean isRemote(String node) {
        return remoteNodes().stream().anyMatch(remote -> remote.name().equals(node));
    }

    /** Returns the pool with the given name, if there is one. */
    public Optional<Pool> pool(String pool) {
        return pools.stream().filter(p -> p.name().equals(pool)).findFirst();
    }

    /** Returns the node with the given name at either site, if there is one. */
    public Optional<Node> node(String node) {
        return allNodes().stream().filter(n -> n.name().equals(node)).findFirst();
    }

    /**
     * Returns the node with the given name.
     *
     * @throws IllegalArgumentException if the cluster has no such node
     */
    public Node nodeOrThrow(String node) {
        return node(node)
                .orElseThrow(() -> new IllegalArgumentException(name + " has no node " + node));
    }

    /** Returns the lowest epoch above the given one that this site may start. */
    public Epoch epochAfter(Epoch epoch) {
        return sites == null ? epoch.next() : sites.nextEpochAfter(epoch);
    }
}
