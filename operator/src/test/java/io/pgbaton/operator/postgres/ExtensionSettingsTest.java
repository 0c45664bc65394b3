package io.pgbaton.operator.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.resource.Resources;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExtensionSettingsTest {

    @Test
    void shouldSeparateThePodsParametersFromThoseOfTheCoordinator() {
        // Given
        Map<String, Object> parameters =
                Map.of(
                        "Shared_Preload_Libraries",
                        " auto_explain, pgaudit",
                        "app.motto",
                        "it's \\",
                        "work_mem",
                        "8MB",
                        "pgbaton.promised",
                        1);

        // Then
        assertThat(ExtensionSettings.file(parameters).lines())
                .containsExactly(
                        "shared_preload_libraries = 'libpqwalreceiver,auto_explain,pgaudit'",
                        "app.motto = 'it''s \\\\'");
        assertThat(ExtensionSettings.others(parameters))
                .containsOnlyKeys("work_mem", "pgbaton.promised");
    }

    @Test
    void shouldAcceptTheLibrariesAsAList() {
        assertThat(ExtensionSettings.file(Map.of("shared_preload_libraries", List.of("a", "b"))))
                .contains("'libpqwalreceiver,a,b'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shared_preload_libraries: /tmp/mine.so",
                "basebackup_to_shell.command: id",
                "plperl.on_init: x",
                "cron.host: example",
                "a.b: \"1\\nfsync = off\"",
                "'fsync = off #.a': 1",
                "a.b: [1]"
            })
    void shouldRefuseCommandsPathsAndFurtherLines(String parameter) {
        assertThatThrownBy(() ->
                        ExtensionSettings.file(
                                Resources.orders("parameters: { " + parameter + " }")
                                        .getSpec()
                                        .parameters()))
                .isInstanceOf(NotAccepted.class)
                .hasMessageStartingWith("spec.parameters.");
    }
}
