package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.Arming;
import io.pgbaton.coordinator.recovery.Confirmation;
import io.pgbaton.coordinator.recovery.Marking;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.Poll;
import io.pgbaton.coordinator.recovery.WaitProof;
import io.pgbaton.operations.readiness.FailoverSlots;
import java.util.Collections;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;

/**
 * Changes the quorum rule of a running primary (docs/design/failover.md, "Changing the rule"). The
 * new rule is recorded as pending before it is applied, so that a recovery satisfies both rules in
 * the meantime (I2). It becomes the current rule once it is confirmed: a marker written after the
 * postmaster has loaded the new {@code synchronous_standby_names} is reported as flushed by enough
 * voters, and by every walsender that was connected at that time [V6].
 *
 * <p>A pending rule is removed from the record only after one of the two rules has been confirmed.
 * It counts as long as a walsender may release commits by it.
 */
public final class RuleChange {

    private static final String VERSION_IF_GRANTED =
            "select current_setting('server_version_num') where has_parameter_privilege('%s', 'alter system')"
                    .formatted(FailoverSlots.SETTING);

    private final NodeAccess access;
    private final JournalStore journalStore;

    public RuleChange(NodeAccess access, JournalStore journalStore) {
        this.access = access;
        this.journalStore = journalStore;
    }

    /**
     * Changes the quorum rule to {@code next}, or continues a change that has begun. If {@code
     * next} is the current rule, rolls back any pending change.
     *
     * @param next the current rule, or a rule that is one step weaker or stronger
     * @return whether {@code next} is now the current rule and none is pending; if not, the caller
     *     retries
     * @throws IllegalArgumentException if a change to a different rule is pending
     */
    public boolean changeTo(Topology topology, QuorumRule next, String why) throws NodeException {
        QuorumRule pending = topology.pending();
        boolean changes = !next.equals(topology.rule());
        if (changes && pending != null && !next.equals(pending)) {
            throw new IllegalArgumentException(
                    "the quorum rule is being changed to " + pending + ", not to " + next);
        }
        if (changes && pending == null) {
            journalStore.write(topology.withPending(next));
        }
        try (ControlSession primary = access.openControl(next.primary())) {
            if (primary.execute("select pg_is_in_recovery()").isTrue()
                    || !applyAndConfirm(primary, topology, next)) {
                return false;
            }
        }
        if (changes) {
            journalStore.write(topology.withRule(next, why));
        } else if (pending != null) {
            journalStore.write(topology.withPending(null));
        }
        return true;
    }

    /**
     * Makes the consumers of failover slots wait for the voters of the current rule (I18). The
     * epoch must be sealed, and no rule may be pending.
     *
     * @return false if the server does not allow that
     */
    public boolean applySynchronizedSlots(Topology topology) throws NodeException {
        try (ControlSession primary = access.openControl(topology.primary())) {
            boolean written = writeSynchronizedSlots(primary, topology.rule());
            if (written) {
                primary.reload();
            }
            return written;
        }
    }

    /** A missing privilege or an old release must not prevent a change of the rule. */
    private boolean writeSynchronizedSlots(ControlSession primary, QuorumRule rule)
            throws NodeException {
        if (!FailoverSlots.areEnabled(access.spec())) {
            return false;
        }
        String version = primary.execute(VERSION_IF_GRANTED).single();
        if (version == null || !FailoverSlots.isSupported(Integer.parseInt(version))) {
            return false;
        }
        primary.raisePromise();
        primary.set(FailoverSlots.SETTING, FailoverSlots.settingFor(rule));
        return true;
    }

    /**
     * Updates the slots for the currently declared nodes and sets {@code
     * synchronous_standby_names}. Returns whether the new rule was confirmed.
     */
    private boolean applyAndConfirm(ControlSession primary, Topology topology, QuorumRule next)
            throws NodeException {
        Arming arming = new Arming(access);
        arming.recreateEpochSlots(primary, next);
        if (next.synchronous() && !commitsWait(primary, topology)) {
            // The test has left a value with which no commit completes.
            arming.applyQuorumRule(primary, weakestRule(topology));
            return false;
        }
        // Written first, so that a postmaster that has loaded the new rule has loaded this too.
        writeSynchronizedSlots(primary, next);
        arming.applyQuorumRule(primary, next);
        if (!Poll.within(access.timing().step())
                .until(() -> access.hasLoaded(next.primary(), next.standbyNames()))) {
            return false;
        }
        Confirmation confirmation = new Confirmation(access);
        String connected = confirmation.walsenderPids(primary);
        Lsn marker = new Marking(access).rewrite(primary, next.epoch());
        Set<String> named = new TreeSet<>(next.voters());
        named.addAll(topology.voters());
        return confirmation.confirmOrTerminateLaggards(primary, next, named, marker, connected);
    }

    /**
     * Returns whether commits will wait for standbys once {@code synchronous_standby_names} is set.
     * This must be tested if the setting may have been empty [T1].
     */
    private boolean commitsWait(ControlSession primary, Topology topology) throws NodeException {
        boolean mayBeEmpty =
                !weakestRule(topology).synchronous()
                        || topology.ruleWasEdited()
                        || WaitProof.needed(primary);
        return !mayBeEmpty || new WaitProof(access).blockCommitsAndVerifyWait(primary);
    }

    private static QuorumRule weakestRule(Topology topology) {
        return Collections.min(topology.appliedRules(), Comparator.comparingInt(QuorumRule::n));
    }
}
