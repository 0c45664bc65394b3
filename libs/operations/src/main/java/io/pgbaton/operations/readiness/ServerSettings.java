package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.spec.CommitGuard;
import io.pgbaton.cluster.spec.Parameters;
import io.pgbaton.operations.adoption.ServerVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A server's settings: their current values, and the values that its next start would read from its
 * files.
 *
 * @param byName the settings that matter for a failover, and those that are pending a restart
 * @param flaws the errors in the configuration files, any of which would prevent a start
 * @param reloads whether a reload applies anything at all from the files
 */
public record ServerSettings(
        SortedMap<String, Setting> byName, List<String> flaws, boolean reloads) {

    /**
     * The settings that a failover writes. No other source may take precedence over the
     * configuration files for these.
     */
    static final List<String> WRITTEN =
            List.of(
                    "synchronous_standby_names",
                    "primary_conninfo",
                    "primary_slot_name",
                    "restore_command",
                    "default_transaction_read_only");

    /**
     * The recovery target settings, none of which may be set on a standby that follows a primary.
     */
    static final List<String> TARGETS =
            List.of(
                    "recovery_target",
                    "recovery_target_lsn",
                    "recovery_target_name",
                    "recovery_target_time",
                    "recovery_target_xid");

    /**
     * The name of the timeout for idle replication slots, which exists from PostgreSQL 18 and is in
     * seconds.
     */
    static final String IDLE_SLOTS = "idle_replication_slot_timeout";

    /** The names of all settings that the readiness rules check. */
    public static final List<String> NAMES =
            Stream.of(
                            WRITTEN,
                            TARGETS,
                            Parameters.LIMITS,
                            List.of(
                                    "server_version_num",
                                    CommitGuard.PARAMETER,
                                    "recovery_target_timeline",
                                    "hot_standby",
                                    "wal_level",
                                    "full_page_writes",
                                    "wal_log_hints",
                                    "data_checksums",
                                    "max_replication_slots",
                                    "max_wal_size",
                                    "wal_keep_size",
                                    "max_slot_wal_keep_size",
                                    IDLE_SLOTS,
                                    "tcp_user_timeout",
                                    "tcp_keepalives_idle",
                                    "tcp_keepalives_interval",
                                    "tcp_keepalives_count",
                                    "wal_sender_timeout",
                                    "wal_receiver_timeout",
                                    "recovery_min_apply_delay"))
                    .flatMap(List::stream)
                    .toList();

    public ServerSettings {
        byName = new TreeMap<>(byName);
        flaws = List.copyOf(flaws);
    }

    /**
     * The current and the next value of one setting.
     *
     * @param now the current value, in the unit that {@code pg_settings} uses
     * @param next the value that the next start would use, as written in the file
     * @param source the source of the current value, as in {@code pg_settings.source}
     * @param waits whether the setting was changed in the files and is pending a restart
     */
    public record Setting(String now, String next, String source, boolean waits) {

        /**
         * Returns whether the setting comes from the server's command line, so that no file can
         * change it.
         */
        boolean isSetOnCommandLine() {
            return source.equals("command line");
        }

        /** Returns whether the setting is set for a role or database, which overrides the files. */
        boolean isSetForRoleOrDatabase() {
            return source.equals("user")
                    || source.equals("database")
                    || source.equals("database user")
                    || source.equals("global");
        }
    }

    /** Returns the named setting, which must be among those that were read. */
    Setting get(String name) {
        return Objects.requireNonNull(byName.get(name), name);
    }

    /** Returns the value that the next start would use for a numeric setting without a unit. */
    long next(String name) {
        Setting setting = get(name);
        return setting.next().matches("\\d{1,18}") ? Long.parseLong(setting.next()) : now(name);
    }

    /** Returns the current value of a numeric setting without a unit. */
    long now(String name) {
        return Long.parseLong(get(name).now());
    }

    /**
     * Returns whether a Boolean setting will be off at the next start, in any spelling that
     * PostgreSQL accepts.
     */
    boolean isOffAtNextStart(String name) {
        String next = get(name).next().toLowerCase(Locale.ROOT);
        return next.equals("0")
                || next.equals("of")
                || next.equals("off")
                || !next.isEmpty() && ("false".startsWith(next) || "no".startsWith(next));
    }

    /** Returns whether the current value of a Boolean setting is off. */
    boolean isOffNow(String name) {
        return get(name).now().equals("off");
    }

    /** Returns the current value of a setting whose unit is milliseconds. */
    public Duration time(String name) {
        return Duration.ofMillis(Long.parseLong(get(name).now()));
    }

    /**
     * Returns the current value, in bytes, of a setting whose unit is megabytes. A negative value
     * means no limit.
     */
    long bytes(String name) {
        return Long.parseLong(get(name).now()) << 20;
    }

    /** Returns whether the running server has loaded the commit guard. */
    public boolean hasCommitGuard() {
        return CommitGuard.isListedIn(get(CommitGuard.PARAMETER).now());
    }

    public ServerVersion version() {
        return new ServerVersion((int) now("server_version_num"));
    }

    /**
     * Returns how long a replication slot may be unused before it is invalidated, or zero for no
     * limit.
     */
    Duration idleSlotTimeout() {
        return Duration.ofSeconds(byName.containsKey(IDLE_SLOTS) ? now(IDLE_SLOTS) : 0);
    }

    /** Returns a copy with additional errors from the server's other configuration files. */
    public ServerSettings withErrors(List<String> more) {
        List<String> all = new ArrayList<>(flaws);
        all.addAll(more);
        return new ServerSettings(byName, all, reloads);
    }
}
