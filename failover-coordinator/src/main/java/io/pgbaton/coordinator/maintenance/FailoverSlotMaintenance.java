package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.HigherPromiseException;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Sql;
import io.pgbaton.connect.retry.Backoff;
import io.pgbaton.coordinator.context.BackgroundTasks;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.NodeState;
import io.pgbaton.operations.readiness.FailoverSlots;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Maintains {@code synchronized_standby_slots} on all nodes between recoveries (I18), and drops the
 * slots that keep a standby from copying the primary's. Connects to a node only if the
 * health-monitors report that it needs a change.
 */
final class FailoverSlotMaintenance {

    private static final Logger LOG = Logger.getLogger(FailoverSlotMaintenance.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final Duration MAX_RETRY_INTERVAL = Duration.ofSeconds(30);

    private static final String DROP =
            "select pg_drop_replication_slot(slot_name) from pg_replication_slots"
                    + " where pg_is_in_recovery() and failover and not synced and not active and slot_name in ";

    private final RecoveryContext context;
    private final BackgroundTasks background;
    private final Timers timers = new Timers(System::nanoTime);
    private final Backoff retries = new Backoff(RETRY_INTERVAL, MAX_RETRY_INTERVAL);

    /** A change to one node. */
    @FunctionalInterface
    private interface Change {
        void apply(ControlSession control) throws NodeException;
    }

    FailoverSlotMaintenance(RecoveryContext context, BackgroundTasks background) {
        this.context = context;
        this.background = background;
    }

    /** Must run on the decider's thread, so that it cannot overlap with a change of the rule. */
    void maintain(JournalStore journal, Evidence evidence) {
        Topology topology = journal.topology().orElseThrow();
        NodeAccess access = context.access(new Promise(topology.epoch(), journal.token()));
        NodeState primary = evidence.state(topology.primary()).orElse(null);
        for (ClusterSpec.Node node : context.spec().nodes()) {
            NodeState state = evidence.state(node.name()).orElse(null);
            NodeState.LogicalDecoding decoding = state == null ? null : state.logicalDecoding();
            if (primary == null || state == null || decoding == null) {
                continue;
            }
            String loaded = decoding.synchronizedStandbySlots();
            boolean supported = FailoverSlots.isSupported(state.serverVersion());
            if (!FailoverSlots.areEnabled(context.spec())) {
                resetIfOwn(access, node.name(), loaded);
            } else if (supported && node.name().equals(topology.primary())) {
                maintainPrimary(new RuleChange(access, journal), topology, loaded);
            } else if (supported && state.inRecovery()) {
                maintainStandby(
                        access, node.name(), loaded, FailoverSlots.obsoleteOn(state, primary));
            }
        }
    }

    private void resetIfOwn(NodeAccess access, String node, String loaded) {
        if (FailoverSlots.isOwn(loaded)
                && !context.spec().parameters().containsKey(FailoverSlots.SETTING)) {
            inBackground(access, node, control -> control.reset(FailoverSlots.SETTING));
        }
    }

    private void maintainPrimary(RuleChange change, Topology topology, String loaded) {
        if (loaded.equals(FailoverSlots.settingFor(topology.rule()))) {
            retries.reset();
        } else if (topology.pending() == null && timers.isDue(this)) {
            timers.postpone(this, retries.next());
            try {
                if (!change.applySynchronizedSlots(topology)) {
                    LOG.warn(
                            "the control role may not set synchronized_standby_slots; run grants.sql again");
                }
            } catch (NodeException | HigherPromiseException e) {
                logFailure(topology.primary(), e);
            }
        }
    }

    private void maintainStandby(
            NodeAccess access, String node, String loaded, List<String> obsolete) {
        if (!FailoverSlots.isOwn(loaded)) {
            inBackground(
                    access,
                    node,
                    control -> control.set(FailoverSlots.SETTING, FailoverSlots.BLOCKED));
        } else if (!obsolete.isEmpty()) {
            inBackground(access, node, control -> control.execute(DROP + Sql.literals(obsolete)));
        }
    }

    private void inBackground(NodeAccess access, String node, Change change) {
        background.retryInBackground(
                "failover-slots-" + node,
                RETRY_INTERVAL,
                MAX_RETRY_INTERVAL,
                () -> applyIfFree(access, node, change));
    }

    private static boolean applyIfFree(NodeAccess access, String node, Change change) {
        try {
            Optional<ControlSession> free = access.openControlIfFree(node);
            if (free.isEmpty()) {
                return false;
            }
            try (ControlSession control = free.get()) {
                change.apply(control);
                control.reload();
                return true;
            }
        } catch (NodeException | HigherPromiseException e) {
            logFailure(node, e);
            return false;
        }
    }

    private static void logFailure(String node, Exception cause) {
        LOG.warnf("failed to maintain failover slots node=%s cause=%s", node, cause.getMessage());
    }
}
