package io.pgbaton.operations.readiness;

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
 * A server's settings, as they are in force and as its next start takes them from its files.
 *
 * @param byName those that matter when the role moves, and those that wait for a restart
 * @param flaws what the server refuses in its files; it does not start with any of it
 * @param reloads whether a reload takes anything at all from the files
 */
public record ServerSettings(
        SortedMap<String, Setting> byName, List<String> flaws, boolean reloads) {

    /** What a failover writes: no other source may go before the files. */
    static final List<String> WRITTEN =
            List.of(
                    "synchronous_standby_names",
                    "primary_conninfo",
                    "primary_slot_name",
                    "restore_command",
                    "default_transaction_read_only");

    /** Where a recovery is to end: whoever follows a primary has none. */
    static final List<String> TARGETS =
            List.of(
                    "recovery_target",
                    "recovery_target_lsn",
                    "recovery_target_name",
                    "recovery_target_time",
                    "recovery_target_xid");

    /** A standby must not have less than its primary (PostgreSQL manual, "Hot Standby"). */
    static final List<String> LIMITS =
            List.of(
                    "max_connections",
                    "max_worker_processes",
                    "max_wal_senders",
                    "max_prepared_transactions",
                    "max_locks_per_transaction");

    /** Exists from PostgreSQL 18 on; in seconds. */
    static final String IDLE_SLOTS = "idle_replication_slot_timeout";

    /** All names that are looked at. */
    public static final List<String> NAMES =
            Stream.of(
                            WRITTEN,
                            TARGETS,
                            LIMITS,
                            List.of(
                                    "server_version_num",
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
     * One setting.
     *
     * @param now in force, in the unit that {@code pg_settings} has for it
     * @param next what the next start takes; as somebody wrote it
     * @param source where the value in force is from, in PostgreSQL's words
     * @param waits whether it is changed in the files, and only a restart takes that
     */
    public record Setting(String now, String next, String source, boolean waits) {

        /** Whether no file can change it. */
        boolean isFixed() {
            return source.equals("command line");
        }

        /** Whether it is set for sessions of a role or of a database, whatever the files say. */
        boolean isOfSessions() {
            return source.equals("user")
                    || source.equals("database")
                    || source.equals("database user")
                    || source.equals("global");
        }
    }

    /** The setting of this name, which has to be among those that were read. */
    Setting get(String name) {
        return Objects.requireNonNull(byName.get(name), name);
    }

    /** A setting without a unit, as the next start takes it. */
    long next(String name) {
        Setting setting = get(name);
        return setting.next().matches("\\d{1,18}") ? Long.parseLong(setting.next()) : now(name);
    }

    /** A setting without a unit, as it is in force. */
    long now(String name) {
        return Long.parseLong(get(name).now());
    }

    /** A switch, as the next start takes it: PostgreSQL has several words for it. */
    boolean isOff(String name) {
        String next = get(name).next().toLowerCase(Locale.ROOT);
        return next.equals("0")
                || next.equals("of")
                || next.equals("off")
                || !next.isEmpty() && ("false".startsWith(next) || "no".startsWith(next));
    }

    /** Whether the current value of a Boolean setting is off. */
    boolean isOffNow(String name) {
        return get(name).now().equals("off");
    }

    /** In force, of one in milliseconds. */
    public Duration time(String name) {
        return Duration.ofMillis(Long.parseLong(get(name).now()));
    }

    /** In force, in bytes, of one in megabytes; below zero: none. */
    long bytes(String name) {
        return Long.parseLong(get(name).now()) << 20;
    }

    public ServerVersion version() {
        return new ServerVersion((int) now("server_version_num"));
    }

    /** How long a replication slot may be unused before it is invalidated; zero: without limit. */
    Duration idleSlotTimeout() {
        return Duration.ofSeconds(byName.containsKey(IDLE_SLOTS) ? now(IDLE_SLOTS) : 0);
    }

    /** These settings, with flaws in other files of the server, too. */
    public ServerSettings with(List<String> more) {
        List<String> all = new ArrayList<>(flaws);
        all.addAll(more);
        return new ServerSettings(byName, all, reloads);
    }
}
