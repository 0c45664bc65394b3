package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.Samples;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the rounds in which a clone replays its WAL. The segments have 1 MB, and {@code
 * max_slot_wal_keep_size} is 16 MB, so four segments may be left for the node's start.
 */
@Timeout(30)
class CloneCatchUpTest {

    /** Records its options, and delivers the segments that arrive during its round. */
    private static final String POSTGRES =
            """
            until [ -s receiver ]; do sleep 0.01; done
            [ -e ../data/recovery.signal ] || exit
            echo "$*" >>rounds
            touch ../data/postmaster.opts
            find arriving-$(wc -l <rounds) -type f -exec mv -t ../data/pg_wal/pgsql_tmp_incoming {} + 2>/dev/null
            """;

    private final ClusterSpec spec = ClusterSpecReader.read(Samples.YAML, "cluster.yaml");

    @TempDir private Path dir;
    private Path bin;
    private Path data;
    private ScriptedPrograms programs;
    private PostgresTools tools;

    @BeforeEach
    void definePrograms() {
        bin = dir.resolve("bin");
        data = dir.resolve("data");
        tools = new PostgresTools(bin);
        programs = new ScriptedPrograms(bin);
        programs.define("psql", "echo '16|2GB|8GB'");
        programs.define("pg_receivewal", "echo \"$$ $*\" >receiver; exec tail -f /dev/null");
        programs.define("postgres", POSTGRES + "exit 0");
        programs.define(
                "pg_controldata",
                "echo 'Database cluster state: shut down in recovery'; echo 'max_connections setting: 300'");
    }

    @Test
    void shouldLeaveAShortBacklogToTheNodesStart() throws IOException {
        // Given
        backupHas(1, 4);

        // When
        catchUp();

        // Then
        assertThat(bin.resolve("receiver")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo '-1|2GB|8GB'", "exit 1"})
    void shouldDoNothingUnlessTheSlotHasAKnownLimit(String psql) throws IOException {
        // Given
        programs.define("psql", psql);
        backupHas(1, 9);

        // When
        catchUp();

        // Then
        assertThat(bin.resolve("receiver")).doesNotExist();
    }

    @Test
    void shouldReplayInRoundsUntilLittleWalIsLeft() throws IOException {
        // Given
        backupHas(1, 5);
        arriveInRound(1, 5, 11);
        arriveInRound(2, 12, 16);
        arriveInRound(3, 17, 20);

        // When
        catchUp();

        // Then
        assertThat(targets())
                .containsExactly(
                        "--recovery_target=immediate",
                        "--recovery_target_lsn=2/A00000",
                        "--recovery_target_lsn=2/F00000");
        assertThat(rounds())
                .allSatisfy(options ->
                        assertThat(options)
                                .contains(
                                        "--recovery_target_action=shutdown",
                                        "--shared_buffers=2GB",
                                        "--max_wal_size=8GB",
                                        "--max_connections=300"));
        assertThat(tools.progress().activity()).startsWith("replaying the WAL");
        assertCleanCopyWithSegmentsUpTo(20);
    }

    @Test
    void shouldStopIfTheBacklogDoesNotShrink() throws IOException {
        // Given
        backupHas(1, 5);
        arriveInRound(1, 6, 11);
        arriveInRound(2, 12, 17);

        // When
        catchUp();

        // Then
        assertThat(rounds()).hasSize(2);
        assertCleanCopyWithSegmentsUpTo(17);
    }

    @Test
    void shouldKeepTheReceivedWalIfTheServerFails() throws IOException {
        // Given
        programs.define("postgres", POSTGRES + "exit 1");
        backupHas(1, 5);
        arriveInRound(1, 6, 12);

        // When
        catchUp();

        // Then
        assertThat(rounds()).hasSize(1);
        assertCleanCopyWithSegmentsUpTo(12);
    }

    /** A leftover {@code recovery.signal} or receiver would break the node's start as a standby. */
    private void assertCleanCopyWithSegmentsUpTo(int last) throws IOException {
        String[] receiver = Files.readString(bin.resolve("receiver")).split(" ", -1);
        assertThat(receiver).contains("--slot=pgbaton_2_pg3");
        assertThat(ProcessHandle.of(Long.parseLong(receiver[0]))).isEmpty();
        assertThat(data.toFile().list()).containsExactly("pg_wal");
        assertThat(data.resolve("pg_wal").toFile().list())
                .containsExactlyInAnyOrderElementsOf(segments(1, last));
    }

    private void catchUp() {
        new CloneCatchUp(data, "pgbaton_2_pg3", spec.nodeOrThrow("pg2"), spec, tools).run();
    }

    private List<String> rounds() throws IOException {
        return Files.readAllLines(bin.resolve("rounds"));
    }

    private List<String> targets() throws IOException {
        return rounds().stream()
                .map(options -> options.replaceFirst(".*(--recovery_target(_lsn)?=\\S+).*", "$1"))
                .toList();
    }

    private void backupHas(int first, int last) throws IOException {
        write(data.resolve("pg_wal"), segments(first, last));
    }

    private void arriveInRound(int round, int first, int last) throws IOException {
        write(bin.resolve("arriving-" + round), segments(first, last));
    }

    private static List<String> segments(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj("0000000100000002%08X"::formatted)
                .toList();
    }

    private static void write(Path directory, List<String> segments) throws IOException {
        Files.createDirectories(directory);
        for (String segment : segments) {
            try (RandomAccessFile file =
                    new RandomAccessFile(directory.resolve(segment).toFile(), "rw")) {
                file.setLength(1 << 20);
            }
        }
    }
}
