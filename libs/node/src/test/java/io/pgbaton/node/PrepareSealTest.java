package io.pgbaton.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a seal that commits while {@code node prepare} reads etcd. */
class PrepareSealTest {

    @TempDir private Path directory;
    private final TestHost host = new TestHost();

    /**
     * With the topology from before the seal and the journal from after it, the old primary would
     * start as primary.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void shouldNeverMistakeTheOldPrimaryForThePrimary(int reads) throws IOException {
        // Given
        host.store.put(Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", Samples.NOW));
        Samples.sealedAfterReads(host.store, reads);
        Path data = Files.createDirectory(directory.resolve("data"));
        Files.writeString(data.resolve("PG_VERSION"), "17\n");
        Path noPrograms = directory.resolve("bin");

        // When
        int exit = host.prepare("pg1", data, noPrograms);

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(host.messages()).contains("cannot run").doesNotContain("starts unchanged");
    }
}
