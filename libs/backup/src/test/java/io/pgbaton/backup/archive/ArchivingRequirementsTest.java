package io.pgbaton.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.backup.ArchivingPrimary;
import io.pgbaton.backup.BackupException;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ArchivingRequirementsTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final ClusterSpec SPEC =
            ClusterFiles.orders(
                    2,
                    "pg%d",
                    "pg%d",
                    "  backup: { engine: wal-g, repository: /etc/wal-g/orders.json }\n");

    @Test
    void shouldAcceptAPrimaryThatArchives() {
        assertThatCode(() -> require(ArchivingPrimary.good())).doesNotThrowAnyException();
    }

    /** The archive-behind alert reports a failing archiver; the backup just waits for its WAL. */
    @Test
    void shouldAcceptAPrimaryWhoseLastFileWasRefused() {
        // Given
        ArchivingPrimary primary = ArchivingPrimary.refusing("000000020000000000000003");

        // Then
        assertThatCode(() -> require(primary)).doesNotThrowAnyException();
        assertThat(
                        ArchiverState.query(
                                dialer(primary),
                                SPEC,
                                "pg1",
                                ArchivingRequirements.RESTART,
                                TIMEOUT))
                .map(ArchiverState::failedFile)
                .contains("000000020000000000000003");
    }

    @Test
    void shouldExplainHowToEnableArchiving() {
        assertThatThrownBy(() -> require(ArchivingPrimary.off(false)))
                .isInstanceOf(BackupException.class)
                .hasMessage("archive_mode is not enabled on pg1; set it, then: pgbaton restart");
    }

    @Test
    void shouldAskForTheRestartThatArchivingWaitsFor() {
        assertThatThrownBy(() -> require(ArchivingPrimary.off(true)))
                .isInstanceOf(BackupException.class)
                .hasMessage("a change of archive_mode requires a restart on pg1: pgbaton restart");
    }

    @Test
    void shouldRefuseACommandThatArchivesNothing() {
        assertRefused("");
    }

    /** Without pgbaton-archive, two nodes could archive at once. */
    @Test
    void shouldRefuseACommandWithoutOurScript() {
        assertRefused("wal-g wal-push %p");
    }

    /** The WAL would go to a different repository than the backup. */
    @Test
    void shouldRefuseTheCommandOfAnotherTool() {
        assertRefused("pgbaton-archive \"%p\" pgbackrest --stanza=orders archive-push");
    }

    /** No backup is taken if the archiving settings cannot be checked. */
    @Test
    void shouldRefuseAPrimaryThatDoesNotAnswer() {
        // Given
        NodeDialer silent =
                (address, login, timeout) -> {
                    throw new NodeException(NodeException.Kind.SILENT, null, "no answer");
                };

        // Then
        assertThatThrownBy(() -> ArchivingRequirements.require(silent, SPEC, "pg1", TIMEOUT))
                .isInstanceOf(BackupException.class)
                .hasMessage("cannot query the primary: no answer");
    }

    private static void assertRefused(String command) {
        assertThatThrownBy(() -> require(ArchivingPrimary.with(command)))
                .isInstanceOf(BackupException.class)
                .hasMessage(
                        "archive_command on pg1 does not run wal-g through pgbaton-archive;"
                                + " correct it (docs/operate/backups.md)");
    }

    private static void require(ArchivingPrimary primary) {
        ArchivingRequirements.require(dialer(primary), SPEC, "pg1", TIMEOUT);
    }

    private static NodeDialer dialer(ArchivingPrimary primary) {
        return (address, login, timeout) -> primary;
    }
}
