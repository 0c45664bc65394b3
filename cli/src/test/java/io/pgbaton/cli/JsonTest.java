package io.pgbaton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.cluster.store.StoredSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code --json} prints exactly one JSON document to standard output. */
class JsonTest {

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void aCluster() {
        console.store.put(
                Key.spec("orders"), new StoredSpec(Samples.YAML, "ann", CommandConsole.NOW));
    }

    @Test
    void shouldPrintTheHoldThatWasWritten() {
        // When
        JsonNode hold = json("hold", "--reason", "disk swap", "--for", "2h", "--author", "ann");

        // Then
        assertThat(hold.path("kind").asText()).isEqualTo("OPERATOR");
        assertThat(hold.path("author").asText()).isEqualTo("ann");
        assertThat(hold.path("reason").asText()).isEqualTo("disk swap");
        assertThat(hold.path("until").asText()).isEqualTo("2026-11-21T15:00:00Z");
    }

    @Test
    void shouldPrintWhetherSomethingWasReleased() {
        // Given
        json("hold", "--reason", "disk swap");

        // When
        JsonNode first = json("release");
        JsonNode second = json("release");

        // Then
        assertThat(first.path("cluster").asText()).isEqualTo("orders");
        assertThat(first.path("released").asBoolean()).isTrue();
        assertThat(second.path("released").asBoolean(true)).isFalse();
    }

    @Test
    void shouldPrintTheEpochsAndOneWithItsSteps() {
        // Given
        for (EpochRecord epoch : Samples.epochs()) {
            console.store.put(Key.epoch("orders", epoch.epoch()), epoch);
        }

        // When
        JsonNode all = json("history");
        JsonNode one = json("history", "2");

        // Then
        assertThat(all.toString()).contains("SEALED").contains("pg2");
        assertThat(one.toString()).contains("revoke").contains("promote").contains("seal");
    }

    @Test
    void shouldPrintWhatApplyDid(@TempDir Path directory) throws IOException {
        // Given
        Path file = Files.writeString(directory.resolve("cluster.yaml"), Samples.YAML);
        console.whileWaiting = () -> console.store.put(Key.topology("orders"), Samples.topology());

        // When
        JsonNode applied = json("apply", "-f", file.toString());

        // Then
        assertThat(applied.path("primary").asText()).isEqualTo("pg2");
    }

    /**
     * Runs a command with {@code --json} and parses its output, ignoring that of earlier commands.
     */
    private JsonNode json(String... words) {
        int before = console.out().length();
        String[] all = new String[words.length + 1];
        System.arraycopy(words, 0, all, 0, words.length);
        all[words.length] = "--json";
        assertThat(console.run(all)).isZero();
        try {
            return new ObjectMapper()
                    .reader()
                    .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(console.out().substring(before));
        } catch (JsonProcessingException e) {
            throw new AssertionError("no JSON: " + console.out().substring(before), e);
        }
    }
}
