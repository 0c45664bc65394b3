package io.pgbaton.coordinator.upkeep;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.alerts.GrantsAlert;
import io.pgbaton.coordinator.alerts.PoolsBehind;
import io.pgbaton.coordinator.alerts.SchedulerWatch;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.context.Chores;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.domain.Evidence;
import io.pgbaton.coordinator.domain.Relocation;
import io.pgbaton.coordinator.domain.Since;
import io.pgbaton.coordinator.domain.StreamingStandbys;
import io.pgbaton.coordinator.identity.DuplicateStandbys;
import io.pgbaton.coordinator.journal.JournalBook;
import io.pgbaton.coordinator.readiness.ReadinessWatch;
import io.pgbaton.coordinator.recovery.FollowerRepair;
import io.pgbaton.coordinator.recovery.NotRepointed;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.SqlFence;
import io.pgbaton.operations.alerts.TellingPace;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Between recoveries: a node that takes writes and is not the primary is fenced; a standby that
 * follows nobody is revoked in this epoch, compared and sent to the primary (I13). Each on a thread
 * of its own, so that judging never waits for it; a recovery that begins meanwhile ends its
 * sessions (I11).
 */
public final class StreamingMaintenance implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(StreamingMaintenance.class);
    private static final String STRAY = "stray-primary";
    private static final Duration AGAIN = Duration.ofSeconds(2);

    /** etcd elects another leader seldom. */
    private static final Duration LEADER_AGAIN = Duration.ofSeconds(15);

    private static final Duration SLOTS_AGAIN = Duration.ofSeconds(5);

    private static final Duration SCHEDULER_AGAIN = Duration.ofMinutes(1);

    /**
     * Whoever has lost its upstream only just now may be the first sign of a primary that dies:
     * then nobody can be sent there, and a failover needs the nodes to itself.
     */
    private static final Duration ASTRAY = Duration.ofMillis(500);

    private final RecoveryContext context;
    private final Consumer<String> leaderAway;
    private final RejoinedNodes rejoinedNodes;
    private final HeldStandbys held;
    private final DelayedSlots slots = new DelayedSlots();
    private final RuleKeeping rule;
    private final GrantsAlert grants;
    private final ArchiveGrant archive;
    private final SchedulerWatch scheduler;
    private final PoolsBehind pools;
    private final ReadinessWatch readiness;
    private final DuplicateStandbys duplicates;
    private final Since since = new Since(System::nanoTime);

    /** Which node was found to have left the line of which epoch. */
    private final Map<String, Epoch> left = new ConcurrentHashMap<>();

    private Set<String> offLine = Set.of();
    private final Chores chores = new Chores();

    public StreamingMaintenance(
            DeciderContext decider, RecoveryContext context, ReadinessWatch readiness) {
        this.context = context;
        this.leaderAway = decider.leaderAway();
        this.rejoinedNodes = new RejoinedNodes(decider.store(), context);
        this.held = new HeldStandbys(context);
        this.rule = new RuleKeeping(context);
        this.grants = new GrantsAlert(context);
        this.archive = new ArchiveGrant(context);
        this.scheduler = new SchedulerWatch(decider.store(), context, System::nanoTime);
        this.pools = new PoolsBehind(decider.store(), context, System::nanoTime);
        this.readiness = readiness;
        this.duplicates = new DuplicateStandbys(context, TellingPace.of(System::nanoTime));
    }

    /** Whoever takes writes and is not the primary is fenced, whatever the verdict. */
    public void strays(JournalBook book, Topology topology, Evidence evidence) {
        Promise promise = new Promise(topology.epoch(), book.token());
        for (ClusterSpec.Node node : context.spec().nodes()) {
            boolean stray =
                    !node.name().equals(topology.primary())
                            && evidence.state(node.name())
                                    .filter(s -> !s.inRecovery() && !s.readOnly())
                                    .isPresent();
            if (stray) {
                chores.later(node.name(), AGAIN, () -> fence(promise, node.name()));
            }
        }
    }

    /**
     * While the primary is healthy: standbys follow it, the rule is whole, its names are the
     * rule's.
     */
    void healthy(JournalBook book, Topology topology, Evidence evidence) {
        Promise promise = new Promise(topology.epoch(), book.token());
        Set<String> following = StreamingStandbys.of(context.spec(), topology, evidence);
        following.forEach(node -> Alert.ofNode(context, node, STRAY).clear());
        for (ClusterSpec.Node node : context.spec().nodes()) {
            if (Relocation.mustWait(context.spec(), topology, node.name(), evidence)) {
                continue;
            }
            if (node.name().equals(topology.primary())) {
                chores.later(
                        "etcd-leader-" + node.name(),
                        LEADER_AGAIN,
                        () -> leaderAway.accept(node.host()));
            } else if (!following.contains(node.name())
                    && astray(node.name(), evidence)
                    && held.due(node.name(), topology.epoch())) {
                chores.later(node.name(), AGAIN, () -> follow(promise, topology, node.name()));
            }
        }
        Set<String> heldOnLine = held.onLine(topology.epoch());
        heldOnLine.forEach(book::recloned);
        left.keySet().removeAll(heldOnLine);
        left.keySet().removeAll(following);
        left.values().removeIf(epoch -> !epoch.equals(topology.epoch()));
        offLine = Set.copyOf(left.keySet());
        book.toReclone(topology.epoch(), offLine);
        chores.later(
                "delayed-slots",
                SLOTS_AGAIN,
                () -> slots.maintain(context.access(promise), evidence));
        grants.look(evidence);
        duplicates.check(topology, evidence);
        if (archive.due(topology)) {
            chores.later("archive", AGAIN, () -> archive.give(promise, topology));
        }
        chores.later("scheduler", SCHEDULER_AGAIN, scheduler::look);
        chores.later("pools", AGAIN, () -> pools.look(topology));
        if (readiness.due()) {
            chores.later("readiness", AGAIN, () -> readiness.look(promise, topology.primary()));
        }
        rejoinedNodes.healthy(book, topology, following);
        rule.healthy(book, topology, evidence, following);
    }

    private boolean astray(String node, Evidence evidence) {
        boolean astray = evidence.state(node).filter(StreamingStandbys::astray).isPresent();
        Duration lasts = since.lasts(node, astray ? true : null);
        return astray && lasts.compareTo(ASTRAY) >= 0;
    }

    /** The standbys that were compared, and are not on the primary's line: they are on record. */
    Set<String> offLine() {
        return offLine;
    }

    /** The standbys for which no alert is to say that they do not stream. */
    Set<String> accountedFor(Topology topology, Evidence evidence) {
        Set<String> all = new TreeSet<>(offLine);
        all.addAll(held.accountedFor(topology.epoch(), evidence));
        return all;
    }

    private void fence(Promise promise, String node) {
        try {
            LOG.warnf(
                    "stray primary: %s",
                    new SqlFence(context.access(promise)).fence(node, chores::wanted));
            Alert.ofNode(context, node, STRAY)
                    .open("critical", node + " took writes although it is not the primary: fenced");
        } catch (NodeException e) {
            LOG.warnf("stray primary not fenced node=%s cause=%s", node, e.getMessage());
            Alert.ofNode(context, node, STRAY)
                    .open(
                            "critical",
                            "%s takes writes although it is not the primary, and cannot be fenced (%s): stop it, or cut it off from clients"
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
        if (objection != null && objection.offLine()) {
            left.put(node, topology.epoch());
        }
        if (before && objection == null) {
            return;
        }
        LOG.infof(
                "standby without upstream node=%s %s",
                node, objection == null ? "sent to " + topology.primary() : objection);
    }

    @Override
    public void close() {
        chores.close();
    }
}
