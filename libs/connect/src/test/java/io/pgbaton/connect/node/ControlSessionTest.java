package io.pgbaton.connect.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pgbaton.cluster.spec.ClusterSpec.Role;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each step of opening and closing a control session (I11), using a scripted session. */
class ControlSessionTest {

    private final ControlSessionFixture fixture = new ControlSessionFixture();

    @Test
    void shouldCheckTerminateOthersLockAndCheckAgain() throws Exception {
        // When
        ControlSession control = fixture.open();

        // Then
        assertThat(fixture.receivedStatements())
                .containsExactly(
                        "check 800",
                        "dial",
                        "check 800",
                        "promise",
                        "check 800",
                        "lock",
                        "check 800",
                        "promise");
        assertThat(control.isOpen()).isTrue();
        assertThat(control.address()).isEqualTo(ControlSessionFixture.PG2);
        assertThat(control.ownPromise()).isEqualTo(ControlSessionFixture.MINE);
        assertThat(control.statementTimeout()).isEqualTo(Duration.ofMillis(800));
    }

    @Test
    void shouldConnectToDatabasePostgresWithTheNameThatASuccessorSearchesFor() {
        // When
        Login login = ControlSession.login(new Role("pgbaton", Path.of("/secret")));

        // Then
        assertThat(login)
                .isEqualTo(
                        new Login(
                                new Role("pgbaton", Path.of("/secret")),
                                "postgres",
                                "pgbaton-control",
                                false));
    }

    @Test
    void shouldTerminateHoldersAndWaitersButNotItself() throws Exception {
        // When
        fixture.open();

        // Then
        String terminate =
                fixture.log.stream()
                        .filter(s -> s.contains("pg_terminate_backend"))
                        .findFirst()
                        .orElseThrow();
        assertThat(terminate)
                .contains("application_name = 'pgbaton-control'")
                .contains("l.objid = 4242")
                .contains("d.datname = 'postgres'")
                .contains("pid <> pg_backend_pid()");
    }

    /**
     * The check and the lock are one statement, so that no other session can connect between them
     * unnoticed.
     */
    @Test
    void shouldTakeTheLockOnlyIfThereWasNoSessionToTerminate() throws Exception {
        // When
        fixture.open();

        // Then
        assertThat(fixture.log.stream().filter(s -> s.contains("pg_terminate_backend")).findFirst())
                .hasValueSatisfying(sql ->
                        assertThat(sql)
                                .containsIgnoringWhitespaces(
                                        "case when (select count(*) from others) = 0"
                                                + " then pg_try_advisory_lock(4242)"
                                                + " else false end"));
    }

    @Test
    void shouldTryAgainUntilTheOthersAreGoneAndTheLockIsFree() throws Exception {
        // Given
        fixture.lock.add("f");
        fixture.lock.add("f");

        // When
        fixture.open();

        // Then
        assertThat(fixture.steps())
                .containsExactly("dial", "promise", "lock", "lock", "lock", "promise");
    }

    @Test
    void shouldAbortIfOtherSessionsDoNotTerminate() {
        // Given
        for (int i = 0; i < 1000; i++) {
            fixture.lock.add("f");
        }

        // When, Then
        assertThatExceptionOfType(NodeException.class)
                .isThrownBy(() -> fixture.open(Duration.ofNanos(-1)))
                .withMessageContaining("timed out waiting for another control session to terminate")
                .satisfies(e -> assertThat(e.kind()).isEqualTo(NodeException.Kind.REJECTED));
        assertThat(fixture.session.isOpen()).isFalse();
        assertThat(fixture.steps()).last().isEqualTo("lock");
    }

    @Test
    void shouldNotDialWithoutALease() {
        // When, Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class)
                .isThrownBy(() ->
                        fixture.open(
                                Duration.ofMillis(800), ControlSessionFixture.failingAfter(0)));
        assertThat(fixture.log).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "3, 2"})
    void shouldSendNothingMoreOnceTheLeaseIsLost(int checks, int statements) {
        // When, Then
        assertThatExceptionOfType(StepGuard.LeadershipLost.class)
                .isThrownBy(() ->
                        fixture.open(
                                Duration.ofMillis(800),
                                ControlSessionFixture.failingAfter(checks)));
        assertThat(fixture.steps()).hasSize(1 + statements);
        assertThat(fixture.session.isOpen()).isFalse();
    }

    @Test
    void shouldAbortWhenAStatementFailsWhileOpening() {
        // Given
        ScriptedSession failing =
                new ScriptedSession(
                        fixture.log,
                        sql -> {
                            throw new NodeException(
                                    NodeException.Kind.SQL, "42501", "permission denied");
                        });

        // When, Then
        assertThatExceptionOfType(NodeException.class)
                .isThrownBy(() ->
                        ControlSession.open(
                                (address, login, timeout) -> failing,
                                ControlSessionFixture.PG2,
                                ControlSession.login(new Role("pgbaton", Path.of("/secret"))),
                                ControlSessionFixture.MINE,
                                fixture.guard,
                                Duration.ofMillis(800)));
        assertThat(failing.isOpen()).isFalse();
    }

    /**
     * The lock is released by disconnecting immediately, because a graceful close may wait for a
     * dead host.
     */
    @Test
    void shouldDisconnectAtOnce() throws Exception {
        // Given
        ControlSession control = fixture.open();

        // When
        control.close();

        // Then
        assertThat(fixture.session.isOpen()).isFalse();
        assertThat(control.isOpen()).isFalse();
    }
}
