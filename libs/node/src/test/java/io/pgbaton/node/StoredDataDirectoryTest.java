package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.LocalTopology;
import io.pgbaton.cluster.domain.ManagedParameters;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.RemovalMarker;
import io.pgbaton.cluster.domain.StartOverride;
import io.pgbaton.cluster.domain.StartToken;
import io.pgbaton.cluster.domain.restore.RestoreResult;
import io.pgbaton.cluster.store.StoredSamples;
import io.pgbaton.connect.node.ArchivePermit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that this version reads what released versions have left in and beside a data directory.
 * The file names in this class are samples too, and must not change.
 */
class StoredDataDirectoryTest {

    private static final String AUTO_CONF = "postgresql.auto.conf";
    private static final Promise PROMISE = new Promise(new Epoch(5), 412);

    @TempDir private Path dir;

    @Test
    void shouldReadEverySetting() throws IOException {
        // Given
        Path data = copy(AUTO_CONF, "main/" + AUTO_CONF).resolveSibling("");
        DataDirectory directory = new DataDirectory(data);

        // When
        AutoConf conf = DataFiles.readAutoConf(data);

        // Then
        assertThat(data.resolve(AUTO_CONF)).hasBinaryContent(conf.content());
        assertThat(directory.promise()).isEqualTo(PROMISE);
        assertThat(directory.restoreId()).isEqualTo("r1");
        assertThat(directory.upgradeId()).isEqualTo("r2");
        assertThat(conf.get(StartToken.SETTING)).isEqualTo("t1");
        assertThat(conf.get(Fork.CHECKED)).isEqualTo("3");
        assertThat(conf.get("pgbaton.archive")).isEqualTo(ArchivePermit.of(new Epoch(5), 3));
        assertThat(conf.get("pgbaton.restore_command")).isEqualTo("cp '/wal/%f' \"%p\"");
        assertThat(RemovalMarker.ifValid(conf.get(RemovalMarker.SETTING), PROMISE))
                .contains(new RemovalMarker("pg2", true, PROMISE));
    }

    @Test
    void shouldKeepEveryFieldOfTheJsonSettings() throws IOException {
        // Given
        AutoConf stored = AutoConf.read(copy(AUTO_CONF, AUTO_CONF));
        AutoConf written = AutoConf.parse("");
        Map<String, Class<?>> types =
                Map.of(
                        ManagedParameters.SETTING,
                        ManagedParameters.class,
                        LocalTopology.SETTING,
                        LocalTopology.class,
                        StartOverride.SETTING,
                        StartOverride.class,
                        "pgbaton.restore_result",
                        RestoreResult.class);

        // When
        types.forEach(
                (name, type) -> written.setJson(name, stored.getJson(name, type).orElseThrow()));

        // Then
        assertThat(types.keySet())
                .allSatisfy(name -> assertThat(written.get(name)).isEqualTo(stored.get(name)));
    }

    /** Version 0.1.0 saved no volumes, and did not work inside a mount point. */
    @ParameterizedTest
    @CsvSource({
        "main.pgbaton-, false, false",
        "main.pgbaton-, false, true",
        "main/pgsql_tmp_pgbaton-, true, true"
    })
    void shouldResumeAnInterruptedRewind(String prefix, boolean mounted, boolean withVolumes)
            throws IOException {
        // Given
        Path data = dir.resolve("main");
        copy(AUTO_CONF, prefix + "kept/" + AUTO_CONF);
        write(prefix + "kept/postgresql.conf", "port = 5432\n");
        write(prefix + "work/PG_VERSION", "17\n");
        write(prefix + "work/" + AUTO_CONF, "pgbaton.promised = '4_300'\n");
        if (withVolumes) {
            copy("pgsql_tmp_volumes", prefix + "kept/pgsql_tmp_volumes");
        }
        DataDirectory directory = new DataDirectory(data, new DataRelocation(data, mounted));

        // When
        boolean interrupted = directory.wasInterrupted();
        Volumes volumes = directory.working().volumes();
        directory.working().moveIntoPlace(List.of());

        // Then
        assertThat(interrupted).isTrue();
        assertThat(volumes)
                .isEqualTo(
                        withVolumes
                                ? new Volumes(
                                        List.of(Path.of("/mnt/fast"), Path.of("/mnt/slow")),
                                        Optional.of(Path.of("/mnt/wal")),
                                        "17")
                                : Volumes.NONE);
        assertThat(directory.promise()).isEqualTo(PROMISE);
        assertThat(directory.isStandby()).isTrue();
        assertThat(data.resolve("postgresql.conf")).hasContent("port = 5432\n");
    }

    @ParameterizedTest
    @CsvSource({"main.pgbaton-, false", "main/pgsql_tmp_pgbaton-, true"})
    void shouldKeepTheNamesOfTheOtherWorkingFiles(String prefix, boolean mounted) {
        // When
        WorkingPaths paths = new WorkingPaths(new DataRelocation(dir.resolve("main"), mounted));

        // Then
        assertThat(
                        List.of(
                                paths.staging(),
                                paths.previousData(),
                                paths.upgradeOutput(),
                                paths.divergedCopy(new Epoch(5)),
                                paths.cloneAttempts(),
                                paths.lockFile()))
                .isEqualTo(
                        Stream.of("copy", "before", "made", "kept-5", "clones", "lock")
                                .map(name -> dir.resolve(prefix + name))
                                .toList());
    }

    @Test
    void shouldFindTheFlagOfAnUnfinishedRewind() throws IOException {
        // Given
        Path flag = write("main.pgbaton-work-rewinding", "");
        Path work = new DataDirectory(dir.resolve("main")).paths().work();

        // When
        new ReplacementFlag(work).remove();

        // Then
        assertThat(flag).doesNotExist();
    }

    @Test
    void shouldRecognizeAnInterruptedFirstCopy() throws IOException {
        // Given
        write("main/pgsql_tmp_pgbaton-first-copy/PG_VERSION", "17\n");
        write("main/pgsql_tmp_pgbaton-first-copy/standby.signal", "");

        // When, then
        assertThat(new FirstCopy(dir.resolve("main")).wasInterrupted()).isTrue();
    }

    @Test
    void shouldCountFailedClones() throws IOException {
        // When
        CloneAttempts attempts =
                CloneAttempts.of(copy("clones", "clones"), new Epoch(5), Optional.empty());

        // Then
        assertThat(attempts.count()).isEqualTo(2);
    }

    private Path copy(String sample, String name) throws IOException {
        return Files.write(write(name, ""), StoredSamples.file("data-directory/" + sample));
    }

    private Path write(String name, String content) throws IOException {
        Path file = dir.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, content);
    }
}
