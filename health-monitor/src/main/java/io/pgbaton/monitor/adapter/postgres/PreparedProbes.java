package io.pgbaton.monitor.adapter.postgres;

import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The probe statements that one session has prepared. A probe runs four times a second on each
 * node, so its statement is parsed and planned only once. It has no parameters, so its plan is
 * cached from the first execution (PostgreSQL manual, PREPARE).
 */
final class PreparedProbes {

    private final Map<String, String> names = new HashMap<>();

    /**
     * Prepares a statement unless this session already has, and returns the command that executes
     * it.
     *
     * @param onPrepared called if the statement had to be prepared
     */
    String prepare(Session session, String sql, Duration timeout, Runnable onPrepared)
            throws NodeException {
        String name = names.get(sql);
        if (name == null) {
            name = "pgbaton_probe_" + (names.size() + 1);
            session.query("prepare " + name + " as " + sql, timeout);
            names.put(sql, name);
            onPrepared.run();
        }
        return "execute " + name;
    }
}
