package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {

    @TempDir private Path dir;
    private Path data;
    private DataDirectory directory;

    @BeforeEach
    void anOldPrimary() throws IOException {
        data = OldPrimaryFiles.createIn(dir);
        directory = new DataDirectory(data);
    }

    /** An example of such a mount point is a dedicated disk for WAL. */
    @Test
    void shouldFindAMountPointInTheData() throws IOException {
        // Given
        String place = data.toRealPath().toString();

        // When / Then
        assertThat(DataRelocation.mountPointIn(data, List.of("/", place, place + "-2/pg_wal")))
                .isEmpty();
        assertThat(DataRelocation.mountPointIn(data, List.of(place, place + "/pg_wal")))
                .contains(place + "/pg_wal");
    }

    @Test
    void shouldHaveNoPromiseIfAutoConfIsMissing() throws IOException {
        // Given
        Files.delete(data.resolve("postgresql.auto.conf"));

        // When, Then
        assertThat(directory.promise()).isEqualTo(Promise.NONE);
        assertThat(directory.isStandby()).isFalse();
        assertThat(directory.running()).isFalse();
    }

    @Test
    void shouldTakeOnlyAProcessInTheDataDirectoryForItsServer() throws IOException {
        // Given: cat runs until its input is closed
        Process process = new ProcessBuilder("cat").directory(data.toFile()).start();
        try {
            // When, Then
            Files.writeString(data.resolve("postmaster.pid"), process.pid() + "\n");
            assertThat(directory.running()).isTrue();
            assertThatThrownBy(() -> directory.deletion().deleteDataAndWorkingDirectories())
                    .hasMessageContaining("a server is running");
            assertThat(data.resolve("PG_VERSION")).exists();
            Files.writeString(data.resolve("postmaster.pid"), ProcessHandle.current().pid() + "\n");
            assertThat(directory.running()).as("a reused process ID").isFalse();
        } finally {
            process.destroy();
        }
    }

    @Test
    void shouldRunOneActionAtATimeAndReturnItsResult() {
        // Given
        List<String> reported = new ArrayList<>();

        // When, Then
        assertThat(directory.withLock(reported::add, () -> true)).isTrue();
        assertThat(reported).isEmpty();
        assertThat(
                        directory.withLock(
                                reported::add, () -> directory.withLock(reported::add, () -> true)))
                .isFalse();
        assertThat(reported).singleElement().asString().contains("another run");
    }

    @Test
    void shouldNameOnlyTheDirectoriesThatHaveTheDataOfAnInterruptedRun() {
        // When
        directory.working().moveAside();

        // Then
        assertThat(directory.interruptedRunMessage())
                .contains("[" + directory.paths().work() + "]");
        assertThat(directory.working().promise()).isEqualTo(Promise.parse("4_77"));
    }

    @Test
    void shouldHaveNoSlotsWithoutTheirDirectory() {
        assertThat(directory.hasSlotsOf(new Epoch(4))).isFalse();
    }

    @Test
    void shouldReadTheUpgradeThatProducedTheData() throws IOException {
        // Given
        Files.writeString(data.resolve("postgresql.auto.conf"), MajorUpgrade.SETTING + " = 'u1'\n");

        // When, Then
        assertThat(directory.upgradeId()).isEqualTo("u1");
    }

    /** On Linux, /dev/pts is a mount point. */
    @Test
    void shouldRefuseADirectoryThatContainsAMountPoint() {
        assertThatThrownBy(() -> DataRelocation.requireNoMountPointIn(Path.of("/dev")))
                .hasMessageContaining("is a mount point inside the data directory");
    }

    @Test
    void shouldFinishMovingTheContentsOfAMountedDirectory() throws IOException {
        // Given: a run was killed after it had moved the first file
        DataDirectory mounted = new DataDirectory(data, new DataRelocation(data, true));
        Path work = Files.createDirectory(mounted.paths().work());
        Files.move(data.resolve("PG_VERSION"), work.resolve("PG_VERSION"));

        // When
        mounted.working().moveAside();

        // Then
        assertThat(work.resolve("postgresql.conf")).exists();
        assertThat(data.resolve("postgresql.conf")).doesNotExist();
    }

    @Test
    void shouldRememberTheTablespacesOfDataThatIsMovedAside() throws IOException {
        // Given
        Path space = Files.createDirectory(dir.resolve("space"));
        Files.createSymbolicLink(
                Files.createDirectory(data.resolve("pg_tblspc")).resolve("16384"), space);
        Volumes volumes = Volumes.of(data);

        // When
        directory.working().moveAside();

        // Then
        assertThat(directory.working().volumes())
                .isEqualTo(volumes)
                .asString()
                .contains(space.toString());
    }
}
