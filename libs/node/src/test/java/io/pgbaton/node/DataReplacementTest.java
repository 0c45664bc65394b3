package io.pgbaton.node;

import static io.pgbaton.node.OldPrimaryFiles.FOLLOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Promise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataReplacementTest {

    @TempDir private Path dir;
    private Path data;
    private DataDirectory directory;

    @BeforeEach
    void anOldPrimary() throws IOException {
        data = OldPrimaryFiles.createIn(dir);
        directory = new DataDirectory(data);
    }

    /** H5: until the seal, the old data may be the last copy of acknowledged commits. */
    @Test
    void shouldKeepTheOldDataIfACopyReplacesItBeforeTheSeal() throws IOException {
        // Given
        Path copy = Files.createDirectory(directory.replacement().clearStagingDirectory());
        Files.writeString(copy.resolve("postgresql.auto.conf"), "pgbaton.promised = '5_90'\n");

        // When
        directory.replacement().replaceWithStagedCopy();
        directory.working().moveIntoPlace(FOLLOW);

        // Then
        assertThat(directory.isStandby()).isTrue();
        assertThat(directory.promise()).isEqualTo(Promise.parse("5_90"));
        assertThat(directory.paths().previousData().resolve("postgresql.auto.conf"))
                .content()
                .contains("pgbaton.promised = '4_77'");
    }

    /** The data from before the first exchange is kept, however many exchanges follow. */
    @Test
    void shouldKeepTheOldestDataIfItIsReplacedAgain() throws IOException {
        // Given
        for (String promise : List.of("5_90", "6_91")) {
            Path copy = Files.createDirectory(directory.replacement().clearStagingDirectory());
            Files.writeString(
                    copy.resolve("postgresql.auto.conf"), "pgbaton.promised = '" + promise + "'\n");

            // When
            directory.replacement().replaceWithStagedCopy();
            directory.working().moveIntoPlace(FOLLOW);
        }

        // Then
        assertThat(directory.promise()).isEqualTo(Promise.parse("6_91"));
        assertThat(directory.paths().previousData().resolve("postgresql.auto.conf"))
                .content()
                .contains("pgbaton.promised = '4_77'");
    }

    /** An in-place restore can be canceled whether or not the restored data is already in place. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRestoreTheDataThatACopyHasReplaced(boolean finished) throws IOException {
        // Given
        byte[] dump = new byte[3 << 20];
        Files.write(data.resolve("dump"), dump);
        Path copy = Files.createDirectory(directory.replacement().clearStagingDirectory());
        Files.writeString(copy.resolve("postgresql.conf"), "port = 9999\n");
        Files.writeString(copy.resolve("postgresql.auto.conf"), "pgbaton.restored = 'this'\n");
        directory.replacement().replaceWithStagedCopy();
        if (finished) {
            directory.working().moveIntoPlace(FOLLOW, false, Promise.parse("1000_0"));
        }

        // When
        DataDirectory afterwards = new DataDirectory(data);
        assertThat(afterwards.replacement().wasInterrupted()).isEqualTo(!finished);
        assertThat(afterwards.restoreId()).isEqualTo(finished ? "this" : "");
        afterwards.replacement().restorePreviousData();

        // Then
        assertThat(afterwards.promise()).isEqualTo(Promise.parse("4_77"));
        assertThat(afterwards.restoreId()).isEmpty();
        assertThat(data.resolve("postgresql.conf")).hasContent("port = 5432");
        assertThat(data.resolve("dump")).hasBinaryContent(dump);
        assertThat(dir).isDirectoryNotContaining(path -> !path.equals(data));
    }

    @Test
    void shouldKeepWhatAnEarlierRestoreHasKept() throws IOException {
        // Given
        for (String name : List.of("before", "before-1")) {
            Files.createDirectory(dir.resolve("data.pgbaton-" + name));
        }

        // When
        directory.replacement().archivePreviousData();

        // Then
        assertThat(directory.paths().previousData()).doesNotExist();
        assertThat(dir.resolve("data.pgbaton-before-2")).isDirectory();
    }

    @Test
    void shouldStartFromEmptyDirectoriesAndStageTheOutputOfAnUpgrade() throws IOException {
        // Given: an earlier run has left files
        DataReplacement replacement = directory.replacement();
        for (Path left : List.of(directory.paths().staging(), directory.paths().upgradeOutput())) {
            Files.createFile(Files.createDirectory(left).resolve("left"));
        }

        // When
        Path copy = Files.createDirectory(replacement.clearStagingDirectory());
        Files.writeString(copy.resolve("PG_VERSION"), "17");
        Path output = Files.createDirectory(replacement.clearUpgradeOutputDirectory());
        Files.writeString(output.resolve("PG_VERSION"), "18");
        replacement.replaceStagingWithUpgradeOutput();

        // Then
        assertThat(copy.resolve("PG_VERSION")).hasContent("18");
        assertThat(output).doesNotExist();
        assertThat(data.resolve("PG_VERSION")).hasContent("17");
        assertThat(replacement.freeBytes()).isPositive();
    }
}
