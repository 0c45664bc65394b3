package io.pgbaton.cluster.domain;

import java.util.Locale;

/**
 * The names of pgbaton's replication slots. A standby's slot name includes the epoch: {@code
 * pgbaton_<epoch>_<node>} (I13). Characters of the node name other than [a-z0-9_] are replaced by
 * {@code _}, because PostgreSQL allows no others, and at most 63 bytes.
 */
public final class SlotNames {

    /**
     * The slot that retains WAL for the standby site. Every node of the active site has it, so the
     * WAL is available whichever node is promoted next.
     */
    public static final String OTHER_SITE = "pgbaton_site";

    /** The slot that retains the WAL that the primary has not archived yet. */
    public static final String ARCHIVE = "pgbaton_archive";

    /** The prefix of the slots that retain WAL for a delayed standby on the other nodes. */
    public static final String DELAYED = "pgbaton_delayed_";

    /**
     * A flag rather than a real slot, stored in {@code primary_slot_name} while {@code
     * primary_conninfo} is empty. It means that pgbaton has not paused this standby's replay, so
     * any pause was set by an operator.
     */
    public static final String KEEP_PAUSE = "pgbaton_keep_pause";

    /**
     * A flag like {@link #KEEP_PAUSE}. It means that pgbaton has paused replay because the standby
     * has WAL past the fork.
     */
    public static final String PAST_FORK = "pgbaton_past_fork";

    private SlotNames() {}

    /**
     * Returns the name of the slot that retains WAL for a delayed standby, whichever node is
     * promoted next.
     */
    public static String forDelayedStandby(String node) {
        return DELAYED + suffix(node);
    }

    /**
     * Returns the name of the slot through which a node replicates from the given epoch's primary.
     */
    public static String of(Epoch epoch, String node) {
        return prefix(epoch) + suffix(node);
    }

    /** Returns the common prefix of the names of an epoch's slots. */
    public static String prefix(Epoch epoch) {
        return "pgbaton_" + epoch + "_";
    }

    /**
     * Returns the part of a slot name that identifies the node. It must be unique within a cluster.
     */
    public static String suffix(String node) {
        return node.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_]", "_");
    }
}
