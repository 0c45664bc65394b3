package io.pgbaton.operations.readiness;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.operations.readiness.CatalogQueries.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads {@link NodeProfile.Software}. */
final class SoftwareReader {

    /**
     * Tests the role's privileges. Looks up {@code library_files} in the catalog, because the role
     * may have no privileges on its schema.
     */
    private static final String RIGHTS =
            """
            select (select rolsuper from pg_roles where rolname = current_user) as superuser,
                   exists (select from pg_proc p join pg_namespace n on n.oid = p.pronamespace
                            where n.nspname = 'pgbaton' and p.proname = 'library_files' and p.prosecdef
                              and has_schema_privilege(n.oid, 'usage') and has_function_privilege(p.oid, 'execute')) as granted,
                   current_setting('server_version_num')::int >= 150000 as versioned\
            """;

    /**
     * Lists the library files as a superuser, as {@code pgbaton.library_files()} from grants.sql
     * does for the control role.
     */
    private static final String OWN_LISTING =
            """
            select pg_ls_dir(replace(directory, '$libdir', setting), true, false) as file
              from pg_config, unnest(string_to_array('$libdir:' || current_setting('dynamic_library_path'), ':')) directory
             where name = 'PKGLIBDIR' and directory <> ''\
            """;

    private static final String GRANTED_LISTING = "select pgbaton.library_files() as file";

    private static final String EXTENSIONS =
            "select name, default_version from pg_available_extensions()";

    /**
     * Lists the databases' distinct locales. The column for locales of providers other than the C
     * library was renamed in version 17.
     */
    private static final String LOCALES =
            """
            select distinct on (name, recorded) oid, datname,
                   coalesce(j ->> 'datlocale', j ->> 'daticulocale', datcollate::text) as name, j ->> 'datcollversion' as recorded
              from pg_database d, to_jsonb(d) j where datallowconn and not datistemplate
             order by name, recorded, datname = 'postgres', datname\
            """;

    /** Selects one collation of each provider, preferably one that every host has. */
    private static final String PROVIDERS =
            """
            select distinct on (collprovider) collprovider, oid from pg_collation
             where collprovider in ('c', 'i') and collversion is not null
               and collencoding in (-1, pg_char_to_encoding(getdatabaseencoding()))
             order by collprovider,
                      (lower(replace(collcollate, '-', '')) in (select lower(replace(datcollate, '-', '')) from pg_database)) is not true,
                      collname !~ '^(und-x-icu|en_US)', collname\
            """;

    private static final Pattern LIBRARY = Pattern.compile("\\.(so|dylib|dll)$");

    private SoftwareReader() {}

    static NodeProfile.Software read(CatalogQueries queries) throws NodeException {
        Row rights = queries.rows(RIGHTS).getFirst();
        Optional<List<Row>> files =
                rights.is("superuser") || rights.is("granted")
                        ? queries.tryQuery(rights.is("superuser") ? OWN_LISTING : GRANTED_LISTING)
                        : Optional.empty();
        Map<String, String> versions = collationVersions(queries);
        List<NodeProfile.DatabaseLocale> locales = new ArrayList<>();
        for (Row row : queries.rows(LOCALES)) {
            locales.add(rights.is("versioned") ? locale(queries, row) : localeOf14(row, versions));
        }
        return new NodeProfile.Software(
                queries.tryQuery(EXTENSIONS).map(SoftwareReader::extensions).orElse(null),
                files.map(SoftwareReader::libraries).orElse(null),
                locales,
                versions);
    }

    /**
     * Returns a library's name without directory and suffix, however a setting or a function spells
     * it.
     */
    static String library(String path) {
        return LIBRARY.matcher(path.substring(path.lastIndexOf('/') + 1)).replaceFirst("");
    }

    private static Set<String> libraries(List<Row> files) {
        return files.stream()
                .map(row -> row.text("file"))
                .filter(file -> LIBRARY.matcher(file).find())
                .map(SoftwareReader::library)
                .collect(Collectors.toSet());
    }

    private static Map<String, String> extensions(List<Row> rows) {
        Map<String, String> extensions = new TreeMap<>();
        rows.forEach(row -> extensions.putIfAbsent(row.text("name"), row.text("default_version")));
        return extensions;
    }

    private static Map<String, String> collationVersions(CatalogQueries queries)
            throws NodeException {
        Map<String, String> versions = new TreeMap<>();
        for (Row row : queries.rows(PROVIDERS)) {
            queries.tryQuery(
                            "select pg_collation_actual_version(%s) as version"
                                    .formatted(row.text("oid")))
                    .map(rows -> rows.getFirst().nullable("version"))
                    .ifPresent(version -> versions.put(row.text("collprovider"), version));
        }
        return versions;
    }

    /**
     * Reads the actual version of a database's collation. The query fails if the host lacks the
     * locale.
     */
    private static NodeProfile.DatabaseLocale locale(CatalogQueries queries, Row row)
            throws NodeException {
        Optional<List<Row>> actual =
                queries.tryQuery(
                        "select (select pg_database_collation_actual_version(oid) from pg_database where oid = %s) as version"
                                .formatted(row.text("oid")));
        return new NodeProfile.DatabaseLocale(
                row.text("datname"),
                row.text("name"),
                row.nullable("recorded"),
                actual.map(rows -> rows.getFirst().nullable("version")).orElse(null),
                actual.isPresent());
    }

    /**
     * Derives a database's collation version on version 14, which lacks {@code
     * pg_database_collation_actual_version} and sorts every database with the C library.
     */
    private static NodeProfile.DatabaseLocale localeOf14(Row row, Map<String, String> versions) {
        String name = row.text("name");
        boolean byCodePoint = name.matches("C|POSIX|C\\..*");
        return new NodeProfile.DatabaseLocale(
                row.text("datname"), name, null, byCodePoint ? null : versions.get("c"), true);
    }
}
