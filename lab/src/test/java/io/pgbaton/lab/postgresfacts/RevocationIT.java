package io.pgbaton.lab.postgresfacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.connect.node.FileSettings;
import io.pgbaton.lab.fault.StoppedProcess;
import io.pgbaton.lab.server.Secrets.Role;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Verifies the PostgreSQL behavior that I4 and I11 rely on: why only the handshake of step 3 proves
 * that a standby is revoked, and what an advisory lock and a reload guarantee.
 */
@Tag("each-version")
class RevocationIT {

    private static final String LOCK = "select pg_try_advisory_lock(4242)";

    private static final String DRAINED =
            "select pg_last_wal_replay_lsn() >= pg_last_wal_receive_lsn()";

    @RegisterExtension private static final FactsLab facts = FactsLab.of(2);

    /**
     * T2: a WAL receiver that is connecting to a frozen upstream has a row in pg_stat_activity, but
     * before version 19 none in pg_stat_wal_receiver.
     */
    @Test
    void T2_shouldShowAConnectingWalReceiverOnlyInPgStatActivityBeforeVersion19() {
        // Given
        FactsNode standby = facts.standby("pg2");

        // When
        dialFrozenPrimary(standby);

        // Then
        assertThat(standby.receivers()).isEqualTo("1");
        assertThat(standby.receiverStatus()).isEqualTo(statusWhileConnecting(standby));
    }

    /**
     * T2: while the startup process is stalled, primary_conninfo can be empty and
     * pg_stat_wal_receiver can show no connected receiver, yet the standby later receives more WAL.
     */
    @Test
    void T2_shouldReceiveMoreWalAfterNoReceiverWasSeenWhenTheStartupProcessIsStalled() {
        // Given
        FactsNode standby = facts.standby("pg2");
        dialFrozenPrimary(standby);
        try (StoppedProcess startup = standby.stop("startup")) {
            standby.clearPrimaryConninfo();
            assertThat(standby.receiverStatus()).isEqualTo(statusWhileConnecting(standby));
            String seen =
                    standby.ask(
                            "select greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())");

            // When
            facts.lab().thaw("pg1");
            facts.primary().write("insert into words values ('late')");
            String late = facts.primary().flushed();

            // Then
            await().atMost(FactsLab.TIMEOUT).until(() -> standby.receivedUpTo(late));
            assertThat(standby.isTrue("select '" + late + "'::pg_lsn > '" + seen + "'::pg_lsn"))
                    .isTrue();
        }
    }

    /** T3: the replay pause state becomes {@code paused} only after the startup process has run. */
    @Test
    void T3_shouldReachPausedOnlyAfterTheStartupProcessHasRun() {
        // Given
        FactsNode standby = facts.standby("pg2");
        try (StoppedProcess startup = standby.stop("startup")) {
            // When
            standby.pauseReplay();

            // Then: neither a reload nor new WAL completes the pause.
            standby.reload();
            facts.primary().write("insert into words values ('meanwhile')");
            String end = facts.primary().flushed();
            await().atMost(FactsLab.TIMEOUT).until(() -> standby.receivedUpTo(end));
            assertThat(standby.pauseState()).isEqualTo("pause requested");
        }
        awaitPaused(standby);
    }

    /** T5: advisory locks are per database. */
    @Test
    void T5_shouldLockPerDatabase() throws SQLException {
        // Given
        FactsNode primary = facts.primary();
        try (Connection holder = primary.connect(Role.CONTROL, "postgres");
                Connection same = primary.connect(Role.CONTROL, "postgres");
                Connection other = primary.connect(Role.CONTROL, "orders")) {
            // When
            String taken = FactsNode.ask(holder, LOCK);

            // Then
            assertThat(taken).isEqualTo("t");
            assertThat(FactsNode.ask(same, LOCK)).isEqualTo("f");
            assertThat(FactsNode.ask(other, LOCK)).isEqualTo("t");
        }
    }

    /**
     * T7: a standby with a pending promotion passes every revocation check except the handshake.
     */
    @Test
    void T7_shouldPassEveryCheckButTheHandshakeWhileAPromotionIsPending() {
        // Given
        FactsNode standby = facts.standby("pg2");
        standby.clearPrimaryConninfo();
        standby.awaitNoReceiver();
        await().atMost(FactsLab.TIMEOUT).until(() -> standby.isTrue(DRAINED));
        List<@Nullable String> looks = new ArrayList<>();
        try (StoppedProcess startup = standby.stop("startup")) {
            // When
            standby.promote();
            await().atMost(FactsLab.TIMEOUT)
                    .until(() -> startup.hasPending(StoppedProcess.SIGUSR2));
            standby.pauseReplay();

            // Then
            assertThat(standby.inRecovery()).isTrue();
            assertThat(standby.inFile("primary_conninfo")).isEmpty();
            assertThat(standby.ask("select current_setting('primary_conninfo')")).isEmpty();
            assertThat(standby.receivers()).isEqualTo("0");
            assertThat(standby.isTrue(DRAINED)).isTrue();
            assertThat(standby.pauseState()).isEqualTo("pause requested");
        }
        // The query fails if recovery ends between its two function calls.
        await().atMost(FactsLab.TIMEOUT)
                .ignoreExceptionsMatching(e ->
                        e.getCause() instanceof SQLException cause
                                && "55000".equals(cause.getSQLState()))
                .until(() -> {
                    looks.add(standby.pauseState());
                    return looks.getLast() == null;
                });
        assertThat(looks).doesNotContain("paused");
    }

    /**
     * T8: if the startup process does not run between a reload and a pause request, replay pauses
     * while the WAL receiver keeps streaming.
     */
    @Test
    void T8_shouldBePausedWithAReceiverStreamingWhenReloadAndPauseAreAskedForTogether() {
        // Given
        FactsNode standby = facts.standby("pg2");
        try (StoppedProcess startup = standby.stop("startup")) {
            standby.clearPrimaryConninfo();

            // When
            standby.pauseReplay();
        }

        // Then
        awaitPaused(standby);
        assertThat(standby.receiverStatus()).isEqualTo("streaming");
        facts.primary().write("insert into words values ('streamed')");
        String end = facts.primary().flushed();
        await().atMost(FactsLab.TIMEOUT).until(() -> standby.receivedUpTo(end));
        assertThat(standby.pauseState()).isEqualTo("paused");
    }

    /** T9: {@code pg_promote()} works on a paused node. */
    @Test
    void T9_shouldPromoteAPausedNode() {
        // Given
        FactsNode standby = facts.standby("pg2");
        standby.pauseReplay();
        awaitPaused(standby);

        // When
        standby.promote();

        // Then
        await().atMost(FactsLab.TIMEOUT).until(() -> !standby.inRecovery());
    }

    /**
     * {@code pg_reload_conf()} returns as soon as it has signaled the postmaster, so {@code
     * current_setting()} in the same session may still return the old value. The file has the new
     * value.
     */
    @Test
    void shouldStillHaveTheOldSettingAfterAReloadThatThePostmasterHasNotDone() throws SQLException {
        // Given
        FactsNode primary = facts.primary();
        String names = StandbyNames.UNSATISFIABLE.value();
        String current = "select current_setting('synchronous_standby_names')";
        primary.set(FactsLab.NAMES, names);
        try (Connection session = primary.connect(Role.CONTROL, "postgres")) {
            try (StoppedProcess postmaster = primary.stopPostmaster()) {
                // When
                String reported = FactsNode.ask(session, "select pg_reload_conf()");

                // Then
                assertThat(reported).isEqualTo("t");
                assertThat(FactsNode.ask(session, FileSettings.query(FactsLab.NAMES)))
                        .isEqualTo(names);
                assertThat(FactsNode.ask(session, current)).isEmpty();
            }
            await().atMost(FactsLab.TIMEOUT)
                    .until(() -> names.equals(FactsNode.ask(session, current)));
        }
    }

    /**
     * Freezes the primary and makes the standby reconnect to it, so that the WAL receiver hangs
     * while connecting.
     */
    private static void dialFrozenPrimary(FactsNode standby) {
        String conninfo = String.valueOf(standby.inFile("primary_conninfo"));
        String fromScratch =
                conninfo.replace("=pg2", "=dials_afresh").replace("connect_timeout=2", "");
        facts.lab().freeze("pg1");
        standby.setAndLoad("primary_conninfo", fromScratch);
        await().atMost(FactsLab.TIMEOUT)
                .until(() ->
                        standby.isTrue(
                                "select exists (select from pg_stat_activity where"
                                        + " backend_type = 'walreceiver' and"
                                        + " wait_event ilike 'libpqwalreceiverconnect')"));
    }

    private static @Nullable String statusWhileConnecting(FactsNode standby) {
        return standby.majorVersion() >= 19 ? "connecting" : null;
    }

    private static void awaitPaused(FactsNode standby) {
        await().atMost(FactsLab.TIMEOUT).until(() -> "paused".equals(standby.pauseState()));
    }
}
