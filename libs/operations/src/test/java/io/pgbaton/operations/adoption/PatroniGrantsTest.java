package io.pgbaton.operations.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Verifies that the monitor role gets the same grants with Patroni as with plain streaming
 * replication.
 */
class PatroniGrantsTest {

    @Test
    void shouldGrantMonitorsWhatTheyHaveOverPlainStreaming() throws IOException {
        // When, Then
        assertThat(monitorGrants("grants-patroni.sql"))
                .isNotEmpty()
                .isEqualTo(monitorGrants("grants.sql"));
    }

    private static List<String> monitorGrants(String script) throws IOException {
        try (InputStream file =
                PatroniGrantsTest.class.getResourceAsStream("/io/pgbaton/share/" + script)) {
            String text =
                    new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
            return Arrays.stream(text.split(";"))
                    .map(statement -> statement.replaceAll("(?m)^--.*$", "").strip())
                    .filter(statement -> statement.startsWith("grant"))
                    .filter(statement -> statement.endsWith("to ${monitor}"))
                    .toList();
        }
    }
}
