package io.pgbaton.coordinator.parameters;

import io.pgbaton.cluster.domain.ManagedParameters;
import io.pgbaton.cluster.store.Json;
import io.pgbaton.connect.node.FileSettings;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a running node reports about the parameters that are or were declared for it.
 *
 * @param recorded the node's record of the parameters that pgbaton has set
 * @param byName the state of each of those parameters, and of each declared one
 * @param slots the number of replication slots
 * @param segmentBytes the size of a WAL segment
 */
public record NodeParameters(
        ManagedParameters recorded, Map<String, State> byName, int slots, long segmentBytes) {

    /**
     * The state of one parameter.
     *
     * @param context {@code pg_settings.context}; null if the server does not know the parameter
     * @param running the current value, in the parameter's base unit
     * @param written the value in postgresql.auto.conf; null if that file has none
     * @param granted whether the control role may set the parameter
     * @param commandLine whether the server's command line overrides the configuration files
     * @param pending whether the configuration files have a value that needs a restart
     */
    public record State(
            @Nullable String context,
            String running,
            @Nullable String written,
            boolean granted,
            boolean commandLine,
            boolean pending) {

        boolean needsRestart() {
            return "postmaster".equals(context);
        }
    }

    /**
     * {@code pending_restart} stays set after a change is reverted, so it counts only while {@code
     * pg_file_settings} has an error for the parameter too.
     */
    private static final String STATES =
            """
            with files as materialized (select * from pg_file_settings)
            select n.name, s.context, s.setting, s.source,
                   (select f.setting from files f
                     where lower(f.name) = n.name and f.sourcefile like '%%postgresql.auto.conf'
                     order by f.seqno desc limit 1) as written,
                   has_parameter_privilege(n.name, 'alter system')
                     and has_parameter_privilege('%2$s', 'alter system') as granted,
                   s.pending_restart and exists (select from files f where f.error is not null
                     and (lower(f.name) = n.name or f.name is null and strpos(f.error, s.name) > 0)) as pending
              from unnest(string_to_array(%1$s, ' ')) n(name)
              left join pg_settings s on lower(s.name) = n.name
            """;

    private static final String FACTS =
            "select (select count(*) from pg_replication_slots) as slots, setting as segment"
                    + " from pg_settings where name = 'wal_segment_size'";

    /** Reads the declared and the recorded parameters. Changes nothing. */
    static NodeParameters read(Session session, Set<String> declared, Duration timeout)
            throws NodeException {
        ManagedParameters recorded = readRecord(session, timeout);
        Set<String> names = new TreeSet<>(declared);
        names.addAll(recorded.entries().keySet());
        Rows rows =
                session.query(
                        STATES.formatted(
                                Sql.literal(String.join(" ", names)), ManagedParameters.SETTING),
                        timeout);
        Map<String, State> byName = new HashMap<>();
        for (int row = 0; row < rows.size(); row++) {
            byName.put(
                    rows.text(row, "name"),
                    new State(
                            rows.get(row, "context"),
                            Objects.requireNonNullElse(rows.get(row, "setting"), ""),
                            rows.get(row, "written"),
                            rows.isTrue(row, "granted"),
                            "command line".equals(rows.get(row, "source")),
                            rows.isTrue(row, "pending")));
        }
        Rows facts = session.query(FACTS, timeout);
        return new NodeParameters(
                recorded, byName, facts.integer(0, "slots"), facts.bigint(0, "segment"));
    }

    /** Reads the node's record of the parameters that pgbaton has set. */
    public static ManagedParameters readRecord(Session session, Duration timeout)
            throws NodeException {
        return Json.readOr(
                session.query(FileSettings.query(ManagedParameters.SETTING), timeout).single(),
                ManagedParameters.class,
                ManagedParameters.NONE);
    }

    State of(String name) {
        return Objects.requireNonNull(byName.get(name), name);
    }
}
