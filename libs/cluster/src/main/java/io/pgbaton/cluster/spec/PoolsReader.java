package io.pgbaton.cluster.spec;

import io.pgbaton.cluster.access.ServerAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads {@code spec.pools}. */
final class PoolsReader {

    private static final Map<String, String> LATER_TYPES =
            Map.of(
                    "haproxy", "use pgbouncer or pgpool",
                    "kubernetes", "use pgbouncer or pgpool");

    private static final Map<String, String> LATER_ROUTES =
            Map.of(
                    "standbys", "use primary",
                    "replicas", "use primary",
                    "any", "use primary");

    private static final Path PLACEHOLDER = Path.of("/");

    /** pgpool-II's default port for clients. */
    private static final int PGPOOL_PORT = 9999;

    private final Uniqueness names = new Uniqueness("give each pool its own name");
    private final Uniqueness admins =
            new Uniqueness(
                    "declare each pool only once: correct the address, or merge the lists of databases");

    private final Map<Path, ClusterSpec.Pool> fragments = new HashMap<>();

    private final SitesReader sites;

    PoolsReader(SitesReader sites) {
        this.sites = sites;
    }

    /**
     * Reads and validates all pools.
     *
     * @param credentials the cluster's roles, whose password files must not be overwritten by a
     *     pool's include file
     */
    List<ClusterSpec.Pool> read(
            Section spec, List<ClusterSpec.Node> nodes, ClusterSpec.Credentials credentials) {
        Set<String> servers =
                nodes.stream()
                        .filter(n -> !n.host().isEmpty())
                        .map(n -> Hosts.normalizedEndpoint(n.endpoint()))
                        .collect(Collectors.toSet());
        Map<Section, ClusterSpec.Pool> pools = new LinkedHashMap<>();
        for (Section section : spec.sections("pools")) {
            if (section.isLater("type", ClusterSpec.PoolType.class)) {
                continue;
            }
            ClusterSpec.Pool pool = pool(section);
            names.check(pool.name(), pool.name(), section, "name");
            String admin = pool.admin().isEmpty() ? "" : Hosts.normalizedEndpoint(pool.admin());
            admins.check(admin, pool.admin(), section, "admin");
            if (servers.contains(admin)) {
                section.reportProblem(
                        "admin",
                        pool.admin()
                                + " is the address of a PostgreSQL node; use the address of the pool's admin console");
            } else if (!admin.isEmpty()
                    && servers.contains(Hosts.normalizedEndpoint(pool.endpoint()))) {
                section.reportProblem(
                        "port",
                        pool.endpoint()
                                + " is the address of a PostgreSQL node; use the port on which pgpool accepts clients (port in"
                                + " pgpool.conf)");
            }
            checkIncludeFile(pool, credentials, section);
            pools.put(section, pool);
        }
        Map<String, ClusterSpec.Pool> byName = new HashMap<>();
        pools.values().forEach(pool -> byName.put(pool.name(), pool));
        pools.entrySet().removeIf(entry -> !validateVia(entry.getValue(), byName, entry.getKey()));
        return List.copyOf(pools.values());
    }

    /**
     * Validates a pool's {@code via}, and returns whether to keep the pool. In a stored file, a
     * pool is ignored if it routes to a pool that is ignored because only a later version knows its
     * type.
     */
    private static boolean validateVia(
            ClusterSpec.Pool pool, Map<String, ClusterSpec.Pool> pools, Section section) {
        String via = pool.via();
        if (via == null || via.isEmpty()) {
            return true;
        }
        ClusterSpec.Pool behind = pools.get(via);
        if (behind == null) {
            if (section.stored()) {
                return false;
            }
            section.reportProblem(
                    "via",
                    "there is no pool "
                            + via
                            + NearestName.to(via, pools.keySet())
                                    .map(name -> "; did you mean " + name + "?")
                                    .orElse("; declare that pool too"));
        } else if (behind.type() != ClusterSpec.PoolType.PGPOOL) {
            section.reportProblem(
                    "via",
                    via
                            + " is not a pgpool pool; name a pool of type pgpool, or remove via to route directly to the"
                            + " primary");
        }
        return true;
    }

    /**
     * Checks that writing a pool's include file cannot destroy other content. The file is replaced
     * as a whole, by the pool-configurator of any pool that names it.
     */
    private void checkIncludeFile(
            ClusterSpec.Pool pool, ClusterSpec.Credentials credentials, Section section) {
        Path fragment = pool.fragment();
        ClusterSpec.Role role = pool.credentials();
        if (fragment == null || role == null || fragment.equals(PLACEHOLDER)) {
            return;
        }
        Path file = fragment.normalize();
        Set<Path> kept =
                Stream.of(
                                role.passwordFile(),
                                credentials.control().passwordFile(),
                                credentials.monitor().passwordFile(),
                                credentials.replication().passFile())
                        .map(Path::normalize)
                        .collect(Collectors.toSet());
        if (kept.contains(file)) {
            section.reportProblem(
                    "fragment",
                    file + " is a password file, which would be overwritten; use a separate file");
        }
        if (file.endsWith("pgbouncer.ini")) {
            section.reportProblem(
                    "fragment",
                    file
                            + " is PgBouncer's main configuration file, which would be overwritten; use a separate file, and"
                            + " include it from there with %include "
                            + file.resolveSibling("pgbaton/databases.ini"));
        }
        ClusterSpec.Pool other = fragments.putIfAbsent(file, pool);
        if (other != null
                && !sites.atDifferentSites(other, pool)
                && !other.databases().equals(pool.databases())) {
            section.reportProblem(
                    "fragment",
                    file
                            + " is also the fragment of pool "
                            + other.name()
                            + ", which has different databases, so the pools would overwrite each other's entries; give each pool"
                            + " its own file");
        }
    }

    private ClusterSpec.Pool pool(Section section) {
        String name = section.required("name", "", ValueSyntax.PLACE);
        ClusterSpec.PoolType type =
                section.required(
                        "type",
                        ClusterSpec.PoolType.PGBOUNCER,
                        ScalarReader.oneOf(ClusterSpec.PoolType.class, LATER_TYPES));
        String admin = section.required("admin", "", ValueSyntax.ENDPOINT);
        List<String> databases = databases(section);
        ClusterSpec.Route route =
                section.optional(
                        "route",
                        ClusterSpec.Route.PRIMARY,
                        ScalarReader.oneOf(ClusterSpec.Route.class, LATER_ROUTES));
        boolean pgbouncer = type == ClusterSpec.PoolType.PGBOUNCER;
        Path fragment =
                pgbouncer
                        ? section.required("fragment", PLACEHOLDER, ScalarReader.absolutePath())
                        : null;
        String via =
                pgbouncer && section.has("via")
                        ? section.required("via", "", ValueSyntax.PLACE)
                        : null;
        int port =
                pgbouncer
                        ? adminPort(admin)
                        : section.optional("port", PGPOOL_PORT, ValueSyntax.PORT);
        if (!pgbouncer) {
            checkPgpool(section, admin, port);
        }
        Section login = section.requiredSection("credentials");
        ClusterSpec.Role credentials =
                pgbouncer ? CredentialsReader.ofServer(login) : CredentialsReader.role(login);
        ClusterSpec.Pool pool =
                new ClusterSpec.Pool(
                        name, type, admin, databases, route, fragment, credentials, via, port);
        sites.readSite(pool, section);
        section.reportUnknownKeys();
        return pool;
    }

    private static void checkPgpool(Section section, String admin, int port) {
        section.rejectInapplicable("fragment", "applies only to pgbouncer pools; remove the key");
        section.rejectInapplicable(
                "via",
                "applies only to pgbouncer pools, because pgpool routes directly to the nodes; remove the key");
        if (adminPort(admin) == port) {
            section.reportProblem(
                    "admin",
                    admin
                            + " is pgpool's address for clients; use its PCP port (pcp_port in"
                            + " pgpool.conf, 9898 by default)");
        }
    }

    private static int adminPort(String admin) {
        return admin.isEmpty() ? 0 : ServerAddress.parse(admin).port();
    }

    private static List<String> databases(Section section) {
        Set<String> seen = new HashSet<>();
        List<String> databases = new ArrayList<>();
        for (Section.Item<String> item : section.requiredList("databases", ValueSyntax.DATABASE)) {
            if (!seen.add(item.value())) {
                section.reportProblem("databases", item.value() + " is listed twice; list it once");
            }
            if (item.value().equals("pgbouncer")) {
                section.reportProblem(
                        "databases",
                        "pgbouncer is the name of the admin console, not of a real database; list the databases that"
                                + " clients use");
            }
            databases.add(item.value());
        }
        return databases;
    }
}
