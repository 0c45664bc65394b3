package io.pgbaton.operations.upgrade;

import io.pgbaton.cluster.domain.upgrade.MajorUpgrade;
import io.pgbaton.cluster.domain.upgrade.MajorUpgrade.State;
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
 * A snapshot of how well the inactive side of a major upgrade keeps up, as reported by both sides'
 * primaries.
 *
 * @param behind the bytes of the active primary's WAL that the inactive side has not confirmed;
 *     null if unknown
 * @param following the inactive side's nodes that are replicating: its primary from the active
 *     primary, and its standbys from its primary
 * @param against the reasons why it could not become active, as far as they are visible without
 *     trying
 * @param compared the progress of the row comparison; null if unknown
 */
public record InactiveSideStatus(
        @Nullable Long behind,
        List<String> following,
        List<String> against,
        @Nullable Compared compared) {

    /**
     * The progress of the row comparison.
     *
     * @param equal the number of tables with the same rows on both sides
     */
    public record Compared(long tables, long equal) {}

    /** The largest replication lag, in bytes, that can be caught up while a switchover waits. */
    private static final long MAX_CATCH_UP_BYTES = 64L << 20;

    private static final String STANDBYS =
            "select application_name from pg_stat_replication where state = 'streaming'";

    public InactiveSideStatus {
        following = List.copyOf(following);
        against = List.copyOf(against);
    }

    /** Creates a snapshot without row comparison results. */
    public InactiveSideStatus(@Nullable Long behind, List<String> following, List<String> against) {
        this(behind, following, against, null);
    }

    /**
     * Queries both sides' primaries. Changes nothing.
     *
     * @param serving the current cluster file
     * @param timeout the timeout for each query
     */
    public static InactiveSideStatus of(
            NodeDialer dialer, ClusterSpec serving, MajorUpgrade upgrade, Duration timeout) {
        SideSlots slots;
        try {
            slots = SideSlots.of(dialer, serving, upgrade, timeout);
        } catch (NodeException e) {
            return new InactiveSideStatus(
                    null, List.of(), List.of(unanswered(upgrade.publisher(), e)));
        }
        Long behind = slots.behind();
        if (upgrade.state() == State.BUILDING) {
            return new InactiveSideStatus(behind, List.of(), List.of());
        }
        ClusterSpec other = ClusterSpecReader.readStored(upgrade.file());
        SchemaChanges.Question follower =
                (database, sql) ->
                        SideSlots.ask(dialer, other, upgrade.first(), database, sql, timeout);
        List<String> following = new ArrayList<>();
        List<String> against = new ArrayList<>();
        try {
            against.addAll(replicationProblems(slots, upgrade, follower));
            if (against.isEmpty()) {
                following.add(upgrade.first());
            }
            following.addAll(follower.ask(ControlSession.DATABASE, STANDBYS).firstColumn());
            missing(other, upgrade.first(), following, against);
        } catch (NodeException e) {
            against.add(unanswered(upgrade.first(), e));
            return new InactiveSideStatus(behind, following, against);
        }
        Compared compared = null;
        try {
            SchemaChanges.Question primary =
                    (database, sql) ->
                            SideSlots.ask(
                                    dialer, serving, upgrade.publisher(), database, sql, timeout);
            Difference.describeUnaccepted(
                            SchemaChanges.between(slots.databases(), primary, follower),
                            List.of(),
                            upgrade.switchCommand())
                    .ifPresent(against::add);
            compared = compared(slots.databases(), primary);
        } catch (NodeException e) {
            against.add("the schemas cannot be compared: " + e.getMessage());
        }
        if (against.isEmpty() && behind != null && behind > MAX_CATCH_UP_BYTES) {
            against.add("the inactive side has to catch up first");
        }
        return new InactiveSideStatus(behind, following, against, compared);
    }

    private static Compared compared(List<String> databases, SchemaChanges.Question primary)
            throws NodeException {
        long tables = 0;
        long equal = 0;
        for (String database : databases) {
            Rows rows =
                    primary.ask(database, "select tables, equal from pgbaton_upgrade.compared()");
            tables += rows.bigint(0, "tables");
            equal += rows.bigint(0, "equal");
        }
        return new Compared(tables, equal);
    }

    /** Returns why changes are not reaching the inactive side, or an empty list if they are. */
    private static List<String> replicationProblems(
            SideSlots slots, MajorUpgrade upgrade, SchemaChanges.Question follower)
            throws NodeException {
        if (slots.lost()) {
            return List.of(
                    "the inactive side's replication slot was invalidated (%s), so it can no longer catch up"
                            .formatted(slots.lossCause()));
        }
        if (slots.behind() == null) {
            return List.of("no replication slot retains changes for the inactive side");
        }
        String complaints = slots.readApplyErrors(follower, upgrade.first());
        if (!complaints.isEmpty()) {
            return List.of(complaints);
        }
        return slots.databasesWithoutConsumer().isEmpty()
                ? List.of()
                : List.of(
                        "the changes of database "
                                + String.join(", ", slots.databasesWithoutConsumer())
                                + " are not being replicated at the moment");
    }

    private static void missing(
            ClusterSpec other, String primary, List<String> following, List<String> against) {
        other.nodes().stream()
                .filter(ClusterSpec.Node::promotable)
                .map(ClusterSpec.Node::name)
                .filter(node -> !node.equals(primary) && !following.contains(node))
                .forEach(node -> against.add(node + " does not stream from " + primary));
    }

    private static String unanswered(String node, NodeException why) {
        return node + " cannot be queried: " + why.getMessage();
    }
}
