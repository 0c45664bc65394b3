package io.pgbaton.operations.upgrade;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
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
 * The logical slots, one for each database, in which the active primary retains changes for the
 * inactive side of a major upgrade.
 *
 * @param held the amount of retained WAL, formatted for display
 */
public record SideSlots(List<Slot> slots, String held) {

    /**
     * The logical slot of one database.
     *
     * @param behind the bytes of WAL that the consumer has not confirmed
     * @param lost why the slot was invalidated; null if it is valid
     * @param read whether a consumer is connected
     * @param confirmed the LSN up to which the consumer has confirmed
     */
    record Slot(String database, long behind, @Nullable String lost, boolean read, Lsn confirmed) {}

    private static final String QUERY =
            """
            select database, pg_wal_lsn_diff(pg_current_wal_lsn(), confirmed_flush_lsn)::bigint as behind,
                   pg_size_pretty(max(pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn)) over ()) as held,
                   coalesce(wal_status = 'lost', false) as lost, active, confirmed_flush_lsn as confirmed,
                   %s as invalidation
              from pg_replication_slots s where slot_name ~ %s and confirmed_flush_lsn is not null
             order by database\
            """;

    /**
     * Tests whether {@code pgbaton_upgrade.following()} exists. The functions that were stored when
     * the upgrade started may not include it.
     */
    private static final String HAS_FOLLOWING_FUNCTION =
            "select to_regprocedure('pgbaton_upgrade.following()') is not null";

    /** Selects the replication status of each database on the inactive side. */
    private static final String FOLLOWING =
            "select database, runs, words, until from pgbaton_upgrade.following()";

    public SideSlots {
        slots = List.copyOf(slots);
    }

    /**
     * Reads the slots from the active primary. Changes nothing.
     *
     * @param serving the current cluster file
     */
    public static SideSlots of(
            NodeDialer dialer, ClusterSpec serving, MajorUpgrade upgrade, Duration timeout)
            throws NodeException {
        String name =
                upgrade.moved()
                        ? SideReplication.REVERSE_PUBLICATION
                        : SideReplication.FORWARD_PUBLICATION;
        String query =
                QUERY.formatted(SlotInvalidation.REASON, Sql.literal("^" + name + "_[0-9]+$"));
        Rows rows =
                ask(dialer, serving, upgrade.publisher(), ControlSession.DATABASE, query, timeout);
        return new SideSlots(
                IntStream.range(0, rows.values().size()).mapToObj(row -> slot(rows, row)).toList(),
                rows.isEmpty()
                        ? "nothing"
                        : Objects.requireNonNullElse(rows.get(0, "held"), "nothing"));
    }

    private static Slot slot(Rows rows, int row) {
        return new Slot(
                rows.text(row, "database"),
                rows.bigint(row, "behind"),
                rows.isTrue(row, "lost")
                        ? SlotInvalidation.cause(rows.get(row, "invalidation"))
                        : null,
                rows.isTrue(row, "active"),
                rows.lsn(row, "confirmed"));
    }

    static Rows ask(
            NodeDialer dialer,
            ClusterSpec spec,
            String node,
            String database,
            String sql,
            Duration timeout)
            throws NodeException {
        Login login = Login.readOnly(spec.credentials().control(), database);
        try (Session session = dialer.connect(spec.nodeOrThrow(node).address(), login, timeout)) {
            return session.query(sql, timeout);
        }
    }

    /** Returns the largest amount of unconfirmed WAL in bytes, or null if there is no slot. */
    public @Nullable Long behind() {
        return slots.stream().map(Slot::behind).max(Long::compare).orElse(null);
    }

    /**
     * Returns whether any slot was invalidated, so that changes which the inactive side needs are
     * gone.
     */
    public boolean lost() {
        return slots.stream().anyMatch(slot -> slot.lost() != null);
    }

    /**
     * Returns why the inactive side cannot continue to replicate: the cause of a slot's
     * invalidation, or that no slot is left.
     */
    public String lossCause() {
        return slots.stream()
                .map(Slot::lost)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("its replication slots were dropped");
    }

    /** Returns a fingerprint that changes whenever more WAL is confirmed. */
    public String confirmed() {
        return slots.stream()
                .map(slot -> slot.confirmed().toString())
                .collect(Collectors.joining());
    }

    /** Returns the databases that have a slot. */
    List<String> databases() {
        return slots.stream().map(Slot::database).toList();
    }

    /** Returns the databases whose slot has no connected consumer. */
    public List<String> databasesWithoutConsumer() {
        return slots.stream().filter(slot -> !slot.read()).map(Slot::database).toList();
    }

    /**
     * Queries the inactive side's primary for why it does not apply changes. Returns an empty
     * string if no reason is known.
     */
    public String readApplyErrors(
            NodeDialer dialer, ClusterSpec other, MajorUpgrade upgrade, Duration timeout)
            throws NodeException {
        return readApplyErrors(
                (database, sql) -> ask(dialer, other, upgrade.first(), database, sql, timeout),
                upgrade.first());
    }

    /**
     * Returns the errors that the inactive side's primary has reported for changes that are still
     * unconfirmed, or an empty string if none is known. Errors about changes that were confirmed
     * since are ignored.
     */
    String readApplyErrors(SchemaChanges.Question follower, String name) throws NodeException {
        if (!follower.ask(ControlSession.DATABASE, HAS_FOLLOWING_FUNCTION).isTrue()) {
            return "";
        }
        Rows rows = follower.ask(ControlSession.DATABASE, FOLLOWING);
        return IntStream.range(0, rows.size())
                .filter(row -> holds(rows, row))
                .mapToObj(row ->
                        "%s cannot apply the changes of database %s: %s"
                                .formatted(name, rows.get(row, "database"), rows.get(row, "words")))
                .collect(Collectors.joining("; "));
    }

    private boolean holds(Rows rows, int row) {
        String until = rows.get(row, "until");
        if (rows.get(row, "words") == null) {
            return false;
        }
        return until == null
                ? !rows.isTrue(row, "runs")
                : slots.stream()
                        .filter(slot -> slot.database().equals(rows.get(row, "database")))
                        .anyMatch(slot -> slot.confirmed().compareTo(Lsn.parse(until)) < 0);
    }
}
