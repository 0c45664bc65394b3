package io.pgbaton.coordinator.recovery;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.SlotNames;
import io.pgbaton.cluster.domain.StandbyNames;
import io.pgbaton.connect.node.Conninfo;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.Sql;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Recovery step 8 on one standby: makes it follow the new primary through this epoch's slot,
 * without a restart. Use only for a standby that was revoked in this epoch, and whose WAL is a
 * prefix of the primary's, ending at or before the fork (I13).
 */
final class Repointing {

    private final NodeAccess access;

    Repointing(NodeAccess access) {
        this.access = access;
    }

    /**
     * Repoints the standby to the rule's primary.
     *
     * @param restoreCommand the {@code restore_command} from before the revocation, or null if
     *     unknown; it is also saved on the node
     */
    void repoint(ControlSession control, QuorumRule rule, @Nullable String restoreCommand)
            throws NodeException {
        setUpstream(control, rule, prepare(control, rule), restoreCommand);
    }

    /**
     * Sets {@code primary_slot_name} and the standby defaults. These have no effect until {@code
     * primary_conninfo} is set, so this may run before the new primary is promoted. Repointing the
     * standby to another primary repeats it.
     *
     * @return the {@code restore_command} saved on the node, or null if there is none
     */
    @Nullable String prepare(ControlSession control, QuorumRule rule) throws NodeException {
        String node = control.address().node();
        control.set("primary_slot_name", SlotNames.of(rule.epoch(), node));
        Map<String, String> files =
                control.fileSettings(
                        SavedRestoreCommand.KEPT,
                        "synchronous_standby_names",
                        "default_transaction_read_only");
        if (!StandbyNames.UNSATISFIABLE.matches(files.get("synchronous_standby_names"))) {
            control.set("synchronous_standby_names", StandbyNames.UNSATISFIABLE.value());
        }
        if ("on".equals(files.get("default_transaction_read_only"))) {
            control.set("default_transaction_read_only", "off");
        }
        return files.get(SavedRestoreCommand.KEPT);
    }

    /**
     * Completes the repointing after {@link #prepare}: restores {@code restore_command}, sets
     * {@code primary_conninfo}, and reloads.
     *
     * @param kept the {@code restore_command} saved on the node, or null
     * @param restoreCommand the previous value from another source, used if none is saved on the
     *     node
     */
    void setUpstream(
            ControlSession control,
            QuorumRule rule,
            @Nullable String kept,
            @Nullable String restoreCommand)
            throws NodeException {
        SavedRestoreCommand.restore(control, kept, restoreCommand);
        // Set this last, so that its presence in the file implies that all other settings are
        // there.
        control.set("primary_conninfo", conninfo(control.address().node(), rule.primary()));
        control.reload();
    }

    /**
     * Returns whether the standby was already repointed to the rule's primary through this epoch's
     * slot, and has loaded those settings, which is checked on a new connection.
     */
    boolean isRepointed(ControlSession control, QuorumRule rule) throws NodeException {
        String node = control.address().node();
        String slot = SlotNames.of(rule.epoch(), node);
        String conninfo = conninfo(node, rule.primary());
        Map<String, String> files =
                control.fileSettings(
                        "primary_slot_name", "primary_conninfo", "synchronous_standby_names");
        if (!slot.equals(files.get("primary_slot_name"))
                || !Conninfo.same(
                        String.valueOf(Redial.stripRedialSpace(files.get("primary_conninfo"))),
                        conninfo)
                || !StandbyNames.UNSATISFIABLE.matches(files.get("synchronous_standby_names"))) {
            return false;
        }
        try (Session fresh = access.openUnlocked(node)) {
            return fresh.query(
                            "select current_setting('primary_slot_name') = "
                                    + Sql.literal(slot)
                                    + " and rtrim(current_setting('primary_conninfo')) = "
                                    + Sql.literal(
                                            Redial.stripRedialSpace(files.get("primary_conninfo"))),
                            access.timing().step())
                    .isTrue();
        }
    }

    private String conninfo(String node, String primary) {
        return Conninfo.of(access.spec(), node, primary, access.routes());
    }
}
