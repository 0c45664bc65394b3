package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the system identifier check against a primary whose identifier is 7000. */
class SystemIdentifierCheckTest {

    private final ClusterSpec spec = ClusterSpecReader.read(Samples.YAML, "cluster.yaml");
    @TempDir private Path directory;
    private Path data;

    @BeforeEach
    void aNodeWithData() throws IOException {
        data = directory.resolve("data");
        Files.createDirectories(data.resolve("global"));
        Files.writeString(data.resolve("global/pg_control"), "");
        program("psql", "echo '7000|3|0/3000060|postgres'");
    }

    @Test
    void shouldRefuseDataWithAnotherSystemIdentifier() throws IOException {
        program("pg_controldata", "echo 'Database system identifier:  666'");

        assertThatThrownBy(this::check)
                .isInstanceOf(PreparationException.class)
                .hasMessageContaining(
                        "belongs to a different database cluster (system identifier 666) than pg2 (7000)");
    }

    @Test
    void shouldAcceptACopyOfThePrimary() throws IOException {
        program("pg_controldata", "echo 'Database system identifier:  7000'");

        assertThatCode(this::check).doesNotThrowAnyException();
    }

    /**
     * A crash may leave the control file unreadable. A base backup must then be allowed to replace
     * the data.
     */
    @Test
    void shouldAcceptDataWhoseControlFileIsUnreadable() throws IOException {
        program("pg_controldata", "exit 1");

        assertThatCode(this::check).doesNotThrowAnyException();
    }

    private void check() {
        new SystemIdentifierCheck(new PostgresTools(directory))
                .check("pg1", data, spec.nodeOrThrow("pg2"), spec);
    }

    private void program(String name, String does) {
        new ScriptedPrograms(directory).define(name, does);
    }
}
