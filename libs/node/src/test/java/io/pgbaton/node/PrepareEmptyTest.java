package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a new node's empty data directory gets a base backup. A script replaces pg_basebackup.
 */
class PrepareEmptyTest {

    private static final String BACKUP =
            """
            to=${1#--pgdata=}
            mkdir -m 700 "$to" && mkdir "$to/base" && echo 17 >"$to/PG_VERSION"
            echo "pgbaton.promised = '3_7'" >"$to/postgresql.auto.conf"
            """;

    @TempDir private Path directory;
    private final TestHost host = new TestHost();
    private Path data;

    @BeforeEach
    void aCluster() throws IOException {
        host.store
                .put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", Samples.NOW))
                .put(Key.topology("orders"), Samples.topology());
        data = directory.resolve("data");
        program("psql", ScriptedPrograms.LAYOUT + "echo 7");
        program("pg_basebackup", BACKUP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "data", "data/lost+found"})
    void shouldTakeABaseBackupWithoutBeingAsked(String existing) throws IOException {
        // Given
        Files.createDirectories(directory.resolve(existing));

        // When
        int exit = prepare("pg3");

        // Then
        assertThat(exit).as(host.messages()).isZero();
        assertStandby();
        assertThat(directory.resolve(existing)).isDirectory();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data)))
                .isEqualTo("rwx------");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "data", "data/lost+found"})
    void shouldLeaveTheDirectoryAsItWasWhenTheBackupFails(String existing) throws IOException {
        // Given
        Files.createDirectories(directory.resolve(existing));
        program("pg_basebackup", BACKUP + "exit 1");
        List<Path> before = files();

        // When
        int exit = prepare("pg3");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(host.messages()).contains("the base backup of pg2 failed", "is unchanged");
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void shouldStopAfterTwoFailedBaseBackups() throws IOException {
        // Given
        Path runs = directory.resolve("runs");
        program("pg_basebackup", "echo run >>'%s'; exit 1".formatted(runs));

        // When
        List<Integer> exits = List.of(prepare("pg3"), prepare("pg3"));

        // Then
        assertThat(exits).containsOnly(1);
        assertThat(Files.readAllLines(runs)).hasSize(2);
        assertThat(host.messages()).contains("automatic recloning has stopped");
    }

    @Test
    void shouldCreateTheSlotBeforeTheBackupAndRecordTheClone() {
        // Given
        program("psql", ScriptedPrograms.LAYOUT + "echo \"$*\" >>calls; echo 7");
        program("pg_basebackup", "grep -q '_2_pg3 PHYSICAL' calls || exit\n" + BACKUP);

        // When
        int exit = prepare("pg3");

        // Then
        assertThat(exit).as(host.messages()).isZero();
        assertThat(host.messages())
                .contains("taking a base backup of pg2", "; starts as a standby of pg2");
        assertThat(host.store.value(Key.rejoin("orders", new Epoch(2), "pg3"))).isNotNull();
    }

    @Test
    void shouldCompleteACopyThatWasInterruptedWhileItWasMovedIntoPlace() throws IOException {
        // Given
        prepare("pg3");
        Path staging = Files.createDirectory(data.resolve("pgsql_tmp_pgbaton-first-copy"));
        Files.move(data.resolve("PG_VERSION"), staging.resolve("PG_VERSION"));
        Files.move(data.resolve("base"), staging.resolve("base"));
        program("pg_basebackup", "exit 1");

        // When
        int exit = prepare("pg3");

        // Then
        assertThat(exit).as(host.messages()).isZero();
        assertStandby();
        assertThat(staging).doesNotExist();
    }

    @Test
    void shouldContinueWithAnEmptyDirectoryThatAnEarlierVersionLeftRenamed() throws IOException {
        // Given
        Files.createDirectory(directory.resolve("data.pgbaton-work"));
        Files.createDirectory(directory.resolve("data.pgbaton-kept"));

        // When
        int exit = prepare("pg3");

        // Then
        assertThat(exit).as(host.messages()).isZero();
        assertStandby();
    }

    @Test
    void shouldKeepThePrimaryWaitingWithAnEmptyDirectory() throws IOException {
        // Given
        Files.createDirectory(data);
        host.whileWaiting =
                () -> {
                    throw new PreparationException("stopped by the test");
                };

        // When
        prepare("pg2");

        // Then
        assertThat(host.messages())
                .contains("pg2 is waiting: it is the primary of epoch", "is empty");
        assertThat(data).isEmptyDirectory();
    }

    private void assertStandby() {
        assertThat(data.resolve("PG_VERSION")).exists();
        assertThat(data.resolve("base")).isDirectory();
        assertThat(data.resolve("standby.signal")).exists();
        assertThat(data.resolve("postgresql.auto.conf"))
                .content()
                .contains("pgbaton.promised = '3_7'", "127.0.0.12", "_pg3'", "pgbaton_none");
    }

    /** Returns all files except the lock file, which is never deleted. */
    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file ->
                            !file.endsWith("data.pgbaton-lock")
                                    && !file.endsWith("data.pgbaton-clones"))
                    .sorted()
                    .toList();
        }
    }

    private void program(String name, String script) {
        new ScriptedPrograms(directory.resolve("bin")).define(name, script);
    }

    private int prepare(String node) {
        return host.prepare(node, data, directory.resolve("bin"));
    }
}
