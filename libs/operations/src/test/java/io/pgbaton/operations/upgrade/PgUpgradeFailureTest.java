package io.pgbaton.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.backup.host.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PgUpgradeFailureTest {

    private @TempDir Path made;

    @Test
    void shouldQuoteTheReportFilesThatPgUpgradeNames() throws IOException {
        // Given
        Path list = file("loadable_libraries.txt");
        Files.writeString(
                list,
                """
                could not load library "$libdir/postgis-3": ERROR:  could not access file
                In database: orders
                """);

        // When
        String reported =
                describe("Checking for libraries   fatal\n\nA list is in the file:\n    " + list);

        // Then
        assertThat(reported)
                .isEqualTo(
                        "pg_upgrade exited with status 1: could not load library \"$libdir/postgis-3\":"
                                + " ERROR:  could not access file; In database: orders");
    }

    @Test
    void shouldQuoteTheLastLinesOfTheLogFileThatPgUpgradeNames() throws IOException {
        // Given
        Path log = file("log/pg_upgrade_dump_5.log");
        Files.writeString(log, "much\n\nmore\none\ntwo\nERROR:  no such type\n");

        // Then
        assertThat(
                        describe(
                                "*failure*\n\nConsult the last few lines of \""
                                        + log
                                        + "\" for the cause"))
                .endsWith(": one; two; ERROR:  no such type");
    }

    @Test
    void shouldQuoteTheErrorThatPrecedesALongStatement() throws IOException {
        // Given
        Path log = file("log/pg_upgrade_dump_5.log");
        Files.writeString(
                log,
                """
                pg_restore: creating TABLE "public.place"
                pg_restore: error: could not execute query: ERROR:  type "point3" does not exist
                Command was: CREATE TABLE "public"."place" (
                """
                        + "    \"corner\" \"point3\",\n".repeat(100));

        // Then
        assertThat(describe("Consult the last few lines of \"" + log + "\" for the cause"))
                .contains("type \"point3\" does not exist", "Command was: CREATE TABLE")
                .doesNotContain("creating TABLE");
    }

    @Test
    void shouldOtherwiseQuoteTheEndOfPgUpgradesOutput() {
        assertThat(describe("a\nb\nno room\nFailure, exiting\n"))
                .endsWith(": b; no room; Failure, exiting");
        assertThat(describe("see \"/no/such.log\"")).endsWith("such.log\"");
        assertThat(describe("")).isEqualTo("pg_upgrade exited with status 1");
    }

    private String describe(String output) {
        return PgUpgradeFailure.of(made, new Program.Result(1, output));
    }

    private Path file(String name) throws IOException {
        Path file = made.resolve("pg_upgrade_output.d/20261223T2009").resolve(name);
        Files.createDirectories(file.getParent());
        return file;
    }
}
