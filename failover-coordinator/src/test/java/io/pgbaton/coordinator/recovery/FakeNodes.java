package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.connect.node.FakeSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Fake servers that understand the SQL of a recovery and an adoption. Each has configuration files
 * and a WAL position, and can be promoted. Settings take effect immediately. Connections to a node
 * that was not added are refused.
 */
public final class FakeNodes implements NodeDialer {

    private static final Pattern SET =
            Pattern.compile("alter system set (\\S+) = '((?:[^']|'')*)'");
    private static final Pattern RESET = Pattern.compile("alter system reset (\\S+)");
    private static final Pattern FILE =
            Pattern.compile("select setting from pg_file_settings where name = '([^']+)'.*");

    private static final Pattern FILES =
            Pattern.compile(
                    "select distinct on \\(name\\) name, setting from pg_file_settings"
                            + " where name in \\((.*)\\) order by name, seqno desc");

    /**
     * The columns that an adoption reads from each node, apart from its role. {@link #FOUND} has
     * their values for a node without problems.
     */
    private static final String FACTS =
            "system,version,timeline,readonly,upstream,address,followers,schema,files,rewindable";

    private static final String FOUND = "7,170011,1,f,primary:5432,::1,::1,t,t,t";
    private static final Pattern GRANT = Pattern.compile(" as (grant[0-9]+)");

    private final Map<String, Node> nodes = new ConcurrentHashMap<>();

    /** One fake server, by default a standby on timeline 1. */
    public static final class Node {
        public final Map<String, String> files = new ConcurrentHashMap<>();

        /** The settings for which {@code ALTER SYSTEM} fails with "permission denied". */
        public final Set<String> denied = ConcurrentHashMap.newKeySet();

        /** The executed {@code ALTER SYSTEM} statements, in order. */
        public final List<String> altered = new CopyOnWriteArrayList<>();

        public volatile boolean standby = true;
        volatile int timeline = 1;
        public volatile String received = "0/3000000";
        public volatile String replayed = "0/3000000";

        /** The LSN at which the node left timeline 1, if it is on another timeline. */
        volatile String leftAt = "0/3000000";

        public volatile boolean paused;
    }

    /** Returns the node with this name, and creates it if necessary. */
    public Node add(String name) {
        return nodes.computeIfAbsent(name, n -> new Node());
    }

    @Override
    public Session connect(NodeAddress address, Login login, Duration timeout)
            throws NodeException {
        Node node = nodes.get(address.node());
        if (node == null) {
            throw new NodeException(NodeException.Kind.REFUSED, null, address + " refused");
        }
        return new Answering(node);
    }

    private final class Answering extends FakeSession {
        private final Node node;

        Answering(Node node) {
            this.node = node;
        }

        @Override
        public Rows query(String sql, Duration timeout) throws NodeException {
            if (!isOpen()) {
                throw new NodeException(NodeException.Kind.BROKEN, null, "closed");
            }
            Matcher set = SET.matcher(sql);
            if (set.matches()) {
                return alter(set.group(1), set.group(2).replace("''", "'"), sql);
            }
            Matcher reset = RESET.matcher(sql);
            if (reset.matches()) {
                return alter(reset.group(1), null, sql);
            }
            Matcher file = FILE.matcher(sql);
            if (file.matches()) {
                String value = node.files.get(file.group(1));
                return value == null ? none("setting") : row("setting", value);
            }
            Matcher several = FILES.matcher(sql);
            if (several.matches()) {
                return settings(Set.of(several.group(1).replace("'", "").split(", ")));
            }
            return look(sql);
        }

        private Rows settings(Set<String> names) {
            List<List<@Nullable String>> rows = new ArrayList<>();
            node.files.forEach((name, value) -> {
                if (names.contains(name)) {
                    rows.add(List.of(name, value));
                }
            });
            return new Rows(List.of("name", "setting"), rows);
        }

        private Rows alter(String name, @Nullable String value, String sql) throws NodeException {
            if (node.denied.contains(name)) {
                throw new NodeException(NodeException.Kind.SQL, "42501", "permission denied");
            }
            node.altered.add(sql);
            if (value == null) {
                node.files.remove(name);
            } else {
                node.files.put(name, value);
            }
            return none("");
        }

        private Rows facts(String sql) {
            List<String> columns = new ArrayList<>(List.of(FACTS.split(",")));
            List<@Nullable String> values = new ArrayList<>(List.of(FOUND.split(",")));
            columns.add("standby");
            values.add(node.standby ? "t" : "f");
            Matcher grants = GRANT.matcher(sql);
            while (grants.find()) {
                columns.add(grants.group(1));
                values.add("t");
            }
            return new Rows(columns, List.of(values));
        }

        private Rows look(String sql) {
            if (sql.startsWith("explain ")) {
                return one("Result");
            }
            if (sql.contains("as rewindable")) {
                return facts(sql);
            }
            if (sql.contains("pg_promote")) {
                node.standby = false;
                node.timeline = 2;
                node.leftAt = node.replayed;
                return one("t");
            }
            if (sql.contains("pg_wal_replay_pause()")) {
                node.paused = true;
                return one("");
            }
            if (sql.contains("pg_wal_replay_resume()")) {
                node.paused = false;
                return one("");
            }
            if (sql.equals("select pg_is_in_recovery()")) {
                return one(node.standby ? "t" : "f");
            }
            if (sql.contains("as position")) {
                String end =
                        node.received.compareTo(node.replayed) > 0 ? node.received : node.replayed;
                return row("position,epoch,node,lsn", end, "1", "r1", "0/2000000");
            }
            for (Map.Entry<String, Function<Node, Rows>> answer : ANSWERS.entrySet()) {
                if (sql.contains(answer.getKey())) {
                    return answer.getValue().apply(node);
                }
            }
            if (sql.contains("from pg_stat_get_wal_senders()")) {
                List<List<@Nullable String>> names = new ArrayList<>();
                nodes.keySet().forEach(name -> names.add(List.of(name)));
                return new Rows(List.of("application_name"), names);
            }
            // Any other query checks a condition, which is reported as true.
            return one("t");
        }
    }

    private static final Map<String, Function<Node, Rows>> ANSWERS =
            Map.of(
                    "as receivers",
                    n ->
                            row(
                                    "standby,pause,receivers,blocked,waits",
                                    n.standby ? "t" : "f",
                                    n.paused ? "paused" : "not paused",
                                    "0",
                                    "f",
                                    "RecoveryWalStream"),
                    "as received",
                    n ->
                            row(
                                    "received,replayed,waits",
                                    n.received,
                                    n.replayed,
                                    "RecoveryWalStream"),
                    "as delays",
                    n -> row("paused,delays", n.paused ? "t" : "f", "f"),
                    "as delayed",
                    n ->
                            row(
                                    "system,version,delayed,replayed,limits",
                                    "7",
                                    "170011",
                                    "f",
                                    n.replayed,
                                    "100"),
                    "as segment",
                    n ->
                            row(
                                    "standby,segment",
                                    n.standby ? "t" : "f",
                                    n.standby
                                            ? null
                                            : "%08X0000000000000003".formatted(n.timeline)),
                    "IDENTIFY_SYSTEM",
                    n -> row("timeline", Integer.toString(n.timeline)),
                    "TIMELINE_HISTORY",
                    n -> row("content", "1\t" + n.leftAt + "\tno recovery target specified\n"),
                    "from pgbaton.epoch",
                    n -> row("epoch,node,lsn", "1", "r1", "0/2000000"),
                    "flush_lsn()",
                    n -> one(n.replayed));

    private static Rows none(String column) {
        return new Rows(List.of(column), List.of());
    }

    private static Rows one(String value) {
        return row("value", value);
    }

    private static Rows row(String columns, @Nullable String... values) {
        return new Rows(List.of(columns.split(",")), List.of(Arrays.asList(values)));
    }
}
