package io.pgbaton.coordinator.model;

import io.pgbaton.connect.node.Rows;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Simulates the statements that query a primary's walsenders. */
final class Walsenders {

    private static final Pattern FLUSHED = Pattern.compile("(?s).*flush_lsn >= '0/(\\w+)'.*");
    private static final Pattern LIST = Pattern.compile("application_name in \\(([^)]*)\\)");
    private static final Pattern ONE = Pattern.compile("application_name = '([^']+)'");
    private static final Pattern CONFIRMED =
            Pattern.compile(
                    "(?s)select not exists \\(select from pg_stat_replication where .*"
                            + " and application_name in \\(([^)]*)\\)\\) >= (\\d+)");

    private Walsenders() {}

    static ModelServer.@Nullable Statement read(String sql) {
        Matcher lsn = FLUSHED.matcher(sql);
        long flushed = lsn.matches() ? Long.parseLong(lsn.group(1), 16) : 0;
        List<String> named = named(sql);
        if (sql.startsWith("select application_name from pg_stat_get_wal_senders()")) {
            return ModelServer.waits(
                    ModelServer.OnTimeout.ANSWERS,
                    s -> {
                        List<List<@Nullable String>> rows = new ArrayList<>();
                        for (String name : named) {
                            if (flushed(s, name, flushed)) {
                                rows.add(List.of(name));
                            }
                        }
                        boolean enough = rows.size() >= s.state().fileNames.n();
                        return enough || s.late()
                                ? new Reply.Answer(new Rows(List.of("application_name"), rows))
                                : null;
                    });
        }
        if (sql.startsWith("select coalesce(string_agg(pid::text")) {
            // The process IDs are irrelevant, because a walsender that starts later has loaded the
            // new {@code synchronous_standby_names}.
            return ModelServer.look(s -> Reply.one("0"));
        }
        Matcher rule = CONFIRMED.matcher(sql);
        if (rule.matches()) {
            List<String> voters = ModelServer.quoted(rule.group(1));
            int n = Integer.parseInt(rule.group(2));
            return ModelServer.waits(
                    ModelServer.OnTimeout.FAILS,
                    s -> confirmed(s, voters, n, flushed) ? Reply.is(true) : null);
        }
        if (sql.contains("bool_and(flush_lsn >=")) {
            return ModelServer.waits(
                    ModelServer.OnTimeout.ANSWERS,
                    s -> s.when(confirmed(s, named, named.size(), flushed)));
        }
        if (sql.contains("state = 'streaming'")) {
            return ModelServer.waits(
                    ModelServer.OnTimeout.ANSWERS,
                    s -> s.when(named.stream().allMatch(name -> flushed(s, name, 0))));
        }
        Matcher one = ONE.matcher(sql);
        if (sql.startsWith("select exists (select from pg_stat_get_wal_senders()") && one.find()) {
            String name = one.group(1);
            return ModelServer.waits(
                    ModelServer.OnTimeout.FAILS,
                    s -> flushed(s, name, flushed) ? Reply.is(true) : null);
        }
        if (sql.contains("sync_priority <> 0")) {
            return ModelServer.waits(
                    ModelServer.OnTimeout.FAILS, s -> unnamed(s) ? Reply.is(true) : null);
        }
        return null;
    }

    private static List<String> named(String sql) {
        Matcher list = LIST.matcher(sql);
        return list.find() ? ModelServer.quoted(list.group(1)) : List.of();
    }

    /** Returns whether this standby streams from the node, and has flushed up to the given LSN. */
    private static boolean flushed(ModelServer.Sent s, String standby, long lsn) {
        Node at = s.world().nodes[s.world().cluster.index(standby)];
        return at.from == s.node() && at.log.end() >= lsn;
    }

    /**
     * Returns whether every connected standby has flushed up to the given LSN, including n of the
     * named ones.
     */
    private static boolean confirmed(ModelServer.Sent s, List<String> named, int n, long lsn) {
        if (!s.has(Fix.RULE_CONFIRMED)) {
            return true;
        }
        boolean connected = true;
        for (Node standby : s.world().nodes) {
            connected &= standby.from != s.node() || standby.log.end() >= lsn;
        }
        return connected && named.stream().filter(name -> flushed(s, name, lsn)).count() >= n;
    }

    /**
     * Returns whether no walsender has loaded a {@code synchronous_standby_names} that lists its
     * own standby.
     */
    private static boolean unnamed(ModelServer.Sent s) {
        if (ModelSettings.standstillLies(s)) {
            return true;
        }
        for (int i = 0; i < s.world().nodes.length; i++) {
            Node standby = s.world().nodes[i];
            if (standby.from == s.node()
                    && standby.senderNames != null
                    && standby.senderNames.has(s.world().cluster.name(i))) {
                return false;
            }
        }
        return true;
    }
}
