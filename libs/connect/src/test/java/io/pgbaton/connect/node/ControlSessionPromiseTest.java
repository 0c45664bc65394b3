package io.pgbaton.connect.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests I11 and I12: a node with a higher promise is not changed, and a promise never decreases.
 */
class ControlSessionPromiseTest {

    private final ControlSessionFixture fixture = new ControlSessionFixture();

    @ParameterizedTest
    @ValueSource(strings = {"5_43", "6_1", "6_42"})
    void shouldRefuseANodeWithAHigherPromise(String higher) {
        // Given
        fixture.promised = ScriptedSession.rows(higher);

        // When, Then
        assertThatExceptionOfType(HigherPromiseException.class)
                .isThrownBy(fixture::open)
                .withMessage(
                        "pg2 has a promise to a newer epoch or decider: "
                                + higher
                                + " is higher than this coordinator's 5_42");
        assertThat(fixture.session.isOpen()).isFalse();
        assertThat(fixture.log).noneMatch(sql -> sql.startsWith("alter system"));
    }

    /** An outdated decider must not terminate the session of a newer one. */
    @Test
    void shouldTerminateNoSessionOnANodeWithAHigherPromise() {
        // Given
        fixture.promised = ScriptedSession.rows("6_1");

        // When, Then
        assertThatExceptionOfType(HigherPromiseException.class).isThrownBy(fixture::open);
        assertThat(fixture.steps()).containsExactly("dial", "promise");
    }

    /** Another decider raises the promise after the first check, but before the lock is taken. */
    @Test
    void shouldRefuseAPromiseThatWasRaisedBeforeTheLock() {
        // Given
        fixture.raisedLater = true;

        // When, Then
        assertThatExceptionOfType(HigherPromiseException.class).isThrownBy(fixture::open);
        assertThat(fixture.steps()).containsExactly("dial", "promise", "lock", "promise");
        assertThat(fixture.session.isOpen()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"5_42", "5_41", "4_99", "''"})
    void shouldAcceptANodeWithoutAHigherPromise(String lower) throws Exception {
        // Given
        fixture.promised = ScriptedSession.rows(lower);

        // When
        ControlSession control = fixture.open();

        // Then
        assertThat(control.isOpen()).isTrue();
    }

    @Test
    void shouldAbortOnAMalformedPromise() {
        // Given
        fixture.promised = ScriptedSession.rows("garbage");

        // When, Then
        assertThatExceptionOfType(IllegalArgumentException.class).isThrownBy(fixture::open);
        assertThat(fixture.session.isOpen()).isFalse();
    }

    /**
     * The session holds the lock, so no other session can change the promise between the two calls.
     */
    @Test
    void shouldRaiseAPromiseOnce() throws Exception {
        // Given
        ControlSession control = fixture.open();
        fixture.log.clear();

        // When
        control.raisePromise();
        control.raisePromise();

        // Then
        assertThat(fixture.steps()).containsExactly("alter system set pgbaton.promised = '5_42'");
    }

    @Test
    void shouldNotRewriteAPromiseThatIsAlreadyStored() throws Exception {
        // Given
        fixture.promised = ScriptedSession.rows("5_42");
        ControlSession control = fixture.open();
        fixture.log.clear();

        // When
        control.raisePromise();

        // Then
        assertThat(fixture.log).noneMatch(sql -> sql.startsWith("alter system"));
    }

    @Test
    void shouldLeaveTheLockHolderAloneWhenOpeningOnlyIfFree() throws Exception {
        // Given
        fixture.lock.add("f");

        // When
        var control = fixture.openIfFree();

        // Then
        assertThat(control).isEmpty();
        assertThat(fixture.session.isOpen()).isFalse();
        assertThat(fixture.log).noneMatch(sql -> sql.contains("pg_terminate_backend"));
    }

    /** The rewrite tests that the file is writable, and must leave the promise unchanged. */
    @Test
    void I12_shouldRewriteAPromiseUnchanged() throws Exception {
        // Given
        fixture.promised = ScriptedSession.rows("5_41");

        // When
        fixture.openIfFree().orElseThrow().rewritePromise();

        // Then
        assertThat(fixture.steps())
                .containsExactly(
                        "dial",
                        "promise",
                        "lock",
                        "promise",
                        "alter system set pgbaton.promised = '5_41'");
    }

    @Test
    void shouldWriteNoPromiseForANodeThatHasNone() throws Exception {
        // When
        fixture.openIfFree().orElseThrow().rewritePromise();

        // Then
        assertThat(fixture.log).noneMatch(sql -> sql.startsWith("alter system"));
    }
}
