package io.pgbaton.coordinator.maintenance;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.AlertKind;
import io.pgbaton.cluster.domain.alert.Severity;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.alerts.GrantsAlert;
import io.pgbaton.coordinator.alerts.MisroutedPoolAlert;
import io.pgbaton.coordinator.alerts.SchedulerWatch;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.context.BackgroundTasks;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.Relocation;
import io.pgbaton.coordinator.domain.Timers;
import io.pgbaton.coordinator.domain.evidence.Evidence;
import io.pgbaton.coordinator.domain.evidence.StreamingStandbys;
import io.pgbaton.coordinator.identity.DuplicateStandbys;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.ArchiveAccess;
import io.pgbaton.coordinator.recovery.FollowerRepair;
import io.pgbaton.coordinator.recovery.NotRepointed;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.SqlFence;
import io.pgbaton.operations.alerts.AlertClock;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Routine maintenance between recoveries. Fences any node other than the primary that accepts
 * writes. Revokes a standby that does not follow the primary in this epoch, compares it, and
 * repoints it (I13). Each such task runs on its own thread, so that failure detection never waits
 * for it. A recovery that begins in the meantime terminates the task's sessions (I11).
 */
public final class StreamingMaintenance implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(StreamingMaintenance.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

    /**
     * The interval for checking that etcd's leader is not on the primary's host. etcd rarely elects
     * a new leader.
     */
    private static final Duration LEADER_CHECK_INTERVAL = Duration.ofSeconds(15);

    private static final Duration MAX_ARCHIVE_INTERVAL = Duration.ofSeconds(30);
    private static final Duration SLOT_CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final Duration ARCHIVE_SLOT_CHECK_INTERVAL = Duration.ofSeconds(30);

    private static final Duration LOGIN_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MAX_TIMEOUT_CHECK_INTERVAL = Duration.ofMinutes(2);
    private static final Duration SCHEDULER_CHECK_INTERVAL = Duration.ofMinutes(1);

    /**
     * How long a standby must have been without an upstream before it is repointed. A lost upstream
     * may be the first sign of a failing primary. Repointing is then pointless, and the failover
     * needs exclusive access to the nodes.
     */
    private static final Duration REPOINT_DELAY = Duration.ofMillis(500);

    private final RecoveryContext context;
    private final Consumer<String> moveEtcdLeader;
    private final RejoinedNodes rejoinedNodes;
    private final HeldStandbys held;
    private final DelayedSlots slots = new DelayedSlots();
    private final ArchiveSlots archiveSlots = new ArchiveSlots();
    private final ArchiveCatchUps catchUps = new ArchiveCatchUps(System::nanoTime);
    private final WalSwitch walSwitch = new WalSwitch();
    private final ReplicationLoginChange logins = new ReplicationLoginChange();
    private final ReceiverTimeouts receiverTimeouts = new ReceiverTimeouts(System::nanoTime);
    private final NodeDialer dialer;
    private final NodeDialer routineDialer;
    private final RemovedNodeSlots removedSlots = new RemovedNodeSlots();
    private final QuorumRuleMaintenance rule;
    private final FailoverSlotMaintenance failoverSlots;
    private final GrantsAlert grants;
    private final ArchiveGrant archive;
    private final SchedulerWatch scheduler;
    private final MisroutedPoolAlert pools;
    private final ReadinessWatch readiness;
    private final DuplicateStandbys duplicates;
    private final Timers timers = new Timers(System::nanoTime);

    /**
     * The nodes that were found to have diverged, each with the epoch from whose primary it
     * diverged.
     */
    private final Map<String, Epoch> left = new ConcurrentHashMap<>();

    private Set<String> offLine = Set.of();
    private final BackgroundTasks tasks = new BackgroundTasks();

    public StreamingMaintenance(
            DeciderContext decider, RecoveryContext context, ReadinessWatch readiness) {
        this.context = context;
        this.dialer = decider.dialer();
        this.routineDialer = decider.routineLogins().limiting(dialer);
        this.moveEtcdLeader = decider.moveEtcdLeader();
        this.rejoinedNodes = new RejoinedNodes(decider.store(), context);
        this.held = new HeldStandbys(context, decider.restarts());
        this.rule = new QuorumRuleMaintenance(context);
        this.failoverSlots = new FailoverSlotMaintenance(context, tasks);
        this.grants = new GrantsAlert(context);
        this.archive = new ArchiveGrant(context);
        this.scheduler = new SchedulerWatch(decider.store(), context, System::nanoTime);
        this.pools = new MisroutedPoolAlert(decider.cached(), context, System::nanoTime);
        this.readiness = readiness;
        this.duplicates = new DuplicateStandbys(context, AlertClock.of(System::nanoTime));
    }

    /** Fences every node other than the primary that accepts writes, whatever the verdict. */
    public void fenceStrayPrimaries(
            JournalStore journalStore, Topology topology, Evidence evidence) {
        Promise promise = new Promise(topology.epoch(), journalStore.token());
        for (ClusterSpec.Node node : context.spec().nodes()) {
            boolean stray =
                    !node.name().equals(topology.primary())
                            && evidence.state(node.name())
                                    .filter(s -> !s.inRecovery() && !s.readOnly())
                                    .isPresent();
            if (stray) {
                tasks.runInBackground(
                        node.name(), RETRY_INTERVAL, () -> fence(promise, node.name()));
            }
        }
    }

    /**
     * Runs the routine maintenance and checks for the current primary. In particular, repoints
     * standbys that do not follow it, and keeps the quorum rule and {@code
     * synchronous_standby_names} up to date.
     */
    void maintain(JournalStore journalStore, Topology topology, Evidence evidence) {
        Promise promise = new Promise(topology.epoch(), journalStore.token());
        Set<String> following = StreamingStandbys.of(context.spec(), topology, evidence);
        following.forEach(node -> Alert.ofNode(context, node, AlertKind.STRAY_PRIMARY).clear());
        for (ClusterSpec.Node node : context.spec().nodes()) {
            if (Relocation.mustWait(context.spec(), topology, node.name(), evidence)) {
                continue;
            }
            if (node.name().equals(topology.primary())) {
                tasks.runInBackground(
                        "etcd-leader-" + node.name(),
                        LEADER_CHECK_INTERVAL,
                        () -> moveEtcdLeader.accept(node.host()));
            } else if (!following.contains(node.name())
                    && isRepointDue(node.name(), evidence)
                    && held.due(node.name(), topology.epoch())) {
                tasks.runInBackground(
                        node.name(), RETRY_INTERVAL, () -> follow(promise, topology, node.name()));
            } else if (following.contains(node.name())
                    && logins.isDue(context.spec(), node.name())) {
                tasks.runInBackground(
                        "login-" + node.name(),
                        LOGIN_INTERVAL,
                        () ->
                                logins.apply(
                                        context.withDialer(dialer).access(promise),
                                        topology,
                                        node.name()));
            }
        }
        maintainReceiverTimeouts(promise, topology.primary(), following, evidence);
        endCatchUps(promise, following, evidence);
        Set<String> heldOnLine = held.notDiverged(topology.epoch());
        heldOnLine.forEach(journalStore::removeFromRecloneLists);
        left.keySet().removeAll(heldOnLine);
        left.keySet().removeAll(following);
        left.values().removeIf(epoch -> !epoch.equals(topology.epoch()));
        offLine = Set.copyOf(left.keySet());
        journalStore.markForReclone(topology.epoch(), offLine);
        tasks.runInBackground(
                "delayed-slots",
                SLOT_CHECK_INTERVAL,
                () -> slots.maintain(context.access(promise), evidence));
        boolean upgrading =
                journalStore
                        .requests()
                        .majorUpgrade()
                        .filter(upgrade -> !upgrade.hasEnded())
                        .isPresent();
        tasks.runInBackground(
                "archive-slots",
                ARCHIVE_SLOT_CHECK_INTERVAL,
                () ->
                        archiveSlots.maintain(
                                context.access(promise),
                                topology.primary(),
                                upgrading,
                                node -> evidence.state(node).isPresent()));
        if (context.spec().backup() != null) {
            tasks.runInBackground(
                    "wal-switch",
                    WalSwitch.CHECK_INTERVAL,
                    () ->
                            walSwitch.check(
                                    context.withDialer(routineDialer).access(promise),
                                    topology.primary(),
                                    upgrading));
        }
        tasks.runInBackground(
                "removed-slots",
                SLOT_CHECK_INTERVAL,
                () -> removedSlots.drop(context.access(promise), topology));
        grants.check(evidence);
        duplicates.check(topology, evidence);
        if (archive.due(topology)) {
            tasks.retryInBackground(
                    "archive-" + topology.epoch(),
                    RETRY_INTERVAL,
                    MAX_ARCHIVE_INTERVAL,
                    () -> {
                        archive.grant(promise, topology);
                        return !archive.due(topology);
                    });
        }
        tasks.runInBackground("scheduler", SCHEDULER_CHECK_INTERVAL, scheduler::check);
        tasks.runInBackground("pools", RETRY_INTERVAL, () -> pools.check(topology));
        if (readiness.due()) {
            tasks.runInBackground(
                    "readiness",
                    RETRY_INTERVAL,
                    () -> readiness.check(promise, topology.primary()));
        }
        rejoinedNodes.checkForRejoins(journalStore, topology, following);
        failoverSlots.maintain(journalStore, evidence);
        rule.advanceRuleChange(journalStore, topology, evidence, following);
    }

    private void maintainReceiverTimeouts(
            Promise promise, String primary, Set<String> following, Evidence evidence) {
        for (ClusterSpec.Node node : context.spec().nodes()) {
            String name = node.name();
            boolean lagging = receiverTimeouts.isLagging(name, evidence);
            if (!name.equals(primary) && !following.contains(name)) {
                receiverTimeouts.forget(name);
            } else if (receiverTimeouts.isDue(name, promise.epoch(), lagging)) {
                tasks.retryInBackground(
                        "receiver-timeout-" + name,
                        RETRY_INTERVAL,
                        MAX_TIMEOUT_CHECK_INTERVAL,
                        () ->
                                receiverTimeouts.apply(
                                        context.withDialer(routineDialer).access(promise),
                                        name,
                                        lagging));
            }
        }
    }

    /** A standby that the archive does not help needs a base backup. */
    private void endCatchUps(Promise promise, Set<String> following, Evidence evidence) {
        for (ClusterSpec.Node declared : context.spec().nodes()) {
            String node = declared.name();
            ArchiveCatchUps.End end =
                    catchUps.due(
                            node,
                            promise.epoch(),
                            evidence.state(node).orElse(null),
                            following.contains(node));
            if (end != null && context.spec().backup() != null) {
                tasks.runInBackground(
                        "catch-up-" + node,
                        SLOT_CHECK_INTERVAL,
                        () -> {
                            try {
                                if (new ArchiveAccess(
                                                        context.withDialer(routineDialer)
                                                                .access(promise),
                                                        node)
                                                .disable()
                                        && end == ArchiveCatchUps.End.STALLED) {
                                    LOG.warnf(
                                            "the archive lacks WAL that a standby needs node=%s",
                                            node);
                                    left.put(node, promise.epoch());
                                }
                                catchUps.markEnded(node, end);
                            } catch (NodeException e) {
                                LOG.debugf(
                                        "cannot end the catch-up from the archive node=%s cause=%s",
                                        node, e.getMessage());
                            }
                        });
            }
        }
    }

    private boolean isRepointDue(String node, Evidence evidence) {
        boolean diverged =
                evidence.state(node).filter(StreamingStandbys::needsRepointing).isPresent();
        Duration lasts = timers.track(node, diverged ? true : null);
        return diverged && lasts.compareTo(REPOINT_DELAY) >= 0;
    }

    /**
     * Returns the standbys that were compared with the primary and recorded as unable to follow it
     * with their current data.
     */
    Set<String> diverged() {
        return offLine;
    }

    /** Returns the standbys that need no separate alert for not streaming. */
    Set<String> exemptFromAlert(Topology topology, Evidence evidence) {
        Set<String> all = new TreeSet<>(offLine);
        all.addAll(held.exemptFromAlert(topology.epoch(), evidence));
        return all;
    }

    /** Fences a node that accepts writes although it is not the primary, and raises an alert. */
    void fence(Promise promise, String node) {
        try {
            boolean fenced =
                    new SqlFence(context.access(promise)).fence(node, tasks::shouldContinue);
            LOG.warnf("stray primary detected node=%s fenced=%s", node, fenced);
            if (!fenced) {
                // The node is a standby by now, or this decider's term has ended.
                return;
            }
            Alert.ofNode(context, node, AlertKind.STRAY_PRIMARY)
                    .raise(
                            Severity.CRITICAL,
                            node
                                    + " accepted writes although it is not the primary, and has been fenced");
        } catch (NodeException e) {
            LOG.warnf("failed to fence stray primary node=%s cause=%s", node, e.getMessage());
            Alert.ofNode(context, node, AlertKind.STRAY_PRIMARY)
                    .raise(
                            Severity.CRITICAL,
                            "%s accepts writes although it is not the primary, and cannot be fenced (%s): stop it, or isolate it from clients"
                                    .formatted(node, e.getMessage()));
        }
    }

    private void follow(Promise promise, Topology topology, String node) {
        boolean before = held.repointed(node, topology.epoch());
        NotRepointed objection =
                held.repair(
                        new FollowerRepair(context.access(promise), topology),
                        topology.epoch(),
                        node);
        if (objection != null && objection.diverged()) {
            left.put(node, topology.epoch());
        }
        if (before && objection == null) {
            return;
        }
        LOG.infof(
                "repair of standby without upstream node=%s result=%s",
                node, objection == null ? "repointed to " + topology.primary() : objection);
    }

    @Override
    public void close() {
        tasks.close();
    }
}
