package io.pgbaton.pools.adapter.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.pools.domain.Fragment;
import io.pgbaton.pools.domain.HostEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that this version reads the files that released versions have written for a pool. */
class StoredPoolFilesTest {

    private static final Path SAMPLES = Path.of("src/test/resources/stored");

    @ParameterizedTest
    @ValueSource(strings = {"fragment-0.1.0.ini", "fragment-0.5.0.ini"})
    void shouldReadTheClusterAndEpochOfAFragment(String sample) throws IOException {
        // Given
        String text = Files.readString(SAMPLES.resolve(sample));

        // When, then
        assertThat(Fragment.header(text)).contains(new Fragment.Header("orders", new Epoch(5)));
    }

    @Test
    void shouldReadAHostsFile() throws IOException {
        // Given
        HostsFile file = new HostsFile(SAMPLES.resolve("hosts-0.5.0"), SAMPLES.resolve("absent"));

        // When, then
        assertThat(file.read().values())
                .containsExactly(
                        new HostEntry("db1", List.of("10.0.1.11"), true),
                        new HostEntry("db2", List.of("10.0.2.11", "fd00::2"), false));
    }
}
