package io.pgbaton.node;

import io.pgbaton.cluster.domain.Lsn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The state of a data directory, parsed from the English output of {@code pg_controldata}.
 *
 * @param system the "Database system identifier", which all copies of a database cluster share
 * @param state the "Database cluster state"
 * @param limits the settings that a standby must have at least as high as its primary, by name
 * @param timeline the timeline on which a start would continue: the higher of those of the latest
 *     checkpoint and of the minimum recovery ending location
 * @param checkpointTimeline the timeline of the latest checkpoint or restartpoint
 * @param applied how far WAL may have reached the data files of a standby: the greater of the
 *     latest checkpoint's location and the minimum recovery ending location
 */
record ControlFile(
        String system,
        String state,
        Map<String, Integer> limits,
        int timeline,
        int checkpointTimeline,
        Lsn applied) {

    /** Maps the labels in the output of {@code pg_controldata} to the names of the settings. */
    private static final Map<String, String> LIMITS =
            Map.of(
                    "max_connections setting", "max_connections",
                    "max_worker_processes setting", "max_worker_processes",
                    "max_wal_senders setting", "max_wal_senders",
                    "max_prepared_xacts setting", "max_prepared_transactions",
                    "max_locks_per_xact setting", "max_locks_per_transaction");

    ControlFile {
        limits = Map.copyOf(limits);
    }

    static ControlFile parse(String text) {
        Map<String, String> lines = new HashMap<>();
        text.lines()
                .map(line -> line.split(":", 2))
                .filter(command -> command.length == 2)
                .forEach(command -> lines.put(command[0].strip(), command[1].strip()));
        Map<String, Integer> limits = new HashMap<>();
        LIMITS.forEach((name, setting) -> limits.put(setting, number(lines, name)));
        return new ControlFile(
                lines.getOrDefault("Database system identifier", ""),
                lines.getOrDefault("Database cluster state", ""),
                limits,
                Math.max(
                        number(lines, "Latest checkpoint's TimeLineID"),
                        number(lines, "Min recovery ending loc's timeline")),
                number(lines, "Latest checkpoint's TimeLineID"),
                location(lines, "Latest checkpoint location")
                        .max(location(lines, "Minimum recovery ending location")));
    }

    /**
     * Returns a copy with the limits that the next start will use, instead of those of the last
     * run.
     *
     * @param configured a setting's value in the configuration files; empty if it is unknown
     */
    ControlFile withConfiguredLimits(UnaryOperator<String> configured) {
        Map<String, Integer> next = new HashMap<>(limits);
        next.replaceAll((name, last) -> {
            String value = configured.apply(name);
            return value.matches("\\d{1,9}") ? Integer.valueOf(value) : last;
        });
        return new ControlFile(system, state, next, timeline, checkpointTimeline, applied);
    }

    /** Returns whether the server was shut down cleanly, as a primary or as a standby. */
    boolean isShutDown() {
        return state.startsWith("shut down");
    }

    /**
     * Returns whether a standby was shut down cleanly before its first restartpoint on the timeline
     * that it had reached. After an unclean shutdown, crash recovery ends with a checkpoint on that
     * timeline.
     */
    boolean stoppedBeforeRestartpointOnTimeline() {
        return state.equals("shut down in recovery") && checkpointTimeline < timeline;
    }

    /**
     * Returns the settings that this node must raise to replicate from the source. A standby does
     * not start with lower limits than its primary (PostgreSQL, "Hot Standby").
     */
    List<AutoConf.Setting> settingsToRaise(ControlFile source) {
        return source.limits().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .filter(limit -> limits.getOrDefault(limit.getKey(), 0) < limit.getValue())
                .map(limit -> new AutoConf.Setting(limit.getKey(), limit.getValue().toString()))
                .toList();
    }

    private static Lsn location(Map<String, String> lines, String name) {
        return Lsn.parse(lines.getOrDefault(name, "0/0"));
    }

    private static int number(Map<String, String> lines, String name) {
        String value = lines.getOrDefault(name, "");
        return value.matches("\\d{1,9}") ? Integer.parseInt(value) : 0;
    }
}
