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

class DataDeletionTest {

    @TempDir private Path dir;
    private Path data;
    private DataDirectory directory;

    @BeforeEach
    void anOldPrimary() throws IOException {
        data = OldPrimaryFiles.createIn(dir);
        directory = new DataDirectory(data);
    }

    @Test
    void shouldDeleteTheWorkingDirectoriesButNotArchivedOrDivergedCopies() throws IOException {
        // Given
        for (String name : List.of("before", "copy", "made", "before-1", "kept-2")) {
            Files.createDirectory(dir.resolve("data.pgbaton-" + name));
        }

        // When
        directory.deletion().deleteDataAndWorkingDirectories();

        // Then
        assertThat(dir.toFile().list())
                .containsExactlyInAnyOrder("data.pgbaton-before-1", "data.pgbaton-kept-2");
    }

    @Test
    void shouldKeepThePromiseAndOwnFilesWhenItMakesSpace() {
        // When
        directory.deletion().deleteDataKeepingOwnFiles();

        // Then
        assertThat(dir.toFile().list()).containsExactly("data.pgbaton-kept");
        assertThat(dir.resolve("data.pgbaton-kept/postgresql.conf")).hasContent("port = 5432");
        assertThat(directory.promise()).isEqualTo(Promise.parse("4_77"));
    }
}
