package io.pgbaton.lab.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.server.Secrets.Role;
import io.pgbaton.operations.upgrade.UpgradeGrants;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Tests on a real server that each kind of catalog change is detected and named. Each change is
 * rolled back afterwards.
 */
@Tag("long-major-upgrade")
class CatalogChangesIT {

    /** Matches changes to the shared catalogs, which are reported in the database postgres. */
    private static final String SHARED = ".*\\b(role|database|parameter|admin option)\\b.*";

    private static Lab lab;

    @BeforeAll
    static void startLab() {
        lab = Lab.builder().nodes(2).start();
        lab.stop("pg2");
        List<String> databases = List.of("orders", "postgres");
        ask("orders", CatalogChanges.BEFORE);
        ask("orders", UpgradeGrants.script(Role.CONTROL.user(), databases, List.of()));
        databases.forEach(database -> ask(database, "select pgbaton_upgrade.remember();"));
    }

    @AfterAll
    static void closeLab() {
        lab.close();
    }

    @ParameterizedTest
    @FieldSource("io.pgbaton.lab.upgrade.CatalogChanges#ALL")
    void shouldNameEachKindOfCatalogChange(String change) {
        // When
        List<String> reported =
                after(change.matches(SHARED) ? "postgres" : "orders", change).lines().toList();

        // Then
        assertThat(reported).hasSizeGreaterThan(1).first().isEqualTo("other");
    }

    @Test
    void shouldIgnoreRoutineClientActivityAndMaintenance() {
        // When
        String reported =
                after(
                        "orders",
                        """
                        create temporary table scratch (id serial primary key, note text check (note <> ''));
                        truncate child; insert into item values (1, 'one'); analyze item; reindex table item;
                        refresh materialized view prices\
                        """);

        // Then
        assertThat(reported.lines().skip(1)).isEmpty();
    }

    /** Otherwise the catalogs would be compared again during the switchover, while clients wait. */
    @Test
    void shouldTreatTheCatalogsAsUnchangedWhileOnlyRowsChange() {
        // Then
        assertThat(after("orders", "insert into item values (1, 'one')")).isEqualTo("same");
    }

    /**
     * Makes a change and rolls it back. Returns "same" or "other" for the quick catalog comparison,
     * followed by the names of the changed objects.
     */
    private static String after(String database, String change) {
        return ask(
                database,
                """
                select pgbaton_upgrade.catalog() as before \\gset
                begin;
                set search_path = kinds;
                %s;
                select case pgbaton_upgrade.catalog() when :'before' then 'same' else 'other' end;
                select name from pgbaton_upgrade.changes(pgbaton_upgrade.known());
                rollback;
                """
                        .formatted(change));
    }

    private static String ask(String database, String script) {
        String sockets = lab.run().of("pg1").resolve("sockets").toString();
        return Commands.runAsPostgres(
                        "set client_min_messages = error;\n" + script,
                        List.of("psql", "-XqAtv", "ON_ERROR_STOP=1", "-h", sockets, database))
                .strip();
    }
}
