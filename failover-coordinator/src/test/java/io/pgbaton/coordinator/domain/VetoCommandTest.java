package io.pgbaton.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a refusal which only needs an operator's decision names the command to run. */
class VetoCommandTest {

    @ParameterizedTest
    @CsvSource({
        "ON_HOLD, pgbaton release",
        "NOT_AUTOMATIC, pgbaton failover --force --reason TEXT",
        "FLEET_BUDGET, pgbaton failover --force --reason TEXT",
        "MONITOR_BLIND, pgbaton failover --force --reason TEXT"
    })
    void shouldNameTheCommand(Veto veto, String command) {
        assertThat(veto.command()).contains(command);
    }

    @Test
    void shouldNameNoCommandIfNoRequestResolvesTheRefusal() {
        // Given
        Set<Veto> others =
                EnumSet.complementOf(
                        EnumSet.of(
                                Veto.ON_HOLD,
                                Veto.NOT_AUTOMATIC,
                                Veto.FLEET_BUDGET,
                                Veto.MONITOR_BLIND));

        // Then
        assertThat(others).isNotEmpty().allMatch(veto -> veto.command().isEmpty());
    }
}
