package io.pgbaton.connect.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedAddressesTest {
    private static final List<InetAddress> ADDRESSES =
            List.of(InetAddress.ofLiteral("10.0.0.1"), InetAddress.ofLiteral("fd00::1"));

    @Test
    void shouldReadSavedAddressesWithTheirName(@TempDir Path cache) {
        // Given
        Map<String, String> environment = Map.of("CACHE_DIRECTORY", cache.toString());
        SavedAddresses.inCacheDirectory(environment).write("db1.example", ADDRESSES);

        // When
        List<InetAddress> read = SavedAddresses.inCacheDirectory(environment).read("db1.example");

        // Then
        assertThat(read)
                .isEqualTo(ADDRESSES)
                .allMatch(address -> address.getHostName().equals("db1.example"));
    }

    @Test
    void shouldIgnoreDamagedLinesAndUnusableDirectories(@TempDir Path cache) throws IOException {
        // Given
        Path file = Files.writeString(cache.resolve("db1"), "db2\n\n10.0.0.1\r\n");

        // When
        new SavedAddresses(file).write("db1", ADDRESSES);

        // Then
        assertThat(new SavedAddresses(file).read("db1")).isEmpty();
        assertThat(new SavedAddresses(cache).read("db1")).containsExactly(ADDRESSES.getFirst());
    }

    @Test
    void shouldWriteNothingOutsideItsDirectory(@TempDir Path cache) {
        // When
        new SavedAddresses(cache.resolve("dns")).write("../db1", ADDRESSES);

        // Then
        assertThat(cache).isEmptyDirectory();
    }
}
