package io.pgbaton.connect.node;

import io.pgbaton.cluster.domain.ReplicationRoutes;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The {@code primary_conninfo} that pgbaton writes on standbys. */
public final class Conninfo {

    /** What the synchronisation of logical slots connects to (PostgreSQL 17). */
    private static final String DATABASE = " dbname=postgres";

    /** Always first, so that no quoted value can be mistaken for it. */
    private static final Pattern HOSTADDR = Pattern.compile("^hostaddr=\\S+ ");

    private Conninfo() {}

    /**
     * Returns whether two values name the same primary and login. They may differ in {@code
     * hostaddr}, and in the database, which the first release did not write.
     */
    public static boolean same(String found, String wanted) {
        return at(found, null).replace(DATABASE, "").equals(at(wanted, null).replace(DATABASE, ""));
    }

    /**
     * Returns a connection string with another {@code hostaddr}. libpq connects to that address
     * without a lookup, and still uses {@code host} for TLS and the password file.
     *
     * @param address numeric; null to have libpq resolve the host
     */
    public static String at(String conninfo, @Nullable String address) {
        String byName = HOSTADDR.matcher(conninfo).replaceFirst("");
        return address == null ? byName : "hostaddr=" + Sql.conninfoValue(address) + " " + byName;
    }

    /** Like {@link #of(ClusterSpec, String, String)}, with the node's route to the primary. */
    public static String of(
            ClusterSpec spec, String node, String primary, ReplicationRoutes routes) {
        return at(of(spec, node, primary), routes.address(node, primary));
    }

    /** How the replication role logs in at a node, whatever for; the user's own options last. */
    public static String login(ClusterSpec spec, String node) {
        ClusterSpec.Node to = spec.nodeOrThrow(node);
        ClusterSpec.Replication replication = spec.credentials().replication();
        return "host="
                + Sql.conninfoValue(to.host())
                + " port="
                + to.port()
                + " user="
                + Sql.conninfoValue(replication.user())
                + " passfile="
                + Sql.conninfoValue(replication.passFile().toString())
                + replication.options().entrySet().stream()
                        .map(option -> " " + option.getKey() + "=" + value(option))
                        .collect(Collectors.joining());
    }

    private static String value(Map.Entry<String, String> option) {
        return Sql.conninfoValue(option.getValue());
    }

    /**
     * How a node follows a primary: under its own name, which is what the primary's
     * synchronous_standby_names go by, with keepalives that notice a vanished host.
     */
    public static String of(ClusterSpec spec, String node, String primary) {
        return login(spec, primary)
                + " application_name="
                + Sql.conninfoValue(node)
                + " connect_timeout=2 keepalives_idle=1 keepalives_interval=1 keepalives_count=3"
                + " tcp_user_timeout=3000"
                + DATABASE;
    }
}
