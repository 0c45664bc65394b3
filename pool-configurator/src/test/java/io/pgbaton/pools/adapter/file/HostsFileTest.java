package io.pgbaton.pools.adapter.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.pools.domain.HostEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostsFileTest {
    private static final HostEntry DB1 = new HostEntry("db1", List.of("10.0.0.1"), true);
    private static final HostEntry DB2 =
            new HostEntry("db2", List.of("10.0.0.2", "fd00:0:0:0:0:0:0:2"), false);

    @Test
    void shouldCopyTheSystemsOtherNames(@TempDir Path directory) throws IOException {
        // Given
        Path system =
                Files.writeString(
                        directory.resolve("system"),
                        "127.0.0.1\tlocalhost\r\n127.0.1.1 DB1 alias # own\n10.9.9.9 db2\n");
        HostsFile hosts = new HostsFile(directory.resolve("hosts"), system);

        // When
        hosts.write(List.of(DB1, DB2));

        // Then
        assertThat(hosts.read().values()).containsExactly(DB1, DB2);
        assertThat(Files.readAllLines(hosts.file()))
                .contains("127.0.0.1\tlocalhost", "127.0.1.1 alias")
                .noneMatch(line -> line.contains("10.9.9.9"));
        assertThat(hosts.write(List.of(DB1, DB2))).isFalse();
    }

    /** A hard link, like a bind mount, keeps showing the old file after a rename. */
    @Test
    void shouldOverwriteTheFileInPlace(@TempDir Path directory) throws IOException {
        // Given
        HostsFile hosts = new HostsFile(directory.resolve("hosts"), directory.resolve("missing"));
        hosts.write(List.of(DB1, DB2));
        Path mounted = Files.createLink(directory.resolve("mounted"), hosts.file());

        // When
        hosts.write(List.of(DB1));

        // Then
        assertThat(new HostsFile(mounted, hosts.system()).read().values()).containsExactly(DB1);
        assertThat(new HostsFile(mounted, hosts.file()).isSystemFile()).isTrue();
    }
}
