package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Sql;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Step 6 on the candidate (or on a primary that is re-adopted): the new rule's names before it can
 * take a single write (I6), no read-only default, and the slots of this epoch and no other (I13).
 */
public final class Arming {

    private static final String NAMES = "synchronous_standby_names";
    private static final String READ_ONLY = "default_transaction_read_only";

    private final NodeAccess access;

    public Arming(NodeAccess access) {
        this.access = access;
    }

    /** Arms, and waits until the node has loaded it. */
    void arm(ControlSession control, DurabilityRule rule) throws NodeException {
        slots(control, rule);
        names(control, rule);
    }

    /**
     * All that a candidate must have before it is promoted. What else is to be done in its session
     * is done while its postmaster reads the names; that they are loaded is the last look.
     */
    void armCandidate(ControlSession control, DurabilityRule rule) throws NodeException {
        write(control, rule);
        slots(control, rule);
        Marking.commitLocally(control);
        awaitLoaded(control, rule);
    }

    /** The rule's names and no read-only default, loaded. */
    public void names(ControlSession control, DurabilityRule rule) throws NodeException {
        write(control, rule);
        awaitLoaded(control, rule);
    }

    private static void write(ControlSession control, DurabilityRule rule) throws NodeException {
        control.raisePromise();
        Map<String, String> files = control.fileSettings(NAMES, READ_ONLY);
        if (!rule.names().value().equals(files.get(NAMES))) {
            control.set(NAMES, rule.names().value());
        }
        if (!"off".equals(files.getOrDefault(READ_ONLY, "off"))) {
            control.set(READ_ONLY, "off");
        }
        control.reload();
    }

    private void awaitLoaded(ControlSession control, DurabilityRule rule) throws NodeException {
        String loaded =
                "select current_setting('synchronous_standby_names') = "
                        + Sql.literal(rule.names().value())
                        + " and current_setting('default_transaction_read_only') = 'off'";
        if (!Poll.within(access.timing().step()).until(() -> control.execute(loaded).isTrue())) {
            throw new NodeException(
                    NodeException.Kind.SQL,
                    null,
                    control.address() + " did not load the new rule in time");
        }
    }

    /**
     * The slots of the rule's epoch, for every other node; those that exist are left as they are.
     * Slots of other epochs, or of nodes that are declared no more, hold WAL for nobody and use up
     * max_replication_slots: they are dropped, unless somebody streams through them.
     */
    public void slots(ControlSession control, DurabilityRule rule) throws NodeException {
        dropOthers(control, slotsOf(rule, access.spec().allNodes()));
        makeSlots(control, rule);
    }

    private static List<String> slotsOf(DurabilityRule rule, List<ClusterSpec.Node> nodes) {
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
     * The slots of the rule's epoch that are missing; each is synced to disk. Those of another
     * site's nodes are made later: no recovery is to fail for want of room for them.
     */
    private void makeSlots(ControlSession control, DurabilityRule rule) throws NodeException {
        control.execute(
                "select pg_create_physical_replication_slot(slot, true) from unnest(array["
                        + slotsOf(rule, access.spec().nodes()).stream()
                                .map(Sql::literal)
                                .collect(Collectors.joining(", "))
                        + "]) slot where slot not in (select slot_name from pg_replication_slots)");
    }
}
