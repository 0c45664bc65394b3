package io.pgbaton.operations.upgrade;

import io.pgbaton.cluster.domain.MajorUpgrade;
import io.pgbaton.cluster.domain.MajorUpgrade.State;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the side that does not serve keeps up, as the primaries of both tell it now.
 *
 * @param behind how many bytes of the serving primary's log it has not confirmed; null: nobody says
 * @param following its nodes that follow: its primary the other one, and the rest its primary
 * @param against why it could not take over, as far as that can be seen without trying
 * @param compared how many tables are known to have the same rows; null: nobody says
 */
public record SideLook(
        @Nullable Long behind,
        List<String> following,
        List<String> against,
        @Nullable Compared compared) {

    /**
     * How far the comparison of rows is.
     *
     * @param equal how many tables have the same rows on both sides
     */
    public record Compared(long tables, long equal) {}

    /** So much arrives while a switchover waits for it. */
    private static final long NEAR = 64L << 20;

    private static final String STANDBYS =
            "select application_name from pg_stat_replication where state = 'streaming'";

    public SideLook {
        following = List.copyOf(following);
        against = List.copyOf(against);
    }

    /** A look that tells nothing of rows. */
    public SideLook(@Nullable Long behind, List<String> following, List<String> against) {
        this(behind, following, against, null);
    }

    /**
     * Asks them; changes nothing.
     *
     * @param serving the cluster file that is in force
     * @param timeout for each question
     */
    public static SideLook of(
            NodeDialer dialer, ClusterSpec serving, MajorUpgrade order, Duration timeout) {
        SideSlots slots;
        try {
            slots = SideSlots.of(dialer, serving, order, timeout);
        } catch (NodeException e) {
            return new SideLook(null, List.of(), List.of(unanswered(order.publisher(), e)));
        }
        Long behind = slots.behind();
        if (order.state() == State.BUILDING) {
            return new SideLook(behind, List.of(), List.of());
        }
        ClusterSpec other = ClusterSpecReader.stored(order.file());
        SchemaChanges.Question follower =
                (database, sql) ->
                        SideSlots.ask(dialer, other, order.first(), database, sql, timeout);
        List<String> following = new ArrayList<>();
        List<String> against = new ArrayList<>();
        try {
            against.addAll(apart(slots, order, follower));
            if (against.isEmpty()) {
                following.add(order.first());
            }
            follower.ask(ControlSession.DATABASE, STANDBYS)
                    .values()
                    .forEach(row -> following.add(String.valueOf(row.getFirst())));
            missing(other, order.first(), following, against);
        } catch (NodeException e) {
            against.add(unanswered(order.first(), e));
            return new SideLook(behind, following, against);
        }
        Compared compared = null;
        try {
            SchemaChanges.Question primary =
                    (database, sql) ->
                            SideSlots.ask(
                                    dialer, serving, order.publisher(), database, sql, timeout);
            Difference.told(
                            SchemaChanges.between(slots.databases(), primary, follower),
                            List.of(),
                            order.step())
                    .ifPresent(against::add);
            compared = compared(slots.databases(), primary);
        } catch (NodeException e) {
            against.add("the schemas cannot be compared: " + e.getMessage());
        }
        if (against.isEmpty() && behind != null && behind > NEAR) {
            against.add("it has to catch up first");
        }
        return new SideLook(behind, following, against, compared);
    }

    private static Compared compared(List<String> databases, SchemaChanges.Question primary)
            throws NodeException {
        long tables = 0;
        long equal = 0;
        for (String database : databases) {
            Rows rows =
                    primary.ask(database, "select tables, equal from pgbaton_upgrade.compared()");
            tables += Long.parseLong(String.valueOf(rows.get(0, "tables")));
            equal += Long.parseLong(String.valueOf(rows.get(0, "equal")));
        }
        return new Compared(tables, equal);
    }

    /** Why the changes do not go there; empty: they do. */
    private static List<String> apart(
            SideSlots slots, MajorUpgrade order, SchemaChanges.Question follower)
            throws NodeException {
        if (slots.lost()) {
            return List.of(
                    "its replication slot was invalidated (%s), so it cannot catch up any more"
                            .formatted(slots.lossCause()));
        }
        if (slots.behind() == null) {
            return List.of("no changes are kept for it");
        }
        String complaints = slots.complaints(follower, order.first());
        if (!complaints.isEmpty()) {
            return List.of(complaints);
        }
        return slots.unread().isEmpty()
                ? List.of()
                : List.of(
                        "nobody reads the changes of database "
                                + String.join(", ", slots.unread())
                                + " just now");
    }

    private static void missing(
            ClusterSpec other, String primary, List<String> following, List<String> against) {
        other.nodes().stream()
                .filter(ClusterSpec.Node::promotable)
                .map(ClusterSpec.Node::name)
                .filter(node -> !node.equals(primary) && !following.contains(node))
                .forEach(node -> against.add(node + " does not follow " + primary));
    }

    private static String unanswered(String node, NodeException why) {
        return node + " cannot be asked: " + why.getMessage();
    }
}
