package io.pgbaton.operations.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.PoolObserved.Logins;
import io.pgbaton.events.ProbeOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PoolLinesTest {

    private static final Instant NOW = Instant.parse("2026-12-22T10:00:00Z");

    /** One vantage is enough, because all use the same path from the pool to the server. */
    @Test
    void shouldNotReportAPoolAsServingIfItRejectsNewClients() {
        // Given
        PoolObserved shut =
                seen("a", null).with(new Logins(ProbeOutcome.SILENT, false, 4000, "no answer"));
        PoolObserved open =
                seen("b", null).with(new Logins(ProbeOutcome.ANSWERED, false, 4000, null));

        // When
        List<ClusterStatus.PoolLine> lines = PoolLines.of(List.of(open, shut), Map.of(), null, NOW);

        // Then
        assertThat(lines)
                .singleElement()
                .asString()
                .contains("accepts no new logins: no answer")
                .doesNotContain("serving");
    }

    @Test
    void shouldListUnmanagedDatabasesAlongsideTheServingState() {
        // Given
        PoolObserved seen = seen("a", List.of("logins leads to 10.0.0.1:5432 and is not led"));

        // When
        List<ClusterStatus.PoolLine> lines = PoolLines.of(List.of(seen), Map.of(), null, NOW);

        // Then
        assertThat(lines)
                .singleElement()
                .asString()
                .contains("serving; logins leads to 10.0.0.1:5432 and is not led");
    }

    private static PoolObserved seen(String vantage, @Nullable List<String> remarks) {
        return new PoolObserved(
                "orders",
                vantage,
                "rw",
                NOW,
                true,
                List.of(),
                Map.of("orders", "10.0.0.1:5432"),
                List.of(),
                null,
                null,
                remarks,
                null,
                null,
                null,
                null);
    }
}
