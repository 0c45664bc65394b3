package io.pgbaton.monitor.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.events.ProbeOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeResultTest {

    @ParameterizedTest
    @CsvSource({
        "REFUSED,    REFUSED",
        "RESTARTING, RESTARTING",
        "SILENT,     SILENT",
        "BROKEN,     SILENT",
        "REJECTED,   REJECTED",
        "SQL,        REJECTED"
    })
    void shouldClassifyOnlyARefusedConnectionAsRefused(Kind kind, ProbeOutcome expected) {
        // Given
        NodeException failure = new NodeException(kind, null, "it failed");
        // When
        ProbeResult result = ProbeResult.of(failure);
        // Then
        assertThat(result).isEqualTo(new ProbeResult.Failed(expected, "it failed"));
    }

    @Test
    void shouldNotReportANodeAsAliveIfNoConnectionWasAttempted() {
        // Given
        NodeException failure = new NodeException(Kind.NOT_DIALLED, null, "no password");
        // When
        ProbeResult result = ProbeResult.of(failure);
        // Then
        assertThat(result).isEqualTo(new ProbeResult.NotProbed("no password"));
    }

    @Test
    void shouldReportTheSqlState() {
        // Given
        NodeException failure = new NodeException(Kind.REJECTED, "53300", "too many clients");
        // When
        ProbeResult result = ProbeResult.of(failure);
        // Then
        assertThat(result)
                .isEqualTo(
                        new ProbeResult.Failed(ProbeOutcome.REJECTED, "too many clients (53300)"));
    }
}
