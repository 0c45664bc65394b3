package io.pgbaton.check;

import io.pgbaton.cluster.access.ConnectionString;
import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.operations.readiness.ReadinessFinding;
import io.pgbaton.operations.readiness.WalRetention;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reports the servers that appear to exist but could not be queried. Performs no I/O. */
final class Missing {

    private Missing() {}

    /**
     * Records a finding for each server that could not be queried or belongs to another cluster.
     *
     * @param named the servers listed in the connection string
     */
    static void recordFindings(
            DiscoveredCluster discovered,
            FailoverManager manager,
            List<NodeAddress> named,
            Notes notes) {
        ServerSnapshots snapshots = discovered.snapshots();
        Set<String> reported = new HashSet<>();
        for (NodeAddress address : named) {
            String why = snapshots.unreached().get(address);
            if (why != null) {
                reported.add(address.host());
                notes.unknown(
                        address.node(),
                        "the state of this server, because it could not be queried: " + why);
            }
        }
        List<String> present = Words.names(discovered.servers());
        for (ClusterSpec.Node member : manager.members()) {
            NodeAddress address = ConnectionString.addressOf(member.host(), member.port());
            String why = snapshots.unreached().get(address);
            if (why != null && !present.contains(member.name()) && !named.contains(address)) {
                reported.add(member.host());
                notes.unknown(
                        member.name(),
                        "the state of this server, because it could not be queried at %s: %s"
                                .formatted(address.node(), why));
            }
        }
        for (Streams.Flow flow : discovered.loose()) {
            if (!reported.contains(flow.sender().address())) {
                notes.unknown(ReadinessFinding.CLUSTER, describeUnmatchedStandby(discovered, flow));
            }
        }
        discovered
                .others()
                .forEach(other ->
                        notes.add(
                                ReadinessFinding.weak(
                                        other.address().node(),
                                        "belongs to another cluster, and was ignored: correct the host list, or check it separately")));
        discovered.primaries().forEach(primary -> reportInactiveSlots(primary, discovered, notes));
    }

    private static String describeUnmatchedStandby(
            DiscoveredCluster discovered, Streams.Flow flow) {
        ServerSnapshots snapshots = discovered.snapshots();
        List<NodeAddress> guesses =
                ServerSnapshots.possibleStandbyAddresses(flow.upstream(), flow.sender());
        NodeAddress tried =
                guesses.stream()
                        .filter(snapshots.rejected()::contains)
                        .findFirst()
                        .orElse(guesses.getFirst());
        return "whether the standby %s could take over; it streams from %s, but could not be queried at %s (%s): %s"
                .formatted(
                        flow.sender().description(),
                        discovered.name(flow.upstream()),
                        tried.node(),
                        snapshots.unreached().getOrDefault(tried, "another server responds there"),
                        snapshots.rejected().contains(tried)
                                ? "fix that login (the password comes from -W, PGPASSWORD or ~/.pgpass), or add the standby's correct name and port to the host list"
                                : "add its address and port to the host list");
    }

    /**
     * Reports the primary's inactive physical slots, which are the only sign of a standby that is
     * down.
     */
    private static void reportInactiveSlots(
            Server primary, DiscoveredCluster discovered, Notes notes) {
        // Patroni also keeps a slot on the primary for a standby that streams from another
        // standby.
        List<String> present =
                discovered.standbys().stream()
                        .map(standby -> SlotNames.suffix(standby.name()))
                        .toList();
        ServerSnapshot snapshot = primary.snapshot();
        List<String> slots =
                snapshot.fitness().wal().slots().stream()
                        .filter(slot ->
                                !slot.active()
                                        && !snapshot.logicalSlots().names().contains(slot.name()))
                        .map(WalRetention.Slot::name)
                        .filter(slot -> !present.contains(slot) && !slot.equals(SlotNames.ARCHIVE))
                        .toList();
        if (!slots.isEmpty()) {
            notes.unknown(
                    primary.name(),
                    "whether a standby is down, because the replication slot %s is inactive: start that standby, or drop the slot"
                            .formatted(Words.list(slots, "and")));
        }
    }
}
