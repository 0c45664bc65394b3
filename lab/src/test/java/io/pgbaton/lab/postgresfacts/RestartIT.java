package io.pgbaton.lab.postgresfacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.server.PostgresPrograms;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Verifies the PostgreSQL behavior that I12 and I13 rely on: which role, timeline and promise a
 * node has after a restart.
 */
@Tag("each-version")
class RestartIT {

    private static final String SOURCES = "7_70";
    private static final String OWN = "9_90";

    @RegisterExtension private static final FactsLab facts = FactsLab.of(3);

    /**
     * T4: {@code ALTER SYSTEM SET pgbaton.promised} works on PostgreSQL 17, and the value is in the
     * file immediately.
     */
    @Test
    void T4_shouldShowAPromiseInFileSettingsWithoutAReload() {
        // Given
        FactsNode standby = facts.standby("pg2");

        // When
        standby.set(Promise.SETTING, OWN);

        // Then
        assertThat(standby.promised()).isEqualTo(OWN);
        assertThat(standby.ask("select current_setting('pgbaton.promised', true)")).isNull();
    }

    /** T4: a promise survives an immediate shutdown. */
    @Test
    void T4_shouldKeepAPromiseAcrossAnImmediateShutdown() {
        // Given
        FactsNode standby = facts.standby("pg2");
        standby.set(Promise.SETTING, OWN);

        // When
        facts.stopImmediately(standby);
        facts.lab().start("pg2");

        // Then
        assertThat(standby.promised()).isEqualTo(OWN);
    }

    /** T4: a base backup copies the source's promise. */
    @Test
    void T4_shouldHaveTheSourcesPromiseAfterABaseBackup() {
        // Given
        FactsNode standby = facts.standby("pg2");
        standby.set(Promise.SETTING, OWN);
        facts.primary().set(Promise.SETTING, SOURCES);

        // When
        facts.lab().kill("pg2");
        facts.lab().reclone("pg2", "pg1");

        // Then
        assertThat(standby.promised()).isEqualTo(SOURCES);
    }

    /**
     * Shows why a promise is read from the file (docs/design/failover.md): any role can change the
     * loaded value in its own session, but not the value in the file.
     */
    @Test
    void T4_shouldLetAnyRoleSetTheLoadedPromiseInItsOwnSession() throws SQLException {
        // Given
        FactsNode primary = facts.primary();
        primary.setAndLoad(Promise.SETTING, SOURCES);
        try (Connection client = primary.connect(Role.APP, "orders");
                Statement statement = client.createStatement()) {
            // When
            statement.execute("set pgbaton.promised = '" + OWN + "'");

            // Then
            assertThat(FactsNode.ask(client, "select current_setting('pgbaton.promised')"))
                    .isEqualTo(OWN);
            assertThat(primary.promised()).isEqualTo(SOURCES);
        }
    }

    /**
     * T10: a node that is killed between the removal of standby.signal and the timeline switch
     * restarts writable on the old timeline. The test blocks the node at that point with its
     * restore_command, which is called for the old timeline's history file after the signal file is
     * removed and before the new history file is written.
     */
    @Test
    void T10_shouldComeBackWritableOnTheOldTimelineWhenKilledInMidPromotion() {
        // Given
        FactsNode candidate = facts.standby("pg2");
        candidate.setAndLoad(
                "restore_command",
                "test -e standby.signal && exit 1; touch mid_promotion; exec sleep infinity");
        candidate.promote();
        Path reached = candidate.data().resolve("mid_promotion");
        await().atMost(FactsLab.TIMEOUT).until(() -> Files.exists(reached));
        assertThat(candidate.data().resolve("pg_wal/00000002.history")).doesNotExist();

        // When
        facts.restart(candidate);

        // Then
        assertThat(candidate.inRecovery()).isFalse();
        assertThat(candidate.timeline()).isEqualTo(1);
        assertThat(candidate.commit()).isEqualTo(Commit.RETURNED);
    }

    /**
     * T11: a rewound node that is started without standby.signal becomes a primary on the new
     * timeline.
     */
    @Test
    void T11_shouldBeAPrimaryOnTheNewTimelineWhenStartedWithoutTheSignalFileAfterARewind()
            throws IOException {
        // Given
        FactsNode rewound = rewoundToPg2();
        assertThat(rewound.data().resolve("standby.signal")).doesNotExist();

        // When
        facts.lab().start("pg3");

        // Then
        assertThat(rewound.inRecovery()).isFalse();
        assertThat(rewound.timeline()).isEqualTo(2);
        assertThat(rewound.commit()).isEqualTo(Commit.RETURNED);
    }

    /** T4: pg_rewind copies the source's promise. */
    @Test
    void T4_shouldHaveTheSourcesPromiseAfterARewind() throws IOException {
        // Given
        FactsNode rewound = rewoundToPg2();

        // When
        facts.lab().start("pg3");

        // Then
        assertThat(rewound.promised()).isEqualTo(SOURCES);
    }

    /**
     * Promotes pg2, lets pg3 replay more WAL on the old timeline, and rewinds pg3 to pg2. Returns
     * pg3, stopped, as pg_rewind left it.
     */
    private static FactsNode rewoundToPg2() throws IOException {
        FactsNode source = facts.standby("pg2");
        FactsNode target = facts.standby("pg3");
        source.set(Promise.SETTING, SOURCES);
        target.set(Promise.SETTING, OWN);
        source.promoteAndAwait();
        source.write("insert into words values ('on the new line')");
        source.checkpoint();
        facts.primary().write("insert into words values ('on the old line')");
        String old = facts.primary().flushed();
        await().atMost(FactsLab.TIMEOUT).until(() -> target.replayedUpTo(old));
        facts.lab().stop("pg3");
        Path settings = target.data().resolve("postgresql.conf");
        byte[] own = Files.readAllBytes(settings);
        rewind(target, source);
        Files.write(settings, own);
        return target;
    }

    private static void rewind(FactsNode target, FactsNode source) {
        Commands.runAsPostgres(
                "",
                List.of(
                        new PostgresPrograms(facts.lab().run()).folder() + "pg_rewind",
                        "--no-sync",
                        "--target-pgdata=" + target.data(),
                        "--source-server=user=postgres dbname=postgres host="
                                + source.data().resolveSibling("sockets")));
    }
}
