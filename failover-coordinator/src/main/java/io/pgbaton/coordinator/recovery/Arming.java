package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Sql;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Recovery step 6 (arm), on the candidate or on a primary that is being re-adopted. Sets {@code
 * synchronous_standby_names} to the new quorum rule before the node can accept any write (I6),
 * turns {@code default_transaction_read_only} off, and keeps only this epoch's replication slots
 * (I13).
 */
public final class Arming {

    private static final String NAMES = "synchronous_standby_names";
    private static final String READ_ONLY = "default_transaction_read_only";

    private final NodeAccess access;

    public Arming(NodeAccess access) {
        this.access = access;
    }

    /**
     * Sets up the epoch's slots and applies the quorum rule, and waits until the node has loaded
     * the new settings.
     */
    void arm(ControlSession control, QuorumRule rule) throws NodeException {
        recreateEpochSlots(control, rule);
        applyQuorumRule(control, rule);
    }

    /**
     * Prepares a candidate for promotion. The settings are written first and checked last, so that
     * the other work in this session overlaps with the postmaster's reload.
     */
    void armCandidate(ControlSession control, QuorumRule rule) throws NodeException {
        write(control, rule);
        recreateEpochSlots(control, rule);
        Marking.commitLocally(control);
        awaitLoaded(control, rule);
    }

    /**
     * Sets {@code synchronous_standby_names} to the quorum rule, turns {@code
     * default_transaction_read_only} off, and waits until both are loaded.
     */
    public void applyQuorumRule(ControlSession control, QuorumRule rule) throws NodeException {
        write(control, rule);
        awaitLoaded(control, rule);
    }

    private static void write(ControlSession control, QuorumRule rule) throws NodeException {
        control.raisePromise();
        Map<String, String> files = control.fileSettings(NAMES, READ_ONLY);
        if (!rule.standbyNames().value().equals(files.get(NAMES))) {
            control.set(NAMES, rule.standbyNames().value());
        }
        if (!"off".equals(files.getOrDefault(READ_ONLY, "off"))) {
            control.set(READ_ONLY, "off");
        }
        control.reload();
    }

    private void awaitLoaded(ControlSession control, QuorumRule rule) throws NodeException {
        String loaded =
                "select current_setting('synchronous_standby_names') = "
                        + Sql.literal(rule.standbyNames().value())
                        + " and current_setting('default_transaction_read_only') = 'off'";
        if (!Poll.within(access.timing().step()).until(() -> control.execute(loaded).isTrue())) {
            throw new NodeException(
                    NodeException.Kind.SQL,
                    null,
                    control.address() + " did not load the new synchronous_standby_names in time");
        }
    }

    /**
     * Creates the missing replication slots of the rule's epoch, one for each other node. Drops
     * inactive slots of other epochs and of nodes that are no longer declared, because they retain
     * WAL needlessly and count against {@code max_replication_slots}.
     */
    public void recreateEpochSlots(ControlSession control, QuorumRule rule) throws NodeException {
        dropOthers(control, slotsOf(rule, access.spec().allNodes()));
        createSlots(control, rule);
    }

    private static List<String> slotsOf(QuorumRule rule, List<ClusterSpec.Node> nodes) {
        return nodes.stream()
                .map(ClusterSpec.Node::name)
                .filter(node -> !node.equals(rule.primary()))
                .map(node -> SlotNames.of(rule.epoch(), node))
                .toList();
    }

    private static void dropOthers(ControlSession control, List<String> slots)
            throws NodeException {
        control.execute(
                "select pg_drop_replication_slot(slot_name) from pg_replication_slots where not"
                        + " active and slot_name ~ '^pgbaton_[0-9]+_' and slot_name not in "
                        + Sql.literals(slots));
    }

    /**
     * Creates the missing slots of the rule's epoch; each is synced to disk. Slots for the other
     * site's nodes are created later, so that a recovery never fails because they would exceed
     * {@code max_replication_slots}.
     */
    private void createSlots(ControlSession control, QuorumRule rule) throws NodeException {
        control.execute(
                "select pg_create_physical_replication_slot(slot, true) from unnest(array["
                        + slotsOf(rule, access.spec().nodes()).stream()
                                .map(Sql::literal)
                                .collect(Collectors.joining(", "))
                        + "]) slot where slot not in (select slot_name from pg_replication_slots)");
    }
}
