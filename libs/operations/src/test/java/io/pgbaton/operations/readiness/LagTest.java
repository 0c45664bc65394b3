package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.events.NodeState;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LagTest {

    /** After a restart, a standby replays its local WAL before it has received any. */
    @ParameterizedTest
    @CsvSource({"0/30, 0/10, 32", "0/10, 0/30, 0", ", 0/10,", "0/10, ,"})
    void shouldCountTheReceivedWalThatIsNotReplayed(
            @Nullable String received, @Nullable String replayed, @Nullable Long bytes) {
        // Given
        NodeState standby =
                new NodeState(
                        true, 1, null, received, replayed, false, false, "", null, "7000", 170011,
                        List.of(), null, List.of(), Map.of(), null, null, null, null, null);

        // When, Then
        assertThat(Lag.backlog(standby)).isEqualTo(bytes);
    }
}
