package io.pgbaton.backup.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.backup.BackupException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramTest {

    @Test
    void shouldReturnTheExitStatusAndTheOutput() {
        assertThat(
                        Program.runAsCurrentUser(
                                List.of("sh", "-c", "echo said; echo wrong >&2; exit 3")))
                .isEqualTo(new Program.Result(3, "said\nwrong\n"));
    }

    /** Simulates a program that reads from an unresponsive network share. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldTerminateAProgramThatHangs(boolean idle) {
        // Given
        Program.Limit limit = new Program.Limit(Duration.ZERO, idle);

        // When / Then
        assertThatThrownBy(() -> Program.run(List.of("sleep", "infinity"), Map.of(), limit))
                .isInstanceOf(BackupException.class)
                .hasMessageMatching(
                        "sleep (did not respond|was idle) for 0 minutes and was terminated; .*");
    }

    @Test
    void shouldTerminateAProgramWithTooMuchOutput() {
        assertThatThrownBy(() -> Program.runAsCurrentUser(List.of("cat", "/dev/zero")))
                .isInstanceOf(BackupException.class)
                .hasMessage("the output of cat cannot be read: it is longer than 64 MB");
    }
}
