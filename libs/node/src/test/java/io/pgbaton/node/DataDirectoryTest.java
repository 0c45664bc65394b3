package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Promise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {

    @TempDir private Path folder;
    private Path data;
    private DataDirectory directory;

    @BeforeEach
    void anOldPrimary() throws IOException {
        data = OldPrimaryFiles.createIn(folder);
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
}
