package io.pgbaton.cli.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.pgbaton.cli.CommandConsole;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Samples;
import io.pgbaton.measure.ClientFigures;
import io.pgbaton.measure.Limits;
import io.pgbaton.measure.MeasuredSwitchover;
import io.pgbaton.operations.status.MonitorReport;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the options and output of {@code switchover --measure}. */
class MeasureTest {

    private final CommandConsole console = new CommandConsole();

    @BeforeEach
    void aWatchedCluster() {
        console.store
                .put(Key.topology("orders"), Samples.topology())
                .put(Key.monitor("a", "m1"), new Member("m1", "m1:8081", CommandConsole.NOW));
        console.monitors.put(
                "m1:8081",
                new MonitorReport(
                        List.of(Samples.answered("a", "pg2", Samples.primary())), List.of(), null));
    }

    @Test
    void shouldPrintOneJsonValueAndOneLineButNoPasswordIfTheEndpointIsDown() {
        // Given
        console.environment.put("PGBATON_THROUGH", "postgresql://app:sesame@pool:6432/shop");

        // When
        int exit = console.run("switchover", "--measure", "--json");

        // Then
        JsonNode reported = Json.read(console.out(), JsonNode.class);
        assertThat(exit).isEqualTo(1);
        assertThat(reported.required("passed").asBoolean()).isFalse();
        assertThat(reported.has("clients")).isFalse();
        assertThat(console.err())
                .startsWith("pgbaton: cannot log in through app@pool:6432/shop: ")
                .endsWith("Connection refused; no switchover was requested\n")
                .hasLineCount(1);
        assertThat(console.out() + console.err()).doesNotContain("sesame");
        assertThat(console.store.get(Key.switchover("orders"))).isEmpty();
    }

    @Test
    void shouldIgnoreTheEnvironmentVariableWithoutMeasure() {
        // Given
        console.environment.put("PGBATON_THROUGH", "what=ever");

        // When
        console.run("switchover");

        // Then
        assertThat(console.store.get(Key.switchover("orders"))).isPresent();
    }

    @Test
    void shouldShowNoNumberForWhatIsNotKnown() {
        // Given
        ClientFigures seen =
                new ClientFigures(
                        4,
                        300,
                        null,
                        null,
                        32_000L,
                        12,
                        30,
                        4,
                        3,
                        null,
                        9,
                        null,
                        List.of(
                                new ClientFigures.ErrorCount("terminated", false, 4),
                                new ClientFigures.ErrorCount("refused", true, 9)));

        // When
        List<String> lines =
                MeasureOutput.lines(
                        new MeasuredSwitchover(
                                false,
                                List.of("not known"),
                                "app@pg1/shop",
                                new Limits(2000L, 0),
                                null,
                                seen,
                                "on",
                                null));

        // Then
        assertThat(String.join("\n", lines))
                .isEqualTo(
                        """
                        results for 4 test clients connected through app@pg1/shop:
                          gap      still open after 32000 ms (limit 2000 ms); before the switchover: median 12 ms, maximum 30 ms
                          failed   4 (limit 0)
                                   4 x terminated
                          unknown  3 of the failed statements got no response to their commit; their outcome could not be verified
                          logins   9 failed
                                   9 x refused
                          lost     an unknown number of 300 acknowledged commits (synchronous_commit = on)\
                        """);
    }
}
