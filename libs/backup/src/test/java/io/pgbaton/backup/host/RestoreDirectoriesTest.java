package io.pgbaton.backup.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.backup.BackupException;
import io.pgbaton.backup.restore.Restore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreDirectoriesTest {

    @TempDir private Path directory;
    private Path data;
    private RestoreDirectories place;

    @BeforeEach
    void unpack() throws IOException {
        data = directory.resolve("copy");
        place = new RestoreDirectories(data);
        assertThat(place.requireReplaceable()).isFalse();
        place.markUnpacking();
        Files.createDirectories(data.resolve("global"));
        Files.createDirectories(data.resolve("pg_wal"));
        Path tablespace = Files.createDirectories(place.tablespaces().resolve("fast"));
        Files.createDirectories(data.resolve("pg_tblspc"));
        Files.createSymbolicLink(data.resolve("pg_tblspc/16384"), tablespace);
    }

    @Test
    void shouldReplaceACompleteOrPartialCopy() throws IOException {
        // Given
        boolean part = place.requireReplaceable();
        place.markUnpacked();
        Files.createFile(data.resolve("postmaster.opts"));

        // When / Then
        assertThat(part).isTrue();
        assertThat(place.requireReplaceable()).isTrue();
    }

    @Test
    void shouldRefuseACopyToWhichAUserAddedFiles() throws IOException {
        // Given
        place.markUnpacked();
        Path dump = Files.createFile(data.resolve("dump.sql"));

        // When / Then
        assertThatThrownBy(place::requireReplaceable)
                .isInstanceOf(BackupException.class)
                .hasMessageStartingWith(dump + " was not created by pgbaton restore");
    }

    @Test
    void shouldRefuseTablespacesThatDoNotBelongToTheCopy() throws IOException {
        // Given
        place.markUnpacked();
        Path foreign = Files.createDirectories(place.tablespaces().resolve("archive"));

        // When / Then
        assertThatThrownBy(place::requireReplaceable)
                .hasMessageStartingWith(foreign + " was not created by pgbaton restore");
    }

    @Test
    void shouldRecognizeACopysTablespacesWithoutAMarkerFileInThem() throws IOException {
        // Given
        place.markUnpacked();
        RestoreMarkerFile.remove(place.tablespaces());

        // When / Then
        assertThat(place.requireReplaceable()).isTrue();
        Path foreign = Files.createDirectories(place.tablespaces().resolve("archive"));
        assertThatThrownBy(place::requireReplaceable)
                .hasMessageStartingWith(foreign + " was not created by pgbaton restore");
    }

    @Test
    void shouldRefuseALinkOutOfTheCopy() throws IOException {
        // Given
        place.markUnpacked();
        Path living = Files.createDirectories(directory.resolve("living/pg_wal"));
        Files.delete(data.resolve("pg_wal"));
        Files.createSymbolicLink(data.resolve("pg_wal"), living);

        // When / Then
        assertThatThrownBy(place::requireReplaceable)
                .hasMessageStartingWith(
                        data.resolve("pg_wal")
                                + " is a symbolic link that points outside the restored copy, to "
                                + living);
        assertThatThrownBy(place::markUnpacked)
                .hasMessageContaining("points outside the restored copy");
    }

    /** A moved or duplicated copy still has the marker file, but now belongs to the user. */
    @Test
    void shouldRefuseACopyThatWasMovedOrCopied() throws IOException {
        // Given
        place.markUnpacked();
        Path mine = Files.move(data, directory.resolve("mine"));

        // When / Then
        assertThatThrownBy(() -> new RestoreDirectories(mine).requireReplaceable())
                .hasMessageStartingWith(mine + " was not created by pgbaton restore");
    }

    /**
     * Without resolving the path, the checks would miss both the links inside the directory and an
     * enclosing data directory.
     */
    @Test
    void shouldResolveSymlinksInTheDirectoryPath() throws IOException {
        // Given
        Path server = Files.createDirectories(directory.resolve("server/base"));
        Files.createFile(directory.resolve("server/PG_VERSION"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), server);

        // When / Then
        assertThat(RestoreDirectories.realPath(link.resolve("new")))
                .isEqualTo(server.resolve("new"));
        assertThat(RestoreDirectories.realPath(link.resolve("../new")))
                .isEqualTo(directory.resolve("server/new"));
        assertThatThrownBy(() -> Restore.checkTargetDirectory(link.resolve("new")))
                .hasMessageContaining(
                        "is within the data directory " + directory.resolve("server"));
    }

    @Test
    void shouldRefuseADirectoryInsideADataDirectory() throws IOException {
        // Given
        Files.createFile(directory.resolve("PG_VERSION"));

        // When / Then
        assertThatThrownBy(
                        () -> new RestoreDirectories(directory.resolve("new")).requireReplaceable())
                .hasMessageContaining("is within the data directory " + directory);
    }
}
