package io.pgbaton.coordinator.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.connect.node.StepGuard;
import org.junit.jupiter.api.Test;

class SavedRestoreCommandTest {

    private static final String COMMAND = "cp '/archive/%f' \"%p\"";

    private final RecoveryFixture fixture = new RecoveryFixture();

    @Test
    void shouldSaveTheCommandBeforeClearingIt() throws Exception {
        // Given
        fixture.r3.files.put("restore_command", COMMAND);

        // When
        revoke();

        // Then
        assertThat(fixture.r3.files)
                .containsEntry("restore_command", "")
                .containsEntry("pgbaton.restore_command", COMMAND);
        assertThat(fixture.r3.altered)
                .filteredOn(sql -> sql.contains("restore_command"))
                .first()
                .asString()
                .contains("pgbaton.restore_command");
    }

    /**
     * The first decider died after the revocation, before it wrote the {@code restore_command} to
     * the journal.
     */
    @Test
    void shouldRestoreACommandThatAPreviousDeciderCleared() throws Exception {
        // Given
        fixture.r3.files.put("restore_command", COMMAND);
        revoke();

        // When
        new Recovery(fixture.context, fixture.journalStore).begin("r1", "dead: a test");

        // Then
        assertThat(fixture.r3.standby).isTrue();
        assertThat(fixture.r3.files)
                .containsEntry("restore_command", COMMAND)
                .doesNotContainKey("pgbaton.restore_command");
    }

    /** The command is needed again when the node becomes a standby. */
    @Test
    void shouldKeepTheCandidatesCommandForLater() {
        // Given
        fixture.r2.files.put("restore_command", COMMAND);

        // When
        new Recovery(fixture.context, fixture.journalStore).begin("r1", "dead: a test");

        // Then
        assertThat(fixture.r2.standby).isFalse();
        assertThat(fixture.r2.files).containsEntry("pgbaton.restore_command", COMMAND);
    }

    @Test
    void shouldRevokeEvenIfSavingTheCommandIsNotPermitted() throws Exception {
        // Given
        fixture.r3.files.put("restore_command", COMMAND);
        fixture.r3.denied.add("pgbaton.restore_command");

        // When
        revoke();

        // Then
        assertThat(fixture.r3.files).containsEntry("restore_command", "");
    }

    @Test
    void shouldSaveNothingIfNoCommandIsSet() throws Exception {
        // When
        revoke();

        // Then
        assertThat(fixture.r3.files).doesNotContainKey("pgbaton.restore_command");
        assertThat(fixture.r3.altered).noneMatch(sql -> sql.contains("restore_command"));
    }

    /** Revokes r3 as a decider that dies immediately afterwards. */
    private void revoke() throws Exception {
        StepGuard none = step -> {};
        NodeAccess access =
                new NodeAccess(
                        fixture.nodes,
                        fixture.context.spec(),
                        new Promise(new Epoch(2), 1),
                        none,
                        fixture.context.timing());
        new Revocation(access).revokeAndDrain("r3", access.openControl("r3")).close();
    }
}
