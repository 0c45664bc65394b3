package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.operations.readiness.FailoverSlots;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Simulates the consumer of a failover slot, which is connected to every primary (I18). */
final class LogicalConsumer {

    private LogicalConsumer() {}

    /**
     * Returns whether the consumer can receive a record. Its walsender may have the postmaster's
     * setting, or may already have read the files.
     */
    static boolean receives(World world, int primary, Wal record) {
        Node node = world.nodes[primary];
        return world.cluster.setup.consumer()
                && (allConfirm(world, primary, node.standbySlots, record)
                        || allConfirm(world, primary, node.fileStandbySlots, record));
    }

    /** Returns whether the decider would set {@code synchronized_standby_slots} on the primary. */
    static boolean needsSetting(World world) {
        Topology topology = world.etcd.topology();
        return world.cluster.setup.consumer()
                && topology.pending() == null
                && ModelDecider.serves(world, world.primary())
                && !world.nodes[world.primary()].standbySlots.equals(
                        FailoverSlots.settingFor(topology.rule()));
    }

    private static boolean allConfirm(World world, int primary, String setting, Wal record) {
        return setting.isEmpty()
                || Arrays.stream(setting.replace("\"", "").split(", ", -1))
                        .allMatch(slot ->
                                IntStream.range(0, world.nodes.length)
                                        .anyMatch(standby ->
                                                confirms(world, primary, standby, slot, record)));
    }

    /** A new slot starts at the primary's last checkpoint, whatever its standby has received. */
    private static boolean confirms(
            World world, int primary, int standby, String slot, Wal record) {
        Node source = world.nodes[primary];
        Node node = world.nodes[standby];
        if (node.from == primary && node.followed.slot().equals(slot) && record.within(node.log)) {
            return true;
        }
        return source.slots > 0
                && slot.equals(SlotNames.of(new Epoch(source.slots), world.cluster.name(standby)))
                && (record.within(node.log)
                        || (source.slotsStart != null && record.within(source.slotsStart)));
    }
}
