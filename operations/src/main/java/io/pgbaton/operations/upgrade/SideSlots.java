package io.pgbaton.operations.upgrade;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.SlotInvalidation;
import io.pgbaton.connect.node.Sql;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What the serving primary keeps for the side that does not serve: a slot for each database.
 *
 * @param held how much of its log, for people
 */
public record SideSlots(List<Slot> slots, String held) {

    /**
     * One of them.
     *
     * @param behind how many bytes of the log are not confirmed
     * @param lost why the slot was invalidated; null: it is valid
     * @param read whether somebody reads there now
     * @param confirmed up to where
     */
    record Slot(String database, long behind, @Nullable String lost, boolean read, Lsn confirmed) {}

    private static final String QUERY =
            """
            select database, pg_wal_lsn_diff(pg_current_wal_lsn(), confirmed_flush_lsn)::bigint as behind,
                   pg_size_pretty(max(pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn)) over ()) as held,
                   coalesce(wal_status = 'lost', false) as lost, active, confirmed_flush_lsn as confirmed,
                   %s as invalidation
              from pg_replication_slots s where slot_name ~ %s and confirmed_flush_lsn is not null
             order by database""";

    /** An earlier release's functions do not. */
    private static final String TELLS =
            "select to_regprocedure('pgbaton_upgrade.following()') is not null";

    /** What the side that follows says of each database. */
    private static final String FOLLOWING =
            "select database, runs, words, until from pgbaton_upgrade.following()";

    public SideSlots {
        slots = List.copyOf(slots);
    }

    /**
     * Asks it; changes nothing.
     *
     * @param serving the cluster file that is in force
     */
    public static SideSlots of(
            NodeDialer dialer, ClusterSpec serving, MajorUpgrade order, Duration timeout)
            throws NodeException {
        String name = order.moved() ? SideDatabases.BACK : SideDatabases.FORTH;
        String query =
                QUERY.formatted(SlotInvalidation.REASON, Sql.literal("^" + name + "_[0-9]+$"));
        Rows rows =
                ask(dialer, serving, order.publisher(), ControlSession.DATABASE, query, timeout);
        return new SideSlots(
                IntStream.range(0, rows.values().size()).mapToObj(row -> slot(rows, row)).toList(),
                rows.values().isEmpty() ? "nothing" : String.valueOf(rows.get(0, "held")));
    }

    private static Slot slot(Rows rows, int row) {
        return new Slot(
                String.valueOf(rows.get(row, "database")),
                Long.parseLong(String.valueOf(rows.get(row, "behind"))),
                "t".equals(rows.get(row, "lost"))
                        ? SlotInvalidation.cause(rows.get(row, "invalidation"))
                        : null,
                "t".equals(rows.get(row, "active")),
                Lsn.parse(String.valueOf(rows.get(row, "confirmed"))));
    }

    static Rows ask(
            NodeDialer dialer,
            ClusterSpec spec,
            String node,
            String database,
            String sql,
            Duration timeout)
            throws NodeException {
        Login login = Login.look(spec.credentials().control(), database);
        try (Session session = dialer.connect(spec.nodeOrThrow(node).address(), login, timeout)) {
            return session.query(sql, timeout);
        }
    }

    /** How many bytes of the log are not confirmed; null where nothing is kept. */
    public @Nullable Long behind() {
        return slots.stream().map(Slot::behind).max(Long::compare).orElse(null);
    }

    /** Whether some of what is to be read next is gone. */
    public boolean lost() {
        return slots.stream().anyMatch(slot -> slot.lost() != null);
    }

    /** Why the other side cannot go on reading: what invalidated a slot, or that none is left. */
    public String lossCause() {
        return slots.stream()
                .map(Slot::lost)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("its replication slots were dropped");
    }

    /** Another text once more of the log is confirmed. */
    public String confirmed() {
        return slots.stream()
                .map(slot -> slot.confirmed().toString())
                .collect(Collectors.joining());
    }

    /** Those whose changes are kept. */
    List<String> databases() {
        return slots.stream().map(Slot::database).toList();
    }

    /** The databases whose changes nobody reads now. */
    public List<String> unread() {
        return slots.stream().filter(slot -> !slot.read()).map(Slot::database).toList();
    }

    /** Asks the primary that follows why it does not apply changes; empty: no reason is known. */
    public String complaints(
            NodeDialer dialer, ClusterSpec other, MajorUpgrade order, Duration timeout)
            throws NodeException {
        return complaints(
                (database, sql) -> ask(dialer, other, order.first(), database, sql, timeout),
                order.first());
    }

    /**
     * Why changes are not applied: what the server that follows has said of the next ones. Its
     * complaints of those that were confirmed since are over. Empty: none are known.
     */
    String complaints(SchemaChanges.Question follower, String name) throws NodeException {
        if (!follower.ask(ControlSession.DATABASE, TELLS).isTrue()) {
            return "";
        }
        Rows rows = follower.ask(ControlSession.DATABASE, FOLLOWING);
        return IntStream.range(0, rows.size())
                .filter(row -> holds(rows, row))
                .mapToObj(
                        row ->
                                "%s cannot apply the changes of database %s: %s"
                                        .formatted(
                                                name,
                                                rows.get(row, "database"),
                                                rows.get(row, "words")))
                .collect(Collectors.joining("; "));
    }

    private boolean holds(Rows rows, int row) {
        String until = rows.get(row, "until");
        if (rows.get(row, "words") == null) {
            return false;
        }
        return until == null
                ? !"t".equals(rows.get(row, "runs"))
                : slots.stream()
                        .filter(slot -> slot.database().equals(rows.get(row, "database")))
                        .anyMatch(slot -> slot.confirmed().compareTo(Lsn.parse(until)) < 0);
    }
}
