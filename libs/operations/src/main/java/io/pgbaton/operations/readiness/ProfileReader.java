package io.pgbaton.operations.readiness;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.operations.readiness.CatalogQueries.Row;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a {@link NodeProfile} from a server that runs PostgreSQL 14 or later. Changes nothing. */
public final class ProfileReader {

    private static final String SERVER_QUERY =
            """
            select host(inet_server_addr()) as address, pg_is_in_recovery() as standby, (%s) as files\
            """
                    .formatted(SettingsReader.MAY_READ_FILES);

    /**
     * Reads the settings to compare, and flags those that the session, its role or its database
     * overrides. For these, only the configuration files show the server's value.
     */
    private static final String SETTINGS =
            """
            select lower(name) as name, reset_val as value, boot_val as builtin, vartype, unit,
                   source in ('user', 'database', 'database user', 'global', 'client', 'session') as hidden
              from pg_settings where lower(name) in %s or name like '%%.%%'\
            """
                    .formatted(Sql.literals(SettingDifferences.NAMES));

    private static final String FILES =
            """
            select distinct on (1) lower(name) as name, setting from pg_file_settings
             where error is null and name is not null order by 1, seqno desc\
            """;

    /**
     * Lists the replication slots. Columns added in version 17 are read through JSON, so that the
     * query also runs on older versions.
     */
    private static final String SLOTS =
            """
            select slot_name, plugin, active, temporary, wal_status = 'lost' as invalidated,
                   (to_jsonb(s) ->> 'failover')::boolean as failover, (to_jsonb(s) ->> 'synced')::boolean as synced
              from pg_replication_slots s order by 1\
            """;

    private static final Pattern QUANTITY =
            Pattern.compile("(-?\\d{1,10}(?:\\.\\d+)?)\\s*([a-z]*)");

    private static final Map<String, Long> MILLISECONDS =
            Map.of("ms", 1L, "s", 1000L, "min", 60_000L, "h", 3_600_000L, "d", 86_400_000L);

    private final Duration timeout;

    public ProfileReader(Duration timeout) {
        this.timeout = timeout;
    }

    /** Opens the transaction that {@link #read} needs, on a session that has none open. */
    public void begin(Session session) throws NodeException {
        session.query("begin read only; set local search_path = pg_catalog, pg_temp", timeout);
    }

    /**
     * Reads the profile of the session's server.
     *
     * @param session a session in an open transaction, whose role may read all settings and
     *     statistics
     */
    public NodeProfile read(Session session) throws NodeException {
        CatalogQueries queries = new CatalogQueries(session, timeout);
        Row about = queries.rows(SERVER_QUERY).getFirst();
        Map<String, String> files = null;
        if (about.is("files")) {
            files = new TreeMap<>();
            for (Row row : queries.rows(FILES)) {
                files.put(row.text("name"), row.text("setting"));
            }
        }
        Map<String, String> settings = new TreeMap<>();
        for (Row row : queries.rows(SETTINGS)) {
            String name = row.text("name");
            settings.put(
                    name,
                    normalized(
                            row.is("hidden") && files != null
                                    ? files.getOrDefault(name, row.text("builtin"))
                                    : row.text("value"),
                            row.text("vartype"),
                            row.text("unit")));
        }
        if (files != null) {
            files.keySet().removeIf(name -> !name.contains(".") || settings.containsKey(name));
        }
        String address = about.nullable("address");
        return new NodeProfile(
                about.is("standby"),
                address == null ? Set.of() : Set.of(AuthenticationReader.address(address)),
                settings,
                files,
                AuthenticationReader.read(queries, "on".equals(settings.get("ssl"))),
                SoftwareReader.read(queries),
                queries.rows(SLOTS).stream().map(ProfileReader::slot).toList());
    }

    /**
     * Returns the canonical spelling of a setting's value, so that equivalent values compare equal.
     */
    static String normalized(String value, String type, String unit) {
        String lower = value.strip().toLowerCase(Locale.ROOT);
        return switch (type) {
            case "bool" -> lower.matches("on|1|t(r|ru|rue)?|y(e|es)?") ? "on" : "off";
            case "enum" -> lower;
            case "integer" -> quantity(lower, unit);
            default -> value;
        };
    }

    private static String quantity(String value, String unit) {
        Matcher parts = QUANTITY.matcher(value);
        if (!parts.matches()) {
            return value;
        }
        double number = Double.parseDouble(parts.group(1));
        if (!parts.group(2).isEmpty()) {
            Long written = MILLISECONDS.get(parts.group(2));
            Long base = MILLISECONDS.get(unit);
            if (written == null || base == null) {
                return value;
            }
            number = number * written / base;
        }
        return Math.round(number) + (number > 0 ? unit : "");
    }

    private static NodeProfile.Slot slot(Row row) {
        return new NodeProfile.Slot(
                row.text("slot_name"),
                row.nullable("plugin"),
                row.is("active"),
                row.is("temporary"),
                row.is("failover"),
                row.is("synced"),
                row.is("invalidated"));
    }
}
