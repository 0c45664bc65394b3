package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests I4: the standby r3 counts as revoked only after the complete handshake of step 3. */
class HandshakeTest {

    private static final String ASK = "select pg_wal_replay_pause()";
    private static final String LIFT = ReplayMode.RESUME;
    private static final Duration SHORT = Duration.ofMillis(100);

    private final RecoveryFixture fixture = new RecoveryFixture();
    private final RecordingDialer dialer = new RecordingDialer(fixture.nodes, fixture.store);
    private final NodeAccess access =
            new NodeAccess(
                    dialer,
                    fixture.spec,
                    new Promise(new Epoch(2), fixture.journalStore.token()),
                    step -> {},
                    new Timing(
                            Duration.ofSeconds(3),
                            Duration.ofSeconds(1),
                            SHORT,
                            SHORT,
                            SHORT,
                            SHORT,
                            SHORT));

    @Test
    void I4_shouldRequestThePauseOnlyOnceThePostmasterHasLoadedTheEmptyConninfo() throws Exception {
        // When
        Standby standby = revoke();

        // Then
        assertThat(standby.node()).isEqualTo("r3");
        assertThat(dialer.sentTo("r3"))
                .containsSubsequence(
                        "alter system set primary_conninfo = ''",
                        "select pg_reload_conf()",
                        "select current_setting('primary_conninfo') = ''"
                                + " and current_setting('restore_command') = ''",
                        RecordingDialer.Statement.PING,
                        ASK,
                        LIFT);
    }

    /** T12: the session may have loaded the new settings before the postmaster. */
    @Test
    void I4_shouldNotCountAVoterWhosePostmasterMayHaveTheOldUpstream() {
        // Given
        dialer.stallPostmaster("r3");

        // Then
        assertThatExceptionOfType(NodeException.class).isThrownBy(this::revoke);
        assertThat(dialer.sentTo("r3")).doesNotContain(ASK);
    }

    @Test
    void I4_shouldNotCountAVoterWhoseConfigurationFilesDoNotTakeEffect() {
        // Given
        dialer.answer("r3", "select current_setting('primary_conninfo')", "f");

        // Then
        assertNotRevoked();
        assertThat(dialer.sentTo("r3")).doesNotContain(ASK);
    }

    /**
     * T2: a WAL receiver that is still connecting has a process, but no row in
     * pg_stat_wal_receiver.
     */
    @Test
    void I4_shouldNotCountAVoterWithAReceiverProcess() {
        // Given
        says("not paused", 1);

        // Then
        assertNotRevoked();
        assertThat(dialer.sentTo("r3"))
                .doesNotContain(ASK)
                .noneMatch(sql -> sql.contains("pg_stat_wal_receiver"))
                .anyMatch(sql -> sql.contains("backend_type = 'walreceiver'"));
    }

    /** T8: the startup process is paused while the WAL receiver keeps streaming. */
    @Test
    void I4_shouldLiftAPauseThatWasReachedWithAReceiverStreaming() {
        // Given
        says("paused", 1);

        // Then
        assertNotRevoked();
        assertThat(dialer.sentTo("r3")).contains(LIFT);
    }

    /** T3: a pause that is only requested has not yet been reached. */
    @Test
    void I4_shouldNotCountAVoterWhoseStartupProcessHasNotRun() {
        // Given
        says("pause requested", 0);

        // Then
        assertNotRevoked();
    }

    /** T7, T9: the pause request fails once a promotion is in progress. */
    @Test
    void I4_shouldNotCountAVoterThatIsBeingPromoted() {
        // Given
        dialer.instead(s -> {
            if (s.is("r3", ASK)) {
                throw new NodeException(
                        NodeException.Kind.SQL, "55000", "standby promotion is ongoing");
            }
            return null;
        });

        // Then
        assertThatExceptionOfType(NodeException.class).isThrownBy(this::revoke);
    }

    /** An existing pause was reached with the old settings, and proves nothing. */
    @Test
    void I4_shouldLiftAPreexistingPause() throws Exception {
        // Given
        fixture.r3.paused = true;

        // When
        revoke();

        // Then
        assertThat(dialer.sentTo("r3")).containsSubsequence(LIFT, ASK, LIFT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"BufferPin", "BufferCleanup"})
    void shouldTerminateSessionsThatPinABufferUnderEitherNameOfTheWaitEvent(String event) {
        // Given
        says("pause requested", 0, event);

        // When
        assertNotRevoked();

        // Then
        assertThat(dialer.sentTo("r3"))
                .anyMatch(sql -> sql.contains("pg_terminate_backend(client.pid)"));
    }

    private Standby revoke() throws NodeException, NotRevoked {
        return new Revocation(access).revokeAndDrain("r3", access.openControl("r3"));
    }

    private void assertNotRevoked() {
        assertThatExceptionOfType(NotRevoked.class).isThrownBy(this::revoke);
    }

    private void says(String pause, int receivers) {
        says(pause, receivers, "RecoveryWalStream");
    }

    private void says(String pause, int receivers, String event) {
        dialer.instead(s ->
                s.is("r3", "as receivers")
                        ? new Rows(
                                List.of("standby", "pause", "receivers", "waits", "blocked"),
                                List.of(
                                        List.of(
                                                "t",
                                                pause,
                                                Integer.toString(receivers),
                                                event,
                                                "f")))
                        : null);
    }
}
