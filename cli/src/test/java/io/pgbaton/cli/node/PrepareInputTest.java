package io.pgbaton.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that {@code node prepare} neither renames nor replaces a directory when its arguments are
 * wrong.
 */
class PrepareInputTest {

    @TempDir private Path directory;
    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void aClusterWhosePrimaryIsPg2() {
        console.store
                .put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW))
                .put(Key.topology("orders"), Samples.topology());
    }

    @Test
    void shouldLeaveADirectoryAloneThatIsNotADataDirectory() throws IOException {
        // Given
        Path file = Files.writeString(directory.resolve("letters.txt"), "dear");

        // When
        int exit = prepare("pg1", directory, "--reclone");

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .isEqualTo(
                        "pgbaton: "
                                + directory
                                + " contains files but no PG_VERSION, so it is not a data directory; correct --data,"
                                + " or empty it for a base backup\n");
        assertThat(file).hasContent("dear");
    }

    @Test
    void shouldRefuseAPathThatCannotBeADataDirectory() throws IOException {
        // Given
        Path file = Files.writeString(directory.resolve("data"), "");

        // When
        int root = prepare("pg1", Path.of("/"));
        int orphan = prepare("pg1", directory.resolve("none/data"));
        int regular = prepare("pg1", file);

        // Then
        assertThat(new int[] {root, orphan, regular}).containsOnly(1);
        assertThat(console.err().lines())
                .containsExactly(
                        "pgbaton: / is not a data directory; correct --data",
                        "pgbaton: "
                                + directory.resolve("none/data")
                                + " cannot be created: "
                                + directory.resolve("none")
                                + " is not a directory; create it for the user that runs PostgreSQL, or correct"
                                + " --data",
                        "pgbaton: " + file + " is not a directory; correct --data");
    }

    /**
     * With a mistyped node name, the primary's own data would otherwise be turned into a standby.
     */
    @Test
    void shouldLeaveTheDataOfAnUndeclaredNodeAlone() throws IOException {
        // Given
        Files.writeString(directory.resolve("PG_VERSION"), "17\n");

        // When
        int exit = prepare("pg-2", directory);

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err())
                .isEqualTo(
                        "pgbaton: pg-2 is not in the cluster file of orders; did you mean pg2?\n");
        assertThat(directory.resolve("PG_VERSION")).hasContent("17\n");
    }

    @Test
    void shouldStartThePrimaryAsItIs() throws IOException {
        // Given
        Files.writeString(directory.resolve("PG_VERSION"), "17\n");

        // When
        int exit = prepare("pg2", directory);

        // Then
        assertThat(exit).isZero();
        assertThat(console.err())
                .isEqualTo("pgbaton: pg2 starts unchanged: it is the primary of epoch 2\n");
    }

    /** Starting the primary without data would create an empty cluster under its name. */
    @Test
    void shouldNotStartThePrimaryOnAnEmptyDirectory() throws IOException {
        // Given
        console.whileWaiting =
                () -> {
                    try {
                        Files.writeString(directory.resolve("PG_VERSION"), "17\n");
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                };

        // When
        int exit = prepare("pg2", directory);

        // Then
        assertThat(exit).isZero();
        assertThat(console.err())
                .isEqualTo(
                        "pgbaton: pg2 is waiting: it is the primary of epoch 2, and "
                                + directory
                                + " is empty; restore its data directory, or force a failover: pgbaton failover"
                                + " --force\npgbaton: pg2 starts unchanged: it is the primary of epoch"
                                + " 2\n");
    }

    @Test
    void shouldReportIfThereIsNothingToCopyYet() {
        // When
        int unknown = prepare("pg1", directory, "--cluster=invoices");

        // Then
        assertThat(unknown).isEqualTo(3);
        assertThat(console.err())
                .isEqualTo(
                        "pgbaton: pg1 has no data yet: no such cluster is declared; create a database, or"
                                + " clone the primary\n");
    }

    /**
     * Another process may have reused a killed server's process ID. In a container, IDs repeat at
     * every start.
     */
    @Test
    void shouldNotMistakeAnotherProcessForTheServer() throws IOException {
        // Given
        Files.writeString(directory.resolve("PG_VERSION"), "17\n");
        Files.writeString(
                directory.resolve("postmaster.pid"), ProcessHandle.current().pid() + "\n");

        // When, Then
        assertThat(prepare("pg2", directory)).isZero();
    }

    private int prepare(String node, Path data, String... more) {
        List<String> command = new ArrayList<>();
        command.addAll(List.of("node", "prepare", "--node", node, "--data", data.toString()));
        command.addAll(List.of(more));
        return console.run(command.toArray(String[]::new));
    }
}
