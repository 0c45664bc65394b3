package io.pgbaton.operations.readiness;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads {@link ServerSettings} from a server. Changes nothing.
 *
 * <p>{@code pg_file_settings} rereads the files, and shows how a reload would treat each entry
 * (PostgreSQL manual; guc-file.l, ProcessConfigFileInternal):
 *
 * <ul>
 *   <li>An entry that a reload rejects has an error, but so does a correct entry that needs a
 *       restart. The computed column {@code valid} distinguishes the two.
 *   <li>If no entry at all is applied, a file is unreadable or contains an unknown setting name.
 * </ul>
 *
 * <p>{@code pending_restart} in {@code pg_settings} remains set after a change was reverted, so it
 * counts only if the files differ from the current value.
 */
public final class SettingsReader {

    /** A query that tests whether the role may read the settings in the configuration files. */
    public static final String MAY_READ_FILES =
            "select has_table_privilege('pg_file_settings', 'select')"
                    + " and has_function_privilege('pg_show_all_file_settings()', 'execute')";

    /**
     * Selects the current entries of the configuration files, or nothing if the role may not read
     * them.
     */
    private static final String FILES =
            """
            with files as materialized (
              select lower(f.name) as name, f.setting, f.error, f.applied, f.seqno,
                     coalesce(f.sourcefile || ' line ' || f.sourceline, '') as place,
                     coalesce(s.context = 'postmaster' and case s.vartype
                       when 'string' then true
                       when 'bool' then f.setting ~* '^(on|off?|t(r|ru|rue)?|f(a|al|als|alse)?|y(e|es)?|no?|[01])$'
                       when 'enum' then lower(f.setting) = any (s.enumvals || array['archive', 'hot_standby'])
                       else case when f.setting ~ '^[0-9]{1,18}$'
                         then f.setting::numeric between s.min_val::numeric and s.max_val::numeric
                         else f.setting ~* '^\\s*[-+]?(0x[0-9a-f]+|[0-9.]+(e[-+]?[0-9]+)?)\\s*[a-z]*\\s*$' end
                       end, false) as valid
                from %s f left join pg_settings s on s.name = lower(f.name)),
            entries as (
              select distinct on (name) * from files where name is not null order by name, seqno desc)
            """;

    /**
     * Selects the current and next value of each setting. If the files may not be read, the current
     * value is used for both.
     */
    private static final String SETTINGS =
            """
            select s.name, s.setting as now, s.source,
                   case when s.source = 'command line' or not %2$s then s.setting
                        else coalesce(e.setting, s.boot_val, '') end as next,
                   s.pending_restart and (not %2$s or e.error is not null or e.name is null and s.source = 'configuration file')
                     as waits
              from pg_settings s left join entries e using (name)
             where s.name in %1$s or s.pending_restart\
            """;

    /**
     * Selects the errors in the files. Skips the error without a file location that PostgreSQL
     * reports for a removed setting that needs a restart.
     */
    private static final String ERRORS_QUERY =
            """
            select concat_ws(': ', nullif(place, ''), name, error) as flaw,
                   exists (select from files where applied) as reloads
              from files where error is not null and not valid
               and not (name is null and place = ''
                 and exists (select from pg_settings s where s.pending_restart and strpos(error, s.name) > 0))
             order by seqno\
            """;

    private static final String VIEW = "pg_file_settings";

    /**
     * An empty substitute for {@link #VIEW} with the same columns, used if the view may not be
     * read.
     */
    private static final String NO_VIEW =
            "(select ''::text as name, ''::text as setting, ''::text as error, false as applied,"
                    + " 0 as seqno, ''::text as sourcefile, 0 as sourceline where false)";

    private final Duration timeout;

    public SettingsReader(Duration timeout) {
        this.timeout = timeout;
    }

    public ServerSettings read(Session session) throws NodeException {
        boolean may = session.query(MAY_READ_FILES, timeout).isTrue();
        String from = FILES.formatted(may ? VIEW : NO_VIEW);
        Rows rows =
                session.query(
                        from + SETTINGS.formatted(Sql.literals(ServerSettings.NAMES), may),
                        timeout);
        SortedMap<String, ServerSettings.Setting> settings = new TreeMap<>();
        for (int row = 0; row < rows.size(); row++) {
            settings.put(
                    rows.text(row, "name"),
                    new ServerSettings.Setting(
                            rows.text(row, "now"),
                            rows.text(row, "next"),
                            rows.text(row, "source"),
                            rows.isTrue(row, "waits")));
        }
        Rows wrong = session.query(from + ERRORS_QUERY, timeout);
        List<String> flaws = new ArrayList<>();
        for (int row = 0; row < wrong.size(); row++) {
            flaws.add(wrong.text(row, "flaw"));
        }
        boolean reloads = wrong.isEmpty() || wrong.isTrue(0, "reloads");
        return new ServerSettings(settings, flaws, reloads);
    }
}
