package io.pgbaton.operations.readiness;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.operations.readiness.CatalogQueries.Row;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The extensions, libraries and collation providers that one database needs on its host.
 *
 * @param extensions the installed version of each extension, by name
 * @param libraries the libraries of its C functions, except those named by an absolute path
 * @param collationProviders the {@code collprovider} of the collations that its objects use
 */
public record DatabaseUsage(
        Map<String, String> extensions, Set<String> libraries, Set<String> collationProviders) {

    private static final String QUERY =
            """
            select 'extension' as kind, extname::text as name, extversion as version from pg_catalog.pg_extension
            union select 'library', probin, null from pg_catalog.pg_proc where probin <> '' and probin not like '/%'
            union select 'collation', collprovider::text, null from pg_catalog.pg_collation c
                   where collversion is not null
                     and exists (select from pg_catalog.pg_depend
                                  where refclassid = 'pg_catalog.pg_collation'::regclass and refobjid = c.oid)\
            """;

    /** Connects to a database and {@linkplain #read reads} it. */
    @FunctionalInterface
    public interface Source {
        DatabaseUsage of(String node, String database) throws NodeException;
    }

    /** Reads the usage of the session's database. Requires no privileges. */
    public static DatabaseUsage read(Session session, Duration timeout) throws NodeException {
        DatabaseUsage usage = new DatabaseUsage(new TreeMap<>(), new TreeSet<>(), new TreeSet<>());
        for (Row row : Row.of(session.query(QUERY, timeout))) {
            String name = row.text("name");
            switch (row.text("kind")) {
                case "extension" -> usage.extensions.put(name, row.text("version"));
                case "library" -> usage.libraries.add(SoftwareReader.library(name));
                default -> usage.collationProviders.add(name);
            }
        }
        return usage;
    }
}
