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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a data directory that is a mount point. Its contents are moved within it, and no server can
 * start on it meanwhile [T11].
 */
class MountedDirectoryTest {

    private static final List<String> FILES =
            List.of("PG_VERSION", "base", "postgresql.auto.conf", "postgresql.conf");

    @TempDir private Path data;

    @BeforeEach
    void anOldPrimary() throws IOException {
        Files.createDirectories(data.resolve("base/1"));
        Files.writeString(data.resolve("PG_VERSION"), "17\n");
        Files.writeString(data.resolve("postgresql.conf"), "port = 5432\n");
        Files.writeString(data.resolve("postgresql.auto.conf"), "pgbaton.promised = '4_77'\n");
    }

    @Test
    void shouldLeaveNothingStartableWhileTheDataIsModified() {
        // When
        mounted().working().moveAside();

        // Then
        assertThat(data.resolve("PG_VERSION")).doesNotExist();
        assertThat(mounted().wasInterrupted()).isTrue();
        assertThat(mounted().promise()).isEqualTo(Promise.parse("4_77"));
    }

    /**
     * Files are moved back one at a time, {@code PG_VERSION} last. The run can be interrupted after
     * any of them.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void shouldResumeARunThatWasInterruptedWhileMovingTheDataBack(int moved) throws IOException {
        // Given
        mounted().working().moveAside();
        Path work = mounted().paths().work();
        for (String file : FILES.reversed().subList(0, moved)) {
            Files.move(work.resolve(file), data.resolve(file));
        }

        // When
        DataDirectory again = mounted();
        again.check();
        again.working().moveAside();
        again.working().moveIntoPlace(List.of());

        // Then
        assertThat(again.wasInterrupted()).isFalse();
        assertThat(again.isStandby()).isTrue();
        assertThat(again.promise()).isEqualTo(Promise.parse("4_77"));
        assertThat(data.resolve("base/1")).isDirectory();
        assertThat(data).isDirectoryNotContaining("glob:**pgsql_tmp*");
    }

    private DataDirectory mounted() {
        return new DataDirectory(data, new DataRelocation(data, true));
    }
}
