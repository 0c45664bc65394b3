package io.pgbaton.operations.readiness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds replication slots of the primary that their consumers would not find on a promoted standby.
 * Performs no I/O.
 */
final class SlotDifferences {

    private SlotDifferences() {}

    static void compare(NodePair pair) {
        for (NodeProfile.Slot slot : pair.primary.slots()) {
            if (slot.temporary() || slot.invalidated() || slot.name().startsWith("pgbaton_")) {
                continue;
            }
            Optional<NodeProfile.Slot> copy =
                    pair.standby.slots().stream()
                            .filter(other -> other.name().equals(slot.name()))
                            .findFirst();
            String name = "slot:" + slot.name();
            if (slot.plugin() != null) {
                cause(pair.standby, slot, copy)
                        .ifPresent(cause ->
                                pair.reportDifference(
                                        name,
                                        false,
                                        "the logical replication slot %s would be lost in a switchover or failover to this node, and its consumer would miss changes: %s"
                                                .formatted(slot.name(), cause)));
            } else if (slot.active() && copy.isEmpty()) {
                pair.reportDifference(
                        name,
                        false,
                        "the physical replication slot %s is in use and would be lost in a switchover or failover to this node: have its consumer create the slot when it connects"
                                .formatted(slot.name()));
            }
        }
    }

    /**
     * Returns why the standby has no usable copy of a logical slot, or empty if it has one
     * (PostgreSQL manual, "Replication Slot Synchronization").
     */
    private static Optional<String> cause(
            NodeProfile standby, NodeProfile.Slot slot, Optional<NodeProfile.Slot> copy) {
        if (standby.setting("sync_replication_slots").isEmpty()) {
            return causeWithoutFailoverSlots(standby, copy);
        }
        if (!slot.failover()) {
            return Optional.of(
                    "it was not created with failover = true; create it again with that option (Debezium: slot.failover=true), or run ALTER SUBSCRIPTION ... SET (failover = true) on its subscriber");
        }
        if (copy.isPresent() && !copy.get().synced()) {
            return Optional.of(
                    "this node has a slot of its own with that name, which prevents the synchronization; drop that one");
        }
        List<String> needed = new ArrayList<>();
        // From version 19 on, a logical slot raises the effective level by itself.
        if (standby.setting("effective_wal_level").isEmpty()
                && !standby.setting("wal_level").equals("logical")) {
            needed.add("wal_level = logical");
        }
        Stream.of("hot_standby_feedback", "sync_replication_slots")
                .filter(name -> !standby.setting(name).equals("on"))
                .forEach(name -> needed.add(name + " = on"));
        if (!needed.isEmpty()) {
            return Optional.of(
                    "it is not synchronized; set %s on this node"
                            .formatted(String.join(", ", needed)));
        }
        if (copy.isEmpty() || copy.get().invalidated()) {
            return Optional.of(
                    "it is not synchronized; see what the slot sync worker reports in this node's log");
        }
        return copy.get().temporary()
                ? Optional.of(
                        "its copy is not usable until the consumer has confirmed newer changes; let the consumer run")
                : Optional.empty();
    }

    /** Before PostgreSQL 17, only the extension pg_failover_slots copies slots to standbys. */
    private static Optional<String> causeWithoutFailoverSlots(
            NodeProfile standby, Optional<NodeProfile.Slot> copy) {
        return Optional.of(
                copy.isPresent()
                                && standby.setting("shared_preload_libraries")
                                        .contains("pg_failover_slots")
                        ? "pgbaton cannot verify the copy that pg_failover_slots maintains; test that it works"
                        : "failover slots need PostgreSQL 17 or later; upgrade, or plan to create the slot again and resynchronize its consumer");
    }
}
