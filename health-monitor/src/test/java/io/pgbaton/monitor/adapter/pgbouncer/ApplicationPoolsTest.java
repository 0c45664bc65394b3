package io.pgbaton.monitor.adapter.pgbouncer;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.connect.node.Rows;
import io.pgbaton.events.PoolObserved;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ApplicationPoolsTest {

    private final ApplicationPools pools = new ApplicationPools(List.of("orders"), "m");
    private Instant now = Instant.EPOCH;
    private boolean keepsServers = true;

    @Test
    void shouldRememberARoleAndItsAddressAfterItsServerConnectionsEnd() {
        // Given
        pools.update(
                shown("orders app 1 0"),
                rows("database user state local_addr tls", "orders app idle 10.5.0.1 TLSv1.3"),
                true,
                now);

        // When
        poll("orders app 0 0", "orders m 1 0", "other app 1 0");

        // Then
        assertThat(pools.clients(now))
                .containsExactly(new PoolObserved.Client("orders", "app", "10.5.0.1", true));
    }

    @Test
    void shouldLeaveOutAnUnusedRoleOnlyWhileAnotherIsServed() {
        // When, Then
        poll("orders app 0 0", "orders guest 0 0");
        assertThat(users()).containsExactly("app", "guest");

        poll("orders app 1 0", "orders guest 0 0");
        assertThat(users()).containsExactly("app");

        now = now.plus(Duration.ofHours(1));
        poll("orders app 0 0", "orders guest 1 0");
        assertThat(users()).containsExactly("guest");
    }

    @Test
    void shouldReportLoginsThatNeverYieldAServerUntilOneDoes() {
        // When, Then
        poll("orders app 0 1");
        poll("orders app 0 0");
        poll("orders app 0 1");
        assertThat(pools.refused(now)).isNull();

        poll("orders app 0 1");
        assertThat(String.valueOf(pools.refused(now)))
                .contains("logins as app to database orders keep failing");

        poll("orders app 1 0");
        assertThat(pools.refused(now)).isNull();
    }

    @Test
    void shouldSearchForLoginsOnlyForAWhileAfterTheLastServerConnectionEnded() {
        // Given
        poll("orders app 1 0");

        // Then
        assertThat(pools.shouldPollAgain(shown("orders app 1 0"), now)).isFalse();
        assertThat(pools.shouldPollAgain(shown("orders app 0 0"), now)).isTrue();
        assertThat(pools.shouldPollAgain(shown("orders app 0 1"), now)).isFalse();
        assertThat(pools.shouldPollAgain(shown("orders app 0 0"), now.plusSeconds(60))).isFalse();
    }

    @Test
    void shouldNotCountLoginsWhoseConnectionsPgBouncerClosesItself() {
        // Given
        keepsServers = false;

        // When
        IntStream.range(0, 5).forEach(_ -> poll("orders app 0 1"));

        // Then
        assertThat(pools.refused(now)).isNull();
    }

    private List<String> users() {
        return pools.clients(now).stream().map(PoolObserved.Client::user).toList();
    }

    /**
     * Simulates one poll. Each line has the database, the role, the number of idle servers and the
     * number of logins in progress.
     */
    private void poll(String... lines) {
        now = now.plusSeconds(1);
        pools.update(shown(lines), rows("database user"), keepsServers, now);
    }

    private static Rows shown(String... lines) {
        return rows(
                "database user sv_idle sv_login sv_active sv_used sv_tested",
                Stream.of(lines).map(line -> line + " 0 0 0").toArray(String[]::new));
    }

    private static Rows rows(String columns, String... lines) {
        return new Rows(
                List.of(columns.split(" ")),
                List.copyOf(Stream.of(lines).map(line -> List.of(line.split(" "))).toList()));
    }
}
