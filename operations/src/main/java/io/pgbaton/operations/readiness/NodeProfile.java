package io.pgbaton.operations.readiness;

import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What clients and durability depend on at one server, and replication does not copy.
 *
 * @param inRecovery whether it is a standby now
 * @param addresses its own, as far as they are known
 * @param settings by lower-case name, the server-wide values; a number is followed by its unit
 * @param customSettings those in its files that no loaded library defines, such as {@code
 *     app.region}; null: the files may not be read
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
     * Who may log in.
     *
     * @param hba null: it may not be read
     * @param identMaps by map name, the lines of {@code pg_ident.conf}; null: it may not be read
     * @param roles those that can log in
     * @param replicationRoles those of them that may open a replication connection
     * @param databases those that accept connections, without templates
     * @param clients the sessions that are open over TCP, without pgbaton's own
     */
    public record Authentication(
            @Nullable HbaRules hba,
            @Nullable Map<String, Set<String>> identMaps,
            List<String> roles,
            Set<String> replicationRoles,
            List<String> databases,
            List<Client> clients) {}

    /** One or more open sessions. */
    public record Client(String role, String database, InetAddress address, boolean tls) {}

    /**
     * What is installed on the host.
     *
     * @param extensions by name, the default version; null: unknown
     * @param libraries names without directory and suffix; null: unknown
     * @param locales the default collations of the databases
     * @param collationVersions by {@code collprovider}, the version of the library that sorts
     */
    public record Software(
            @Nullable Map<String, String> extensions,
            @Nullable Set<String> libraries,
            List<DatabaseLocale> locales,
            Map<String, String> collationVersions) {}

    /**
     * The default collation of one or more databases.
     *
     * @param database the first of them
     * @param recorded the version that their indexes were built with; null: none is recorded
     * @param actual the version on this host; null: the collation has none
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
     * @param synced whether it is such a copy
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

    /** The value of a setting; empty where the server does not have it. */
    String setting(String name) {
        return settings.getOrDefault(name, "");
    }

    /** This profile with one more address of the server. */
    public NodeProfile at(InetAddress address) {
        Set<InetAddress> all = new HashSet<>(addresses);
        all.add(address);
        return new NodeProfile(
                inRecovery, all, settings, customSettings, authentication, software, slots);
    }
}
