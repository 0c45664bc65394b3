package io.pgbaton.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Raises limits such as {@code max_connections} on a rewound or re-cloned node, because a standby
 * does not start with lower values than its primary's.
 */
final class StandbyLimits {

    private final PostgresTools tools;
    private final Consumer<String> report;
    private @Nullable ControlFile own;

    /**
     * @param report receives progress messages
     */
    StandbyLimits(PostgresTools tools, Consumer<String> report) {
        this.tools = tools;
        this.report = report;
    }

    /** Reads the node's own limits before its data is modified, unless they are already known. */
    void readOwnLimits(Path data) {
        if (own == null && Files.exists(data.resolve("global/pg_control"))) {
            own =
                    tools.tryReadControlFile(data)
                            .map(file ->
                                    file.withConfiguredLimits(name ->
                                            SeparateConfiguration.setting(name, data, tools)))
                            .orElse(null);
        }
    }

    /** Reports and returns the settings that must be raised for the data in this directory. */
    List<AutoConf.Setting> reportSettingsToRaise(Path work) {
        ControlFile before = own;
        if (before == null) {
            return List.of();
        }
        List<AutoConf.Setting> raised = before.settingsToRaise(tools.readControlFile(work));
        raised.forEach(limit ->
                report.accept(
                        "now has %s = %s, to match its primary"
                                .formatted(limit.name(), limit.value())));
        return raised;
    }
}
