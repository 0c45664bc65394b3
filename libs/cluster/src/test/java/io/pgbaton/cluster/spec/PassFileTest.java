package io.pgbaton.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a .pgpass file is read in the same way as by libpq (PostgreSQL, "The Password File").
 */
class PassFileTest {

    @TempDir Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            nullValues = "-",
            value = {
                "*:*:*:repl:sesame; sesame",
                "10.0.0.1:5432:replication:*:sesame; sesame",
                "10.0.0.1:*:*:repl:with\\:colon\\\\:and:more; with:colon\\:and:more",
                "10.9.9.9:5432:*:repl:of another cluster; -",
                "10.0.0.1:5433:*:repl:of another server; -",
                "*:*:*:app:sesame; -",
                "# *:*:*:repl:sesame; -",
                "nonsense; -"
            })
    void shouldFindTheRolesPasswordOnTheClustersNodes(String line, String password)
            throws IOException {
        // Given
        Path file = Files.writeString(directory.resolve("pgpass"), line + "\n");
        ClusterSpec.Node node = new ClusterSpec.Node("pg1", "10.0.0.1", 5432, "eu", 100, true);

        // When, Then
        assertThat(PassFile.password(file, "repl", List.of(node)).orElse(null)).isEqualTo(password);
    }
}
