package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.Epoch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster as people declare it; see docs/cluster-file.md for every key. Made by {@link
 * ClusterSpecReader} only, which refuses what is wrong with the line and the reason.
 *
 * @param name the cluster's name, {@code [a-z0-9]([a-z0-9-]*[a-z0-9])?}
 * @param patroni where Patroni keeps what it knows; null with every other engine
 * @param backup null: pgbaton takes no backups of it
 * @param reads whom the door for reads leads to
 * @param sites null: there is one; else {@code nodes} and {@code pools} are those of the site here
 * @param allowedDifferences names of intended differences between the primary and its standbys,
 *     which are not reported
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
        @Nullable Sites sites,
        List<String> allowedDifferences) {

    /** Over plain streaming replication, without backups. */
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
                null,
                List.of());
    }

    /** Who promotes. */
    public enum Engine {
        STREAMING(false),
        PATRONI(true);

        private final boolean findsNodes;

        Engine(boolean findsNodes) {
            this.findsNodes = findsNodes;
        }

        /** Whether it says itself which nodes there are, and the cluster file does not. */
        public boolean findsNodes() {
            return findsNodes;
        }
    }

    /**
     * A database server.
     *
     * @param priority the greater is preferred among candidates that are equally far
     * @param promotable false: never made primary
     */
    public record Node(
            String name, String host, int port, String region, int priority, boolean promotable) {

        public NodeAddress address() {
            return new NodeAddress(name, host, port);
        }

        /** {@code host:port}. */
        public String endpoint() {
            return ServerAddress.endpoint(host, port);
        }

        /** Returns this node at another address. */
        public Node at(String otherHost, int otherPort) {
            return new Node(name, otherHost, otherPort, region, priority, promotable);
        }
    }

    /** The three roles; see docs/privileges.md. */
    public record Credentials(Role control, Role monitor, Replication replication) {}

    /**
     * A role that pgbaton's services log in with.
     *
     * @param passwordFile its password is read from there (mode 0600 or stricter)
     */
    public record Role(String user, Path passwordFile, Encryption encryption) {

        /** One whose connections are encrypted where a server takes nothing else. */
        public Role(String user, Path passwordFile) {
            this(user, passwordFile, Encryption.WHERE_DEMANDED);
        }
    }

    /**
     * The role that standbys stream with.
     *
     * @param passFile a .pgpass file on the <em>database</em> hosts
     * @param options further ones of libpq, by name; their files lie on the database hosts, too
     */
    public record Replication(String user, Path passFile, Map<String, String> options) {

        /** Without further options. */
        public Replication(String user, Path passFile) {
            this(user, passFile, Map.of());
        }
    }

    /**
     * Whose acknowledgement a commit waits for.
     *
     * @param synchronousStandbys n of {@code ANY n}
     * @param shrinkAfter a voter that is gone for longer is dropped from the rule
     * @param whenShort what to do when fewer than one voter is left
     */
    public record Durability(int synchronousStandbys, Duration shrinkAfter, WhenShort whenShort) {}

    /** Without any voter: block the writes, or go on without durability beyond the primary. */
    public enum WhenShort {
        BLOCK,
        DEGRADE
    }

    /**
     * How and when to fail over; see docs/failover.md.
     *
     * @param vantages the monitors whose majority convicts
     * @param refusedGap between the two refusals that a vantage must see
     * @param silence how long a majority must be silent
     * @param restartGrace how long a restart in place is waited for
     * @param blockAfter no second automatic failover within this time of one
     * @param maxLagBytes bound of what may be lost where nothing is synchronous
     * @param region where an automatic failover may go
     * @param onDiskFull what is done about a primary that has no room to write to
     * @param onReadOnly what is done about a primary that refuses to write
     * @param noLogins how long a primary may leave new logins unanswered; zero: it is only told
     */
    public record Failover(
            Mode mode,
            List<String> vantages,
            Duration refusedGap,
            Duration silence,
            Duration restartGrace,
            Duration blockAfter,
            long maxLagBytes,
            Region region,
            Reaction onDiskFull,
            Reaction onReadOnly,
            Duration noLogins) {

        /** The default of {@link #noLogins}. */
        static final Duration NO_LOGINS = Duration.ofSeconds(30);

        /** To any region; a primary that cannot write is told to a person. */
        public Failover(
                Mode mode,
                List<String> vantages,
                Duration refusedGap,
                Duration silence,
                Duration restartGrace,
                Duration blockAfter,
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
                    NO_LOGINS);
        }

        /** How many vantages are a majority of those that are named. */
        public int majority() {
            return vantages.size() / 2 + 1;
        }
    }

    /** Whether pgbaton acts, waits for a person, or only tells. */
    public enum Mode {
        AUTOMATIC,
        MANUAL,
        ADVISE
    }

    /** Which regions an automatic failover may choose from; a person may choose from all. */
    public enum Region {
        ANY,
        /** The old primary's own. */
        SAME
    }

    /** What is done about a primary that answers and cannot write. */
    public enum Reaction {
        /** A person is called. */
        ALERT,
        /** That, and a planned switchover is begun, as if somebody had asked for it. */
        SWITCHOVER
    }

    /** A command with {@code {host}} and {@code {node}} replaced, no shell. */
    public record Command(List<String> command, Duration timeout) {}

    /** Whether a base backup may replace a node's data without asking. */
    public record Rejoin(Reclone reclone) {}

    /** See {@link Rejoin}. */
    public enum Reclone {
        ASK,
        AUTOMATIC
    }

    /**
     * A connection pool.
     *
     * @param admin {@code host:port} of its admin console; with pgpool-II, of PCP
     * @param databases the pool's databases that this cluster serves
     * @param route what it leads to
     * @param fragment PgBouncer: the %include file that the configurator writes; null with others
     * @param credentials the console's user
     * @param via the pool that it leads to in the place of a node; null: none
     * @param port where its clients connect, on the console's host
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

        /** A PgBouncer that leads to the nodes themselves. */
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

        /** The host of its console and of its clients' port. */
        public String host() {
            return ServerAddress.parse(admin).host();
        }

        /** The port of its console. */
        public int adminPort() {
            return ServerAddress.parse(admin).port();
        }

        /** {@code host:port} where its clients connect. */
        public String endpoint() {
            return ServerAddress.endpoint(host(), port);
        }

        /**
         * Whether its clients queue while the write role moves, so that a planned switchover waits
         * for them: the pool can, and pgbaton keeps it.
         */
        public boolean queues() {
            return type.queues() && credentials != null;
        }
    }

    /** What software a pool is. */
    public enum PoolType {
        PGBOUNCER(true, true),
        PGPOOL(false, false);

        private final boolean queues;
        private final boolean shared;

        PoolType(boolean queues, boolean shared) {
            this.queues = queues;
            this.shared = shared;
        }

        /** Whether its clients can be made to wait without an error. */
        public boolean queues() {
            return queues;
        }

        /** Whether clusters can share one, each with databases of its own. */
        public boolean shared() {
            return shared;
        }
    }

    /** Which nodes a pool leads to. */
    public enum Route {
        PRIMARY
    }

    /** This cluster with other nodes: Patroni's members change without a new cluster file. */
    public ClusterSpec withNodes(List<Node> members) {
        return at(sites, members, pools);
    }

    /** Returns this cluster with a function applied to the nodes of both sites. */
    public ClusterSpec mapNodes(UnaryOperator<Node> change) {
        Sites both =
                sites == null ? null : sites.withFar(sites.far().stream().map(change).toList());
        return at(both, nodes.stream().map(change).toList(), pools);
    }

    /** This cluster as a site sees it, which has these nodes and pools. */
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
                both,
                allowedDifferences);
    }

    /** The nodes of the other site: they never vote here, and nothing waits for them. */
    public List<Node> farNodes() {
        return sites == null ? List.of() : sites.far();
    }

    /** The nodes of both sites, those here first. */
    public List<Node> allNodes() {
        return sites == null ? nodes : Stream.concat(nodes.stream(), sites.far().stream()).toList();
    }

    /** Whether the node of that name is at the other site. */
    public boolean isFar(String node) {
        return farNodes().stream().anyMatch(far -> far.name().equals(node));
    }

    /** The pool of that name. */
    public Optional<Pool> pool(String pool) {
        return pools.stream().filter(p -> p.name().equals(pool)).findFirst();
    }

    /** The node of that name, at either site. */
    public Optional<Node> node(String node) {
        return allNodes().stream().filter(n -> n.name().equals(node)).findFirst();
    }

    /**
     * The node of that name.
     *
     * @throws IllegalArgumentException when the spec has none
     */
    public Node nodeOrThrow(String node) {
        return node(node)
                .orElseThrow(() -> new IllegalArgumentException(name + " has no node " + node));
    }

    /** The first epoch above another that may be begun here. */
    public Epoch epochAfter(Epoch epoch) {
        return sites == null ? epoch.next() : sites.after(epoch);
    }
}
