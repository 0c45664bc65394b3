package io.pgbaton.connect.node;

import io.pgbaton.cluster.domain.ReplicationRoutes;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds and compares the {@code primary_conninfo} values that pgbaton writes on standbys. */
public final class Conninfo {

    /** The database to which logical slot synchronization connects (PostgreSQL 17). */
    private static final String DATABASE = " dbname=postgres";

    /**
     * Matches the {@code hostaddr} parameter. pgbaton always writes it first, so that no quoted
     * value can be mistaken for it.
     */
    private static final Pattern HOSTADDR = Pattern.compile("^hostaddr=\\S+ ");

    /**
     * Matches the parameters up to the login, as {@link #of} writes them. Group 1 is the server.
     */
    private static final Pattern LOGIN =
            Pattern.compile(
                    "^((?:hostaddr=\\S+ )?host=\\S+ port=\\d+) user='(?:[^'\\\\]|\\\\.)*' passfile='(?:[^'\\\\]|\\\\.)*'");

    /**
     * The server option with which the primary keeps the walsender of a silent standby. A standby
     * that lags in replay could not reconnect after a stall, so the decider ends silent walsenders
     * instead (docs/design/decisions/0161).
     */
    private static final String SENDER_TIMEOUT = "--wal_sender_timeout=60s";

    private static final String TCP_TIMEOUT = " tcp_user_timeout=60000";

    /** Matches the TCP timeout, whatever its value. */
    private static final Pattern ANY_TCP_TIMEOUT =
            Pattern.compile("(?<= keepalives_count=3) tcp_user_timeout=\\d+");

    /** Matches the last parameter, which a stored value may have twice. */
    private static final Pattern SENDER_OPTIONS =
            Pattern.compile("(?: options='--wal_sender_timeout=\\d+s(?:[^'\\\\]|\\\\.)*')+$");

    private Conninfo() {}

    private static String normalized(String conninfo) {
        return ANY_TCP_TIMEOUT
                .matcher(SENDER_OPTIONS.matcher(conninfo).replaceFirst(""))
                .replaceFirst(TCP_TIMEOUT);
    }

    /**
     * Repeats the cluster file's {@code options}, because libpq uses only the last value of a
     * keyword.
     */
    private static String senderOptions(ClusterSpec.Replication replication) {
        String declared = replication.options().getOrDefault("options", "");
        return " options=" + Sql.conninfoValue((SENDER_TIMEOUT + " " + declared).strip());
    }

    /**
     * Returns a connection string with another role and password file, and everything else
     * unchanged. A string that pgbaton did not write is returned as it is.
     */
    public static String withLogin(String conninfo, ClusterSpec.Replication replication) {
        Matcher found = LOGIN.matcher(conninfo);
        return found.find()
                ? found.group(1) + login(replication) + conninfo.substring(found.end())
                : conninfo;
    }

    private static String login(ClusterSpec.Replication replication) {
        return " user="
                + Sql.conninfoValue(replication.user())
                + " passfile="
                + Sql.conninfoValue(replication.passFile().toString());
    }

    /**
     * Returns whether two values name the same primary and login. They may differ in {@code
     * hostaddr}, and in the database and the timeouts, because a standby may still have the value
     * that an earlier version stored.
     */
    public static boolean same(String found, String wanted) {
        return comparable(found).equals(comparable(wanted));
    }

    private static String comparable(String conninfo) {
        return normalized(withHostaddr(conninfo, null)).replace(DATABASE, "");
    }

    /**
     * Returns a connection string with another {@code hostaddr}. libpq connects to that address
     * without a DNS lookup, and still uses {@code host} for TLS and the password file.
     *
     * @param address a numeric address, or null to let libpq resolve the host
     */
    public static String withHostaddr(String conninfo, @Nullable String address) {
        String byName = HOSTADDR.matcher(conninfo).replaceFirst("");
        return address == null ? byName : "hostaddr=" + Sql.conninfoValue(address) + " " + byName;
    }

    /** Like {@link #of(ClusterSpec, String, String)}, with the node's route to the primary. */
    public static String of(
            ClusterSpec spec, String node, String primary, ReplicationRoutes routes) {
        return withHostaddr(of(spec, node, primary), routes.address(node, primary));
    }

    /**
     * Returns a connection string for logging in to a node as the replication role, for any
     * purpose. The options from the cluster file come last.
     */
    public static String forReplicationLogin(ClusterSpec spec, String node) {
        ClusterSpec.Node to = spec.nodeOrThrow(node);
        ClusterSpec.Replication replication = spec.credentials().replication();
        return "host="
                + Sql.conninfoValue(to.host())
                + " port="
                + to.port()
                + login(replication)
                + replication.options().entrySet().stream()
                        .map(option -> " " + option.getKey() + "=" + value(option))
                        .collect(Collectors.joining());
    }

    private static String value(Map.Entry<String, String> option) {
        return Sql.conninfoValue(option.getValue());
    }

    /**
     * Returns the {@code primary_conninfo} with which a node streams from a primary. It uses the
     * node's name as {@code application_name}, which the primary's {@code
     * synchronous_standby_names} matches, and sets the timeouts with which both ends detect a dead
     * host.
     */
    public static String of(ClusterSpec spec, String node, String primary) {
        return forReplicationLogin(spec, primary)
                + " application_name="
                + Sql.conninfoValue(node)
                + " connect_timeout=2 keepalives_idle=1 keepalives_interval=1 keepalives_count=3"
                + TCP_TIMEOUT
                + DATABASE
                + senderOptions(spec.credentials().replication());
    }
}
