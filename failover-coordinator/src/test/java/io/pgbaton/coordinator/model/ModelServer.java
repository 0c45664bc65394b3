package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.ServerFactsQuery;
import io.pgbaton.coordinator.domain.site.Baton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the SQL that the production code sends: the effect of each statement on a {@link
 * Node}, and its result. An unknown statement throws an exception, and must be added here.
 */
final class ModelServer {

    private static final Map<String, Statement> PARSED = new ConcurrentHashMap<>();
    private static final Map<String, String> SHORTENED = new ConcurrentHashMap<>();

    /** The relevance of a statement to the order of events. */
    enum Sort {
        /** The statement only reads. */
        LOOK,
        /** The statement makes a change that has no effect on others until a later statement. */
        QUIET,
        /** The statement makes a visible change, so other events are tried before and after it. */
        LOUD
    }

    /** The behavior of a statement that waits for a condition, when its wait times out. */
    enum OnTimeout {
        /** The statement does not wait. */
        NONE,
        /** The statement returns its current result, and the step continues. */
        ANSWERS,
        /** The step fails, and so does the session. */
        FAILS
    }

    /**
     * A parsed statement.
     *
     * @param effect executes the statement and returns its result, or null if its condition is not
     *     yet true
     */
    record Statement(Sort sort, OnTimeout onTimeout, Effect effect) {}

    /** The effect of a statement on a node. */
    @FunctionalInterface
    interface Effect {
        @Nullable Reply on(Sent sent);
    }

    /**
     * A statement that has arrived at a node.
     *
     * @param world the state, which is changed in place
     * @param node the node that received the statement
     * @param proc the task that sent it
     * @param call the call that carries it
     * @param late whether its wait has timed out
     */
    record Sent(World world, int node, RunningTask proc, Call.Query call, boolean late) {

        Node state() {
            return world.nodes[node];
        }

        Node change() {
            return world.change(node);
        }

        String name() {
            return world.cluster.name(node);
        }

        boolean has(Fix fix) {
            return world.cluster.setup.has(fix);
        }

        /**
         * Returns the condition as the result, or null if the condition is false and the wait has
         * not timed out.
         */
        @Nullable Reply when(boolean so) {
            return so || late ? Reply.is(so) : null;
        }
    }

    private ModelServer() {}

    static Statement parse(String sql) {
        Statement known = PARSED.get(sql);
        if (known == null) {
            known = read(sql);
            Statement other = PARSED.putIfAbsent(sql, known);
            known = other == null ? known : other;
        }
        return known;
    }

    /** Returns the abbreviated form of a statement for a trace. */
    static String shortened(String sql) {
        return SHORTENED.computeIfAbsent(sql, ModelServer::shorten);
    }

    private static String shorten(String sql) {
        String line = sql.strip().replaceAll("\\s+", " ");
        line = line.replaceAll("'host=''(\\w+)\\.invalid''.*", "-> $1");
        return line.length() <= 90 ? line : line.substring(0, 90) + "...";
    }

    private static final String HANDSHAKE = "standby,pause,receivers,waits,blocked";
    private static final Pattern SET =
            Pattern.compile("alter system set (\\S+) = '((?:[^']|'')*)'");
    private static final Pattern RESET = Pattern.compile("alter system reset (\\S+)");
    private static final Pattern FILE =
            Pattern.compile("select setting from pg_file_settings where name = '([^']+)'.*");
    private static final Pattern FILES =
            Pattern.compile(
                    "select distinct on \\(name\\) name, setting from pg_file_settings"
                            + " where name in \\(([^)]*)\\).*");
    private static final Pattern PROMOTE = Pattern.compile("(?s).* = '(\\d+_\\d+)'.*pg_promote.*");
    private static final Pattern EPOCH = Pattern.compile("values \\((\\d+),");
    private static final Pattern BATON =
            Pattern.compile("from pgbaton.site where epoch = (\\d+) and site = '(\\w+)'");
    private static final Pattern QUOTED = Pattern.compile("'([^']+)'");
    private static final Pattern GRANT = Pattern.compile(" as grant\\d+");
    private static final Pattern SLOTS = Pattern.compile("array\\['pgbaton_(\\d+)_");

    private static Statement read(String sql) {
        if (sql.equals(ServerFactsQuery.SQL)) {
            return look(s -> Copy.facts(s, false));
        }
        if (sql.contains(" as rewindable")) {
            // Checked first, because this query tests privileges and so contains parts of other
            // statements.
            long grants = GRANT.matcher(sql).results().count();
            return look(s -> Survey.facts(s, grants));
        }
        Matcher set = SET.matcher(sql);
        if (set.matches()) {
            String value = set.group(2).replace("''", "'");
            return ModelSettings.set(set.group(1), value);
        }
        Matcher reset = RESET.matcher(sql);
        if (reset.matches()) {
            return ModelSettings.set(reset.group(1), "");
        }
        Matcher file = FILE.matcher(sql);
        if (file.matches()) {
            return look(s -> ModelSettings.file(s, file.group(1)));
        }
        Matcher files = FILES.matcher(sql);
        if (files.matches()) {
            List<String> names = quoted(files.group(1));
            return look(s -> ModelSettings.files(s, names));
        }
        Statement known = ModelSettings.read(sql);
        if (known == null) {
            known = sites(sql);
        }
        if (known == null) {
            known = sessions(sql);
        }
        if (known == null) {
            known = recovery(sql);
        }
        if (known == null) {
            known = primary(sql);
        }
        if (known == null) {
            throw new IllegalArgumentException("the model does not know this statement: " + sql);
        }
        return known;
    }

    static Statement look(Effect effect) {
        return new Statement(Sort.LOOK, OnTimeout.NONE, effect);
    }

    static Statement waits(OnTimeout onTimeout, Effect effect) {
        return new Statement(Sort.LOOK, onTimeout, effect);
    }

    static Statement quiet(Effect effect) {
        return new Statement(Sort.QUIET, OnTimeout.NONE, effect);
    }

    static Statement loud(Effect effect) {
        return new Statement(Sort.LOUD, OnTimeout.NONE, effect);
    }

    private static @Nullable Statement sites(String sql) {
        Matcher epoch = EPOCH.matcher(sql);
        if (sql.contains("insert into pgbaton.site ") && epoch.find()) {
            int given = Integer.parseInt(epoch.group(1));
            return loud(s -> write(s, Wal.Kind.BATON, given));
        }
        Matcher asked = BATON.matcher(sql);
        if (asked.find()) {
            Baton baton = new Baton(new Epoch(Long.parseLong(asked.group(1))), asked.group(2));
            return look(s ->
                    Reply.is(
                            s.state().standby
                                    && SiteObservations.batons(s.world.cluster, s.state().log)
                                            .contains(baton)));
        }
        return null;
    }

    private static @Nullable Statement sessions(String sql) {
        if (sql.startsWith("select pg_try_advisory_lock")) {
            return look(s -> Reply.is(isFree(s)));
        }
        if (sql.startsWith("with others as materialized")) {
            return quiet(s -> {
                int ended =
                        s.has(Fix.SESSIONS_END_OTHERS)
                                ? s.world.endOthers(s.node, s.proc.id(), s.call.session())
                                : 0;
                return Reply.is(ended == 0);
            });
        }
        if (sql.equals("set synchronous_commit = local")
                || sql.startsWith("select pgbaton.terminate_clients()")) {
            return look(s -> Reply.none("done"));
        }
        return null;
    }

    /** Returns whether no other task has a control session on the node, and so holds its lock. */
    private static boolean isFree(Sent s) {
        for (RunningTask other : s.world.tasks) {
            for (String session : other.execution().sessions) {
                if (other.id() != s.proc.id()
                        && other.has(session)
                        && Sessions.controls(session, s.name())) {
                    return false;
                }
            }
        }
        return true;
    }

    private static @Nullable Statement recovery(String sql) {
        if (sql.equals("select pg_is_in_recovery()")) {
            return look(s -> Reply.is(s.state().standby));
        }
        if (sql.contains("pg_wal_replay_pause()")) {
            return quiet(ModelServer::pause);
        }
        if (sql.contains("pg_wal_replay_resume()")) {
            return quiet(ModelServer::resume);
        }
        if (sql.contains("as delays")) {
            // The model has neither replay delays nor operators who pause replay.
            return look(s ->
                    Reply.row(
                            "paused,delays",
                            s.state().pauseAsked && !s.state().limitTooLow() ? "t" : "f",
                            "f"));
        }
        if (sql.contains("as receivers")) {
            return waits(OnTimeout.FAILS, ModelServer::handshake);
        }
        if (sql.contains("as received")) {
            return look(
                    s -> Reply.row("received,replayed,waits", end(s), end(s), "RecoveryWalStream"));
        }
        if (sql.contains("as delayed")) {
            return look(s ->
                    Reply.row(
                            "system,version,delayed,replayed,limits",
                            "7",
                            "170011",
                            "f",
                            end(s),
                            s.state().highLimit ? "200" : "100"));
        }
        if (sql.contains("greatest(pg_last_wal_receive_lsn()")) {
            return look(s -> WalResponses.position(s.state().log, reportsMarkersTruthfully(s)));
        }
        if (sql.equals("IDENTIFY_SYSTEM")) {
            return look(s -> Reply.row("timeline", Integer.toString(s.state().log.timeline)));
        }
        if (sql.startsWith("TIMELINE_HISTORY")) {
            int timeline = Integer.parseInt(sql.substring(sql.indexOf(' ') + 1));
            return look(s -> Reply.row("content", WalResponses.history(s.state().log, timeline)));
        }
        if (sql.contains("from pgbaton.epoch")) {
            return look(s -> WalResponses.markers(s.state().log, reportsMarkersTruthfully(s)));
        }
        if (sql.contains("as segment")) {
            return waits(OnTimeout.ANSWERS, ModelServer::seen);
        }
        Matcher promote = PROMOTE.matcher(sql);
        return promote.matches() ? loud(s -> promote(s, promote.group(1))) : null;
    }

    private static String end(Sent s) {
        return Wal.lsn(s.state().log.end());
    }

    /**
     * Returns whether markers are reported truthfully. If not, a repair can compare only timeline
     * numbers and LSNs.
     */
    private static boolean reportsMarkersTruthfully(Sent s) {
        return s.has(Fix.MARKERS_COMPARED) || s.proc.execution().task().what() != Task.What.REPAIR;
    }

    /** Requests a replay pause, which fails while a promotion is in progress (T7). */
    private static Reply pause(Sent s) {
        if (!s.state().standby || s.state().promoting) {
            return Reply.error("55000");
        }
        Node node = s.change();
        node.pauseAsked = true;
        return Reply.one("");
    }

    /**
     * Returns the state of the handshake once the last request has taken effect, and null until
     * then.
     */
    private static @Nullable Reply handshake(Sent s) {
        Node node = s.state();
        boolean receiver = node.from >= 0;
        if (!s.has(Fix.HANDSHAKE)) {
            return receiver ? null : Reply.row(HANDSHAKE, "t", "paused", "0", "none", "f");
        }
        if (node.limitTooLow()) {
            return Reply.row(
                    HANDSHAKE,
                    "t",
                    "paused",
                    receiver ? "1" : "0",
                    "none",
                    s.has(Fix.LIMIT_RECOGNIZED) ? "t" : "f");
        }
        boolean wait = node.pauseAsked ? !node.paused : receiver;
        if (wait && node.standby) {
            return null;
        }
        return Reply.row(
                HANDSHAKE,
                node.standby ? "t" : "f",
                node.paused ? "paused" : "not paused",
                receiver ? "1" : "0",
                "none",
                "f");
    }

    private static @Nullable Reply seen(Sent s) {
        Node node = s.state();
        if (node.standby && node.promoting && !s.late) {
            return null;
        }
        if (node.standby) {
            return Reply.row("standby,segment", "t", null);
        }
        int timeline = node.log.timeline;
        boolean promoted =
                node.log.records().stream()
                        .anyMatch(w -> w.kind == Wal.Kind.PROMOTION && w.writer.equals(s.name()));
        if (!s.has(Fix.SWITCH_SEEN) && !promoted) {
            timeline++;
        }
        return Reply.row("standby,segment", "f", "%08X0000000000000003".formatted(timeline));
    }

    /**
     * Resumes replay. The statement excludes a standby that has paused because of its limit, which
     * would shut down [T17].
     */
    private static Reply resume(Sent s) {
        if (!s.state().limitTooLow()) {
            Node node = s.change();
            node.pauseAsked = false;
            node.paused = false;
        } else if (!s.has(Fix.LIMIT_RECOGNIZED)) {
            s.world.violation = "resuming replay shuts down " + s.name();
        }
        return Reply.one("");
    }

    private static Reply promote(Sent s, String mine) {
        Node node = s.state();
        boolean same =
                s.has(Fix.TOKENS_COUNT)
                        ? node.promised.equals(mine)
                        : ModelSettings.epoch(node.promised) == ModelSettings.epoch(mine);
        if (!same || !node.fileUpstream.conninfo().isEmpty() || !node.standby) {
            return Reply.one(null);
        }
        Node promoted = s.change();
        promoted.promoting = true;
        promoted.promotedFor = ModelSettings.epoch(mine);
        return Reply.is(true);
    }

    private static @Nullable Statement primary(String sql) {
        if (sql.startsWith("select current_setting('server_version_num') where")) {
            return look(s -> Reply.one("170011"));
        }
        if (sql.contains("wal_status = 'lost'")) {
            // A simulated primary never removes WAL.
            return look(s -> Reply.is(false));
        }
        if (sql.startsWith("select pg_drop_replication_slot")) {
            return quiet(s -> Reply.none("dropped"));
        }
        Matcher slots = SLOTS.matcher(sql);
        if (sql.startsWith("select pg_create_physical_replication_slot") && slots.find()) {
            int epoch = Integer.parseInt(slots.group(1));
            return quiet(s -> {
                Node node = s.change();
                if (node.slots != epoch && s.world.cluster.setup.consumer()) {
                    node.slotsStart = node.log;
                }
                node.slots = epoch;
                return Reply.none("created");
            });
        }
        Matcher marker = EPOCH.matcher(sql);
        if (sql.startsWith("insert into pgbaton.epoch") && marker.find()) {
            int epoch = Integer.parseInt(marker.group(1));
            return loud(s -> write(s, Wal.Kind.MARKER, epoch));
        }
        if (sql.contains("update pgbaton.epoch set lsn = lsn")) {
            return loud(s -> write(s, Wal.Kind.OWN, s.state().log.epoch));
        }
        if (sql.equals("select pg_current_wal_flush_lsn()::text")) {
            return look(s -> {
                boolean standstill = s.proc.execution().task().what() == Task.What.SWITCH_OVER;
                return Reply.one(standstill && !s.has(Fix.HANDOVER_AT_END) ? "0/1" : end(s));
            });
        }
        return Walsenders.read(sql);
    }

    private static Reply write(Sent s, Wal.Kind kind, int epoch) {
        Node node = s.state();
        if (node.standby) {
            return Reply.error("25006");
        }
        if (kind != Wal.Kind.MARKER || !node.log.markedIn(epoch)) {
            Node changed = s.change();
            changed.log = changed.log.then(kind, epoch, s.name());
        }
        return Reply.none("written");
    }

    static List<String> quoted(String list) {
        return QUOTED.matcher(list).results().map(r -> r.group(1)).toList();
    }

    static Reply silent() {
        return Reply.failed(NodeException.Kind.SILENT);
    }
}
