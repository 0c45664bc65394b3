package io.pgbaton.operations.readiness;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The properties of one server that clients and durability depend on, and that replication does not
 * copy.
 *
 * @param inRecovery whether the server is a standby now
 * @param addresses the server's known IP addresses
 * @param settings the server-wide values, by lower-case name; a number is followed by its unit
 * @param customSettings the settings in its files that no loaded library defines, such as {@code
 *     app.region}; null if the files may not be read
 */
public record NodeProfile(
        boolean inRecovery,
        Set<InetAddress> addresses,
        Map<String, String> settings,
        @Nullable Map<String, String> customSettings,
        Authentication authentication,
        Software software,
        List<Slot> slots) {

    /**
     * A server's authentication configuration, and the roles, databases and clients to which it
     * applies.
     *
     * @param hba the rules of {@code pg_hba.conf}; null if they may not be read
     * @param identMaps the lines of {@code pg_ident.conf}, by map name; null if they may not be
     *     read
     * @param roles the roles that can log in
     * @param replicationRoles the login roles that may open a replication connection
     * @param databases the databases that accept connections, excluding templates
     * @param clients the open TCP sessions, excluding pgbaton's own
     */
    public record Authentication(
            @Nullable HbaRules hba,
            @Nullable Map<String, Set<String>> identMaps,
            List<String> roles,
            Set<String> replicationRoles,
            List<String> databases,
            List<Client> clients) {}

    /** One or more open sessions with the same role, database, address and use of TLS. */
    public record Client(String role, String database, InetAddress address, boolean tls) {}

    /**
     * The software that is installed on a server's host.
     *
     * @param extensions the default version of each available extension, by name; null if unknown
     * @param libraries the library names, without directory and suffix; null if unknown
     * @param locales the default collations of the databases
     * @param collationVersions the version of each collation library, by {@code collprovider}
     */
    public record Software(
            @Nullable Map<String, String> extensions,
            @Nullable Set<String> libraries,
            List<DatabaseLocale> locales,
            Map<String, String> collationVersions) {}

    /**
     * The default collation of one or more databases.
     *
     * @param database the first of these databases
     * @param recorded the version that their indexes were built with; null if none is recorded
     * @param actual the version on this host; null if the collation has none
     * @param installed whether this host has the locale
     */
    public record DatabaseLocale(
            String database,
            String name,
            @Nullable String recorded,
            @Nullable String actual,
            boolean installed) {}

    /**
     * A replication slot.
     *
     * @param plugin its output plugin; null for a physical slot
     * @param failover whether PostgreSQL synchronizes it to standbys
     * @param synced whether it is a synchronized copy of a primary's slot
     * @param invalidated whether it can no longer be used
     */
    public record Slot(
            String name,
            @Nullable String plugin,
            boolean active,
            boolean temporary,
            boolean failover,
            boolean synced,
            boolean invalidated) {}

    /** Returns the value of a setting, or an empty string if the server does not have it. */
    String setting(String name) {
        return settings.getOrDefault(name, "");
    }

    /** Returns a copy of this profile with one more address of the server. */
    public NodeProfile withAddress(InetAddress address) {
        Set<InetAddress> all = new HashSet<>(addresses);
        all.add(address);
        return new NodeProfile(
                inRecovery, all, settings, customSettings, authentication, software, slots);
    }
}
