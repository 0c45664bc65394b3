package io.pgbaton.operations.readiness;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.events.NodeState;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules by which the consumers of logical failover slots survive a change of primary
 * (docs/design/failover.md, I18).
 */
public final class FailoverSlots {

    /** The setting that lists the physical slots for which those consumers wait. */
    public static final String SETTING = "synchronized_standby_slots";

    /** The value for a standby. No slot has this name, so consumers wait after a promotion. */
    public static final String BLOCKED = "\"pgbaton_none\"";

    /** The releases that {@link #isSupported} accepts. */
    public static final String RELEASES = "PostgreSQL 17.10, 18.4 or later";

    private FailoverSlots() {}

    /** Returns whether the cluster file asks pgbaton to maintain {@link #SETTING}. */
    public static boolean areEnabled(ClusterSpec spec) {
        return spec.parameters()
                        .getOrDefault("sync_replication_slots", "off")
                        .matches("(?i)on|1|t(r|ru|rue)?|y(e|es)?")
                && !spec.parameters().containsKey(SETTING);
    }

    /**
     * Returns whether a release is safe to use. In earlier ones, parallel queries fail while the
     * setting names a missing slot, or the slot sync worker can delay a promotion.
     *
     * @param version the {@code server_version_num}
     */
    public static boolean isSupported(int version) {
        return version >= 180_004 || (version >= 170_010 && version < 180_000);
    }

    /** Returns the value of {@link #SETTING} for a rule's primary: the slots of all its voters. */
    public static String settingFor(QuorumRule rule) {
        return rule.synchronous()
                ? rule.voters().stream()
                        .map(voter -> '"' + SlotNames.of(rule.epoch(), voter) + '"')
                        .collect(Collectors.joining(", "))
                : "";
    }

    /** Returns whether pgbaton has written a value. Only pgbaton quotes its slots' names. */
    public static boolean isOwn(String value) {
        return value.startsWith("\"pgbaton_");
    }

    /** Returns the names of a node's valid failover slots. */
    public static List<String> namesOn(NodeState node) {
        return slotsOn(node)
                .filter(slot -> slot.failover() && slot.valid())
                .map(NodeState.LogicalSlot::name)
                .toList();
    }

    /** Returns the primary's failover slots that would not be usable on a promoted standby. */
    public static List<String> missingOn(NodeState standby, NodeState primary) {
        List<String> copies =
                slotsOn(standby)
                        .filter(slot -> slot.synced() && slot.valid())
                        .map(NodeState.LogicalSlot::name)
                        .toList();
        return namesOn(primary).stream().filter(name -> !copies.contains(name)).toList();
    }

    /**
     * Returns the failover slots that a standby has kept from its time as a primary, and that
     * prevent the synchronization of the primary's slots with the same names.
     */
    public static List<String> obsoleteOn(NodeState standby, NodeState primary) {
        return slotsOn(standby)
                .filter(slot -> slot.failover() && !slot.synced())
                .map(NodeState.LogicalSlot::name)
                .filter(namesOn(primary)::contains)
                .toList();
    }

    private static Stream<NodeState.LogicalSlot> slotsOn(NodeState node) {
        NodeState.LogicalDecoding decoding = node.logicalDecoding();
        return decoding == null ? Stream.of() : decoding.slots().stream();
    }
}
