package io.pgbaton.coordinator.model;

import io.pgbaton.connect.node.Rows;
import io.pgbaton.operations.readiness.FailoverSlots;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Simulates the statements that write, reload and read the settings of a {@link Node}. */
final class ModelSettings {

    private static final Pattern NAMES =
            Pattern.compile("(?s).*current_setting\\('synchronous_standby_names'\\) = '([^']*)'.*");
    private static final Pattern FOLLOWS =
            Pattern.compile(
                    "select current_setting\\('primary_slot_name'\\) = '([^']*)'"
                            + " and (?:rtrim\\()?current_setting\\('primary_conninfo'\\)\\)? = '(.*)'");

    private ModelSettings() {}

    /**
     * Returns the statement {@code ALTER SYSTEM SET}, which changes only the configuration file.
     */
    static ModelServer.Statement set(String name, String value) {
        ModelServer.Effect effect =
                s -> {
                    write(s, name, value);
                    return Reply.none("");
                };
        return switch (name) {
            case "pgbaton.promised",
                    "primary_conninfo",
                    "synchronous_standby_names",
                    FailoverSlots.SETTING ->
                    ModelServer.loud(effect);
            default -> ModelServer.quiet(effect);
        };
    }

    private static void write(ModelServer.Sent s, String name, String value) {
        Node node = s.change();
        switch (name) {
            case "pgbaton.promised" -> node.promised = value;
            case "primary_conninfo" -> {
                node.fileUpstream = new Node.Upstream(value, node.fileUpstream.slot());
                if (!value.isEmpty() && !s.has(Fix.PROMISE_STAYS)) {
                    node.promised = "";
                }
            }
            case "primary_slot_name" ->
                    node.fileUpstream = new Node.Upstream(node.fileUpstream.conninfo(), value);
            case "synchronous_standby_names" -> {
                if (!standstill(s) || s.has(Fix.STANDSTILL_FENCES)) {
                    node.fileNames = SyncStandbyNames.parse(value);
                }
            }
            case FailoverSlots.SETTING -> {
                if (s.has(Fix.SLOTS_FOLLOW_RULE)
                        || s.proc().execution().task().what() != Task.What.CHANGE_RULE) {
                    node.fileStandbySlots = value;
                }
            }
            case "default_transaction_read_only" -> node.fileReadOnly = value.equals("on");
            default -> throw new IllegalArgumentException("the model has no setting " + name);
        }
    }

    private static boolean standstill(ModelServer.Sent s) {
        return s.proc().execution().task().what() == Task.What.SWITCH_OVER
                && !s.state().standby
                && s.call().thread().equals("main");
    }

    /** Returns a setting's value in the configuration file. */
    static Reply file(ModelServer.Sent s, String name) {
        String value = value(s, name);
        return value.isEmpty() && !name.equals("primary_conninfo")
                ? Reply.none("setting")
                : Reply.one(value);
    }

    /** Returns several settings' values in the configuration file. */
    static Reply files(ModelServer.Sent s, List<String> names) {
        List<List<@Nullable String>> rows = new ArrayList<>();
        for (String name : names) {
            String value = value(s, name);
            if (!value.isEmpty() || name.equals("primary_conninfo")) {
                rows.add(List.of(name, value));
            }
        }
        return new Reply.Answer(new Rows(List.of("name", "setting"), rows));
    }

    private static String value(ModelServer.Sent s, String name) {
        Node node = s.state();
        return switch (name) {
            case "pgbaton.promised" -> promised(s);
            case "primary_conninfo" -> node.fileUpstream.conninfo();
            case "primary_slot_name" -> node.fileUpstream.slot();
            case "synchronous_standby_names" -> node.fileNames.text();
            case "default_transaction_read_only" -> node.fileReadOnly ? "on" : "off";
            case "restore_command", "pgbaton.restore_command" -> "";
            default -> throw new IllegalArgumentException("the model has no " + name);
        };
    }

    private static String promised(ModelServer.Sent s) {
        String promised = s.state().promised;
        if (promised.isEmpty() || s.has(Fix.TOKENS_COUNT)) {
            return promised;
        }
        return epoch(promised) + "_" + s.proc().execution().task().token();
    }

    /** Returns the epoch of a promise, or 0 if there is no promise. */
    static int epoch(String promised) {
        return promised.isEmpty()
                ? 0
                : Integer.parseInt(promised.substring(0, promised.indexOf('_')));
    }

    /**
     * Parses the statements that reload settings or read their loaded values. An existing session
     * may have read the files before the postmaster did [T12], while a new session has the
     * postmaster's values.
     */
    static ModelServer.@Nullable Statement read(String sql) {
        if (sql.equals("select pg_reload_conf()")) {
            return ModelServer.quiet(s -> {
                s.change().reloadAsked = true;
                return Reply.is(true);
            });
        }
        if (sql.startsWith("select current_setting('primary_conninfo') = ''")) {
            return ModelServer.waits(
                    ModelServer.OnTimeout.FAILS,
                    s ->
                            s.state().upstream.conninfo().isEmpty()
                                            || s.state().fileUpstream.conninfo().isEmpty()
                                    ? Reply.is(true)
                                    : null);
        }
        if (sql.startsWith("select current_setting('default_transaction_read_only') = 'off' and")) {
            return ModelServer.look(s -> Reply.is(!s.state().readOnly && !s.state().fileReadOnly));
        }
        if (sql.equals("select current_setting('synchronous_standby_names') = ''")) {
            return ModelServer.look(s -> Reply.is(s.state().names.text().isEmpty()));
        }
        Matcher follows = FOLLOWS.matcher(sql);
        if (follows.matches()) {
            Node.Upstream wanted =
                    new Node.Upstream(follows.group(2).replace("''", "'"), follows.group(1));
            return ModelServer.look(s -> Reply.is(s.state().upstream.equals(wanted)));
        }
        Matcher names = NAMES.matcher(sql);
        if (names.matches()) {
            String wanted = names.group(1);
            boolean writable = sql.contains("default_transaction_read_only");
            return ModelServer.waits(
                    ModelServer.OnTimeout.FAILS,
                    s -> {
                        Node node = s.state();
                        boolean postmaster =
                                node.names.text().equals(wanted) && !(writable && node.readOnly);
                        boolean files =
                                node.fileNames.text().equals(wanted)
                                        && !(writable && node.fileReadOnly);
                        boolean ahead = Sessions.controls(s.call().session(), s.name());
                        boolean loaded = postmaster || (ahead && files);
                        return loaded || standstillLies(s) ? Reply.is(true) : null;
                    });
        }
        return clients(sql);
    }

    /**
     * Returns whether a disabled fix makes the model report to a switchover that its fence is
     * loaded everywhere, whether or not it is.
     */
    static boolean standstillLies(World world, RunningTask proc, int node) {
        WorldSetup setup = world.cluster.setup;
        return (!setup.has(Fix.STANDSTILL_FENCES) || !setup.has(Fix.STANDSTILL_PROVEN))
                && proc.execution().task().what() == Task.What.SWITCH_OVER
                && !world.nodes[node].standby
                && proc.execution().result == null
                && world.cluster.name(node).equals(world.etcd.topology().primary());
    }

    static boolean standstillLies(ModelServer.Sent s) {
        return standstillLies(s.world(), s.proc(), s.node());
    }

    /**
     * Parses the statements about client sessions. Clients are not modeled, so they always appear
     * to have ended.
     */
    private static ModelServer.@Nullable Statement clients(String sql) {
        if (sql.equals("select clock_timestamp()::text")) {
            return ModelServer.look(s -> Reply.one("2026-01-01 00:00:00+00"));
        }
        if (sql.contains("as standby, clock_timestamp()")) {
            return ModelServer.look(s ->
                    Reply.row(
                            "standby,now",
                            s.state().standby ? "t" : "f",
                            "2026-01-01 00:00:00+00"));
        }
        if (sql.startsWith("select clock_timestamp()::text, case when exists")) {
            return ModelServer.look(s -> Reply.row("now,ended", "2026-01-01 00:00:00+00", "0"));
        }
        if (sql.contains("xact_start <=") || sql.contains("backend_start <=")) {
            return ModelServer.look(s -> Reply.is(true));
        }
        return null;
    }
}
