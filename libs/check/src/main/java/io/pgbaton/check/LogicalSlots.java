package io.pgbaton.check;

import io.pgbaton.operations.readiness.ReadinessFinding;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A server's logical replication slots, and whether the server is set up to receive copies of the
 * primary's slots (PostgreSQL manual, "Replication Slot Synchronization"). Performs no I/O.
 *
 * @param names the slots that would be usable if the server were the primary
 * @param failover the slots that were created with {@code failover = true}
 * @param settingsOff the settings that slot synchronization needs and that are off
 * @param waitsForStandbys whether {@code synchronized_standby_slots} is set
 */
record LogicalSlots(
        Set<String> names,
        Set<String> failover,
        List<String> settingsOff,
        boolean waitsForStandbys) {

    static final LogicalSlots NONE = new LogicalSlots(Set.of(), Set.of(), List.of(), false);

    /** Records a finding if the consumers of the primary's failover slots wait for no standby. */
    static void noteUnprotected(Server primary, Notes notes) {
        LogicalSlots slots = primary.snapshot().logicalSlots();
        if (!slots.failover().isEmpty() && !slots.waitsForStandbys()) {
            notes.add(
                    ReadinessFinding.weak(
                            primary.name(),
                            "can send changes that no standby has to the consumer of the logical slot %s: set synchronized_standby_slots, or, under pgbaton, set sync_replication_slots in spec.parameters"
                                    .formatted(
                                            Words.list(
                                                    slots.failover().stream().sorted().toList(),
                                                    "and"))));
        }
    }

    /**
     * Records a finding for the primary's logical slots that a standby lacks, with the remedy for
     * each cause.
     */
    static void noteMissing(
            ServerSnapshot primary, Server successor, FailoverManager manager, Notes notes) {
        Map<String, List<String>> byRemedy =
                primary.logicalSlots().names().stream()
                        .filter(slot -> !successor.snapshot().logicalSlots().names().contains(slot))
                        .sorted()
                        .collect(
                                Collectors.groupingBy(
                                        slot ->
                                                remedy(
                                                        slot,
                                                        primary,
                                                        successor.snapshot(),
                                                        manager),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        byRemedy.forEach((remedy, slots) ->
                notes.add(
                        ReadinessFinding.weak(
                                successor.name(),
                                "lacks the logical slot %s, whose consumer would miss changes after a failover: %s"
                                        .formatted(Words.list(slots, "and"), remedy))));
    }

    private static String remedy(
            String slot, ServerSnapshot primary, ServerSnapshot standby, FailoverManager manager) {
        if (!primary.logicalSlots().failover().contains(slot)) {
            if (manager.scope() != null) {
                return "list it under slots in Patroni's configuration; if it is there already, see Patroni's log";
            }
            return primary.major() < 17
                    ? "use the extension pg_failover_slots, or PostgreSQL 17"
                    : "create the slot with failover = true, and set up slot synchronization (sync_replication_slots) on the standbys";
        }
        List<String> needed = new ArrayList<>();
        standby.logicalSlots().settingsOff().forEach(setting -> needed.add(setting + " = on"));
        ServerSnapshot.Receiver receiver = standby.receiver();
        if (receiver != null && receiver.slot().isEmpty()) {
            needed.add("primary_slot_name");
        }
        return needed.isEmpty()
                ? "slot synchronization has not finished; see the standby's log, and check that its primary_conninfo has a dbname"
                : "set %s on the standby".formatted(Words.list(needed, "and"));
    }
}
