package io.pgbaton.monitor.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.NodeException.Kind;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.ProbeOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PoolLoginsTest {

    private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");

    /** The messages are those of PgBouncer 1.24 and PostgreSQL 17. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "FATAL: SASL authentication failed",
                "FATAL: password authentication failed for user \"m\"",
                "FATAL: no pg_hba.conf entry for host \"10.0.0.1\", user \"m\", database \"orders\"",
                "FATAL: permission denied for database \"orders\""
            })
    void shouldReportUnknownIfItsOwnRoleNeverLoggedIn(String refused) {
        // When
        PoolObserved seen = after(PoolLogins.NONE, refusal(refused)).addTo(seen(List.of()), "m");

        // Then
        assertThat(seen.logins()).isNull();
        assertThat(seen.remarks())
                .singleElement()
                .asString()
                .startsWith(
                        "it is unknown whether new clients can log in, because the test login as m fails")
                .contains(refused);
    }

    @Test
    void shouldReportIfItsOwnRoleCanNoLongerLogIn() {
        // Given
        PoolLogins worked = after(PoolLogins.NONE, null);

        // When
        PoolObserved.Logins reported =
                after(worked, refusal("FATAL: SASL authentication failed"))
                        .addTo(seen(List.of()), "m")
                        .logins();

        // Then
        assertThat(reported)
                .isEqualTo(
                        new PoolObserved.Logins(
                                ProbeOutcome.REJECTED,
                                true,
                                0,
                                "FATAL: SASL authentication failed"));
    }

    @ParameterizedTest
    @CsvSource({"SILENT, SILENT", "REJECTED, REJECTED", "RESTARTING, RESTARTING"})
    void shouldReportAFailureThatBlocksAllLogins(Kind kind, ProbeOutcome outcome) {
        // When
        PoolObserved.Logins reported =
                after(PoolLogins.NONE, new NodeException(kind, null, "too many connections"))
                        .addTo(seen(List.of()), "m")
                        .logins();

        // Then
        assertThat(reported)
                .isEqualTo(new PoolObserved.Logins(outcome, false, 0, "too many connections"));
    }

    /** Clients of a paused pool are meant to wait, so a login timeout is not a failure. */
    @Test
    void shouldReportNothingWhileClientsArePaused() {
        // When
        PoolObserved seen =
                after(PoolLogins.NONE, new NodeException(Kind.SILENT, null, "no answer"))
                        .addTo(seen(List.of("orders")), "m");

        // Then
        assertThat(seen.logins()).isNull();
        assertThat(seen.remarks()).isNull();
    }

    private static PoolLogins after(PoolLogins before, @Nullable NodeException failure) {
        return before.after("m", failure, AT, 7);
    }

    private static NodeException refusal(String text) {
        return new NodeException(Kind.REJECTED, null, text);
    }

    private static PoolObserved seen(List<String> paused) {
        return new PoolObserved(
                "orders",
                "a",
                "rw",
                AT,
                true,
                paused,
                Map.of("orders", "10.0.0.1:5432"),
                List.of(),
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    @Test
    void shouldRepeatALastingFailureAsRarelyAsASuccess() {
        // Given
        NodeException rejected =
                new NodeException(NodeException.Kind.REJECTED, "28000", "no pg_hba.conf entry");
        PoolLogins logins = PoolLogins.NONE;
        List<Integer> seconds = new ArrayList<>();

        // When
        for (int second = 0; second < 600; second += 2) {
            long nanos = Duration.ofSeconds(second).toNanos();
            if (logins.isDue(Duration.ofMinutes(1), nanos)) {
                logins = logins.after("m", rejected, Instant.EPOCH, nanos);
                seconds.add(second);
            }
        }

        // Then
        assertThat(seconds).startsWith(0, 2, 4, 6, 10, 16);
        assertThat(seconds).filteredOn(second -> second >= 300).hasSize(5);
    }
}
