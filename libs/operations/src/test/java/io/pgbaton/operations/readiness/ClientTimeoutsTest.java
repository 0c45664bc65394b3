package io.pgbaton.operations.readiness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientTimeoutsTest {

    @Test
    void shouldReportEachValueThatEarlierReleasesRequired() {
        // Given
        Fit node =
                keepalives("1", "1", "3")
                        .set("tcp_user_timeout", "3s")
                        .set("wal_sender_timeout", "3000");

        // Then
        assertThat(findings(node))
                .satisfiesExactly(
                        text -> assertThat(text).startsWith("tcp_user_timeout is 3s"),
                        text -> assertThat(text).contains("network interruption of 4s"),
                        text -> assertThat(text).startsWith("wal_sender_timeout is 3s"));
    }

    @ParameterizedTest
    @CsvSource({"30, 10, 6", "0, 1, 1", "1, 0, 1", "1min, 1, 1"})
    void shouldAcceptKeepalivesThatOutlastAnInterruption(
            String idle, String interval, String count) {
        assertThat(findings(keepalives(idle, interval, count).set("tcp_user_timeout", "0")))
                .isEmpty();
    }

    private static Fit keepalives(String idle, String interval, String count) {
        return Fit.node(1)
                .set("tcp_keepalives_idle", idle)
                .set("tcp_keepalives_interval", interval)
                .set("tcp_keepalives_count", count);
    }

    private static List<String> findings(Fit node) {
        return ClientTimeouts.of("pg1", node.build().settings()).stream()
                .map(ReadinessFinding::text)
                .toList();
    }
}
