package io.pgbaton.connect.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests reading and changing settings in an open control session. */
class ControlSessionChangeTest {

    private final ControlSessionFixture fixture = new ControlSessionFixture();

    @Test
    void shouldReadSeveralFileSettingsAtOnce() throws Exception {
        // Given
        ControlSession control = fixture.open();
        fixture.log.clear();

        // When
        Map<String, String> settings = control.fileSettings("restore_command", "primary_conninfo");

        // Then
        assertThat(settings).isEmpty();
        assertThat(fixture.steps())
                .containsExactly(
                        "select distinct on (name) name, setting from pg_file_settings where name"
                                + " in ('restore_command', 'primary_conninfo')"
                                + " order by name, seqno desc");
    }

    @Test
    void shouldCheckTheLeaseBeforeEachChange() throws Exception {
        // Given
        ControlSession control = fixture.open();
        fixture.log.clear();

        // When
        control.raisePromise();
        control.set("primary_conninfo", "host='it''s'");
        control.reset("restore_command");
        control.reload();

        // Then
        assertThat(fixture.log)
                .containsExactly(
                        "check 800",
                        "alter system set pgbaton.promised = '5_42'",
                        "check 800",
                        "alter system set primary_conninfo = 'host=''it''''s'''",
                        "check 800",
                        "alter system reset restore_command",
                        "check 800",
                        "select pg_reload_conf()");
    }

    /**
     * If the failed reload went unnoticed, a later step would mistake the loaded values for the
     * written ones.
     */
    @Test
    void shouldFailWhenThePostmasterCannotBeAskedToReload() throws Exception {
        // Given
        ControlSession control = fixture.open();
        fixture.reloaded = "f";

        // Then
        assertThatExceptionOfType(NodeException.class)
                .isThrownBy(control::reload)
                .withMessage(
                        "pg2 (10.0.0.2:5432): cannot signal the postmaster to reload its configuration");
    }

    @Test
    void shouldReadAFileSettingFromItsLastEntry() throws Exception {
        // Given
        ControlSession control = fixture.open();
        fixture.log.clear();

        // When
        String setting = control.fileSetting("restore_command");

        // Then
        assertThat(setting).isNull();
        assertThat(fixture.log.getLast())
                .isEqualTo(
                        "select setting from pg_file_settings where name = 'restore_command'"
                                + " order by seqno desc limit 1");
    }
}
