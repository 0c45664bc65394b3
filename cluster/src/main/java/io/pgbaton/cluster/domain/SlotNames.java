package io.pgbaton.cluster.domain;

import java.util.Locale;

/**
 * Replication slots carry the epoch: {@code pgbaton_<epoch>_<node>}, characters other than
 * [a-z0-9_] of the node's name as {@code _} (I13; PostgreSQL allows no others, and 63 bytes at
 * most).
 */
public final class SlotNames {

    /**
     * Keeps WAL for the other site on each node of the site that serves, whoever is primary next.
     */
    public static final String OTHER_SITE = "pgbaton_site";

    /** How the slots begin that keep WAL for a delayed standby on the other nodes. */
    public static final String DELAYED = "pgbaton_delayed_";

    /**
     * No slot, but a mark in {@code primary_slot_name} while {@code primary_conninfo} is empty:
     * pgbaton has not paused this standby's replay, so a pause is an operator's.
     */
    public static final String KEEP_PAUSE = "pgbaton_keep_pause";

    /** Another such mark: pgbaton has paused replay, because there is WAL past the fork. */
    public static final String PAST_FORK = "pgbaton_past_fork";

    private SlotNames() {}

    /** The slot that keeps WAL for this delayed standby, whichever node is the primary next. */
    public static String delayed(String node) {
        return DELAYED + suffix(node);
    }

    /** The slot that a node uses to follow this epoch's primary. */
    public static String of(Epoch epoch, String node) {
        return "pgbaton_" + epoch + "_" + suffix(node);
    }

    /** The part that tells the node; must be distinct within a cluster. */
    public static String suffix(String node) {
        return node.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_]", "_");
    }
}
