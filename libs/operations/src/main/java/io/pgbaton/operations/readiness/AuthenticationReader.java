package io.pgbaton.operations.readiness;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.operations.readiness.CatalogQueries.Row;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads {@link NodeProfile.Authentication}. */
final class AuthenticationReader {

    /**
     * Tests whether the role may read pg_hba.conf and pg_ident.conf. The view of pg_ident.conf
     * exists from version 15.
     */
    private static final String RIGHTS =
            """
            select has_table_privilege('pg_hba_file_rules', 'select')
                     and has_function_privilege('pg_hba_file_rules()', 'execute') as hba,
                   has_table_privilege(to_regclass('pg_ident_file_mappings'), 'select')
                     and has_function_privilege(to_regprocedure('pg_ident_file_mappings()'), 'execute') as ident\
            """;

    /**
     * Reads pg_hba.conf, resolving groups and regular expressions as PostgreSQL does, also for
     * superusers (hba.c, check_role). Columns added in version 16 are read through JSON, so that
     * the query also runs on older versions.
     */
    private static final String HBA =
            """
            with recursive members (role, of) as (
              select oid, oid from pg_roles
              union select m.role, a.roleid from members m join pg_auth_members a on a.member = m.of
            )
            select type, address, netmask, auth_method, array_to_string(options, E'\\n') as options,
                   (select string_agg(case left(what, 1)
                             when '/' then (select string_agg(datname, E'\\n') from pg_database where datname ~ substr(what, 2))
                             else what end, E'\\n')
                      from unnest(database) what) as databases,
                   (select string_agg(case left(who, 1)
                             when '+' then (select string_agg(pg_get_userbyid(role), E'\\n') from members
                                             where of = (select oid from pg_roles where rolname = substr(who, 2)))
                             when '/' then (select string_agg(rolname, E'\\n') from pg_roles where rolname ~ substr(who, 2))
                             else who end, E'\\n')
                      from unnest(user_name) who) as users,
                   regexp_replace(coalesce(to_jsonb(r) ->> 'file_name', 'pg_hba.conf'), '.*/', '')
                     || ' line ' || line_number as place
              from pg_hba_file_rules r where error is null
             order by (to_jsonb(r) ->> 'rule_number')::int, line_number\
            """;

    /**
     * Lists the invalid lines of pg_hba.conf. Skips lines that have both an error and a type, such
     * as hostssl without TLS, because they match nothing and are harmless.
     */
    private static final String ERRORS_QUERY =
            """
            select coalesce(to_jsonb(r) ->> 'file_name', 'pg_hba.conf') || ' line ' || line_number || ': ' || error as flaw
              from pg_hba_file_rules r where error is not null and type is null order by line_number\
            """;

    private static final String IDENT =
            "select map_name, sys_name || ' ' || pg_username as line from pg_ident_file_mappings where error is null";

    private static final String ROLES =
            "select rolname, rolreplication or rolsuper as replicates from pg_roles where rolcanlogin order by 1";

    private static final String DATABASES =
            "select datname from pg_database where datallowconn and not datistemplate order by 1";

    private static final String CLIENTS =
            """
            select distinct usename, datname, host(client_addr) as address, ssl
              from pg_stat_activity join pg_stat_ssl using (pid)
             where client_addr is not null and usename is not null and datname is not null
               and application_name not like 'pgbaton-%'
             order by 1, 2, 3, 4 limit 1000\
            """;

    private AuthenticationReader() {}

    static NodeProfile.Authentication read(CatalogQueries queries, boolean tls)
            throws NodeException {
        Row rights = queries.rows(RIGHTS).getFirst();
        Optional<List<Row>> hba = rights.is("hba") ? queries.tryQuery(HBA) : Optional.empty();
        Optional<List<Row>> ident = rights.is("ident") ? queries.tryQuery(IDENT) : Optional.empty();
        List<Row> roles = queries.rows(ROLES);
        return new NodeProfile.Authentication(
                hba.map(rows ->
                                new HbaRules(
                                        rows.stream().map(AuthenticationReader::rule).toList(),
                                        tls))
                        .orElse(null),
                ident.map(AuthenticationReader::maps).orElse(null),
                roles.stream().map(row -> row.text("rolname")).toList(),
                roles.stream()
                        .filter(row -> row.is("replicates"))
                        .map(row -> row.text("rolname"))
                        .collect(Collectors.toSet()),
                queries.rows(DATABASES).stream().map(row -> row.text("datname")).toList(),
                queries.rows(CLIENTS).stream().map(AuthenticationReader::client).toList());
    }

    /**
     * Returns the lines of {@code pg_hba.conf} that would prevent the server from starting. The
     * role must be allowed to read the file.
     */
    static List<String> hbaErrors(Session session, Duration timeout) throws NodeException {
        return Row.of(session.query(ERRORS_QUERY, timeout)).stream()
                .map(row -> row.text("flaw"))
                .toList();
    }

    /** Parses an IP address as PostgreSQL prints it, dropping the zone of a link-local address. */
    static InetAddress address(String text) {
        return InetAddress.ofLiteral(text.replaceFirst("%.*", ""));
    }

    private static HbaRules.Rule rule(Row row) {
        return new HbaRules.Rule(
                row.text("type"),
                row.lines("databases"),
                row.lines("users"),
                row.nullable("address"),
                row.nullable("netmask"),
                row.text("auth_method"),
                row.lines("options"),
                row.text("place"));
    }

    private static Map<String, Set<String>> maps(List<Row> rows) {
        return rows.stream()
                .collect(
                        Collectors.groupingBy(
                                row -> row.text("map_name"),
                                Collectors.mapping(row -> row.text("line"), Collectors.toSet())));
    }

    private static NodeProfile.Client client(Row row) {
        return new NodeProfile.Client(
                row.text("usename"),
                row.text("datname"),
                address(row.text("address")),
                row.is("ssl"));
    }
}
