package io.pgbaton.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StartCommandTest {

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void aCluster() {
        console.store.put(
                Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW));
    }

    @ParameterizedTest
    @ValueSource(strings = {"eighteen", "", "9.6", "018", "18beta", "-18"})
    void shouldExplainTheVersionFormat(String version) {
        // When
        int exit = console.run("major-upgrade", "start", "--dry-run", "--to=" + version);

        // Then
        assertThat(exit).isEqualTo(2);
        assertThat(console.err()).contains("'" + version + "'", "such as 18");
    }

    @ParameterizedTest
    @ValueSource(strings = {"18", "18.6", " 18 "})
    void shouldReportThatTheClusterIsNotAdopted(String version) {
        // When
        int exit = console.run("major-upgrade", "start", "--dry-run", "--to", version);

        // Then
        assertThat(exit).isEqualTo(1);
        assertThat(console.err()).contains("cluster orders is not adopted yet");
    }
}
