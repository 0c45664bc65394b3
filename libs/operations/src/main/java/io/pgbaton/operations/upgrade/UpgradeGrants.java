package io.pgbaton.operations.upgrade;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds the SQL script that a superuser runs so that pgbaton can publish tables, and compare what
 * it cannot replicate.
 */
public final class UpgradeGrants {

    /** The parts of the script, in execution order. */
    private static final List<String> PARTS =
            List.of("schema", "grants", "catalogs", "following", "tables", "rows", "rights");

    /** The parts of the script for a template database, which is compared but not replicated. */
    private static final List<String> TEMPLATE_PARTS =
            List.of("schema", "catalogs", "tables", "template", "rights");

    /**
     * The settings that let the script also run on the inactive side, which is read-only by
     * default.
     */
    private static final String WRITES =
            "set default_transaction_read_only = off;\nset synchronous_commit = local;\n";

    private UpgradeGrants() {}

    /** Returns the psql script for the given databases and templates. */
    public static String script(String control, List<String> databases, List<String> templates) {
        String role = '"' + control.replace("\"", "\"\"") + '"';
        String ofTemplates = texts(TEMPLATE_PARTS).replace("pgbaton_upgrade", Templates.SCHEMA);
        return "\\set ON_ERROR_STOP on\n"
                + inEach(databases, texts(PARTS).replace("${control}", role))
                + inEach(templates, ofTemplates.replace("${control}", role));
    }

    private static String inEach(List<String> databases, String statements) {
        return databases.stream()
                .map(database -> connectCommand(database) + WRITES + statements + "\n")
                .collect(Collectors.joining());
    }

    private static String texts(List<String> parts) {
        return parts.stream().map(UpgradeGrants::text).collect(Collectors.joining("\n"));
    }

    /** Returns the psql command that connects to a database. */
    static String connectCommand(String database) {
        return "\\connect \"" + database.replace("\"", "\"\"") + "\"\n";
    }

    static String text(String part) {
        String script = "/io/pgbaton/operations/upgrade/" + part + ".sql";
        try (InputStream in = UpgradeGrants.class.getResourceAsStream(script)) {
            if (in == null) {
                throw new IllegalStateException("missing resource " + script);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + script, e);
        }
    }
}
