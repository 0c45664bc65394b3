package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.connect.node.IdentifyingDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.TestContexts;
import io.pgbaton.coordinator.domain.DrainPlan;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalStore;
import io.pgbaton.coordinator.maintenance.RuleChange;
import io.pgbaton.coordinator.recovery.Adoption;
import io.pgbaton.coordinator.recovery.FollowerRepair;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.NotRepointed;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.Recovery;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.SqlFence;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.coordinator.recovery.switchover.PoolPauses;
import io.pgbaton.coordinator.recovery.switchover.Switchover;
import io.pgbaton.coordinator.recovery.switchover.SwitchoverAborted;
import io.pgbaton.coordinator.recovery.switchover.TransactionDrain;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One operation of a decider, which runs the production code.
 *
 * @param cluster the cluster or site
 * @param token the decider's token
 * @param what the kind of operation
 * @param node the node that it applies to, or empty if irrelevant
 * @param rule the target rule as n followed by the voters, or the arguments for {@link SiteTasks};
 *     empty if irrelevant
 * @param patient whether a revocation waits for slower standbys, and a failover that cannot restore
 *     writes waits for the old primary
 * @param theirs the other site's topology to follow, or null if irrelevant
 */
record Task(
        Cluster cluster,
        long token,
        What what,
        String node,
        List<String> rule,
        boolean patient,
        @Nullable Topology theirs) {

    private static final Duration FOR_EVER = Duration.ofDays(1);
    private static final Duration ONE_LOOK = Duration.ofNanos(1);

    Task(Cluster cluster, long token, What what, String node, List<String> rule, boolean patient) {
        this(cluster, token, what, node, rule, patient, null);
    }

    /**
     * The operations of a decider, as {@code StreamingEngine} and {@code StreamingMaintenance}
     * perform them.
     */
    enum What {
        ADOPT,
        RECOVER,
        RESUME,
        ABANDON,
        SWITCH_OVER,
        REPAIR,
        CHANGE_RULE,
        /** Sets {@code synchronized_standby_slots} on the sealed primary. */
        LIST_SLOTS,
        FENCE_STRAY,
        /** Removes a node from the reclone list, because it follows the primary again. */
        ARRIVED,
        /** Writes a suspicion, attached to the decider's lease. */
        SUSPECT,
        /** This operation and the following ones are those of {@code SiteEngine}. */
        GIVE,
        KEEP,
        AWAIT,
        STOP_AWAITING,
        TAKE,
        REPLACED,
        FOLLOW,
        /** Fences a node of a site that is not active, using the node's own promise. */
        FENCE_OWN;

        private static final Set<What> BESIDE = EnumSet.of(REPAIR, FENCE_STRAY, SUSPECT, FENCE_OWN);

        /**
         * Returns whether the operation runs on the decider's main thread, which runs one at a
         * time.
         */
        boolean main() {
            return !BESIDE.contains(this);
        }

        /** Returns whether the operation writes to etcd, based on what it has read there. */
        boolean writes() {
            return main() || this == SUSPECT;
        }
    }

    /** Runs the task to completion, and returns its result. */
    String run(Run run) {
        try {
            JournalStore journalStore =
                    new JournalStore(
                            run.store(),
                            WorldSetup.CLUSTER,
                            new LeaderGuard(Key.decider(WorldSetup.CLUSTER), token),
                            step -> {});
            journalStore.restrictEpochsToSite(cluster.spec);
            journalStore.load();
            Object ended = decide(run, journalStore);
            if (ended instanceof Outcome outcome) {
                recordOutcome(journalStore, outcome);
            }
            return String.valueOf(ended);
        } catch (NodeException | SwitchoverAborted | RuntimeException e) {
            return e.getClass().getSimpleName() + ": " + e.getMessage();
        }
    }

    private @Nullable Object decide(Run run, JournalStore journalStore)
            throws NodeException, SwitchoverAborted {
        RecoveryContext context = context(run);
        if (what == What.ADOPT) {
            return new Adoption(context, journalStore).adopt();
        }
        Topology topology = journalStore.topology().orElseThrow();
        NodeAccess access = context.access(new Promise(topology.epoch(), token));
        return switch (what) {
            case ADOPT -> throw new IllegalStateException("it is adopted");
            case RECOVER ->
                    new Recovery(context, journalStore, patient)
                            .begin(topology.primary(), "the model");
            case RESUME -> resume(context, journalStore, run);
            case ABANDON ->
                    new Recovery(context, journalStore)
                            .abandon(journalStore.openJournal().orElseThrow(), "lost");
            case SWITCH_OVER ->
                    new Switchover(context, journalStore, pauses(run))
                            .begin(
                                    SwitchoverRequest.request(
                                            "1", "the model", node, null, false, WorldSetup.NOW),
                                    new SwitchoverReport(topology.primary(), node, List.of()),
                                    drain(context));
            case REPAIR -> repair(access, topology, journalStore);
            case CHANGE_RULE ->
                    new RuleChange(access, journalStore)
                            .changeTo(topology, next(topology), "asked");
            case LIST_SLOTS ->
                    new RuleChange(access, journalStore).applySynchronizedSlots(topology);
            case FENCE_STRAY -> new SqlFence(access).fence(node, () -> true);
            case ARRIVED -> {
                journalStore.removeFromRecloneLists(node);
                yield "arrived";
            }
            case SUSPECT -> {
                journalStore.notices().writeSuspicion(suspicion(topology), token);
                yield "suspected";
            }
            case GIVE, KEEP, AWAIT, STOP_AWAITING, TAKE, REPLACED, FOLLOW, FENCE_OWN ->
                    SiteTasks.run(this, context, journalStore, pauses(run));
        };
    }

    /**
     * Stores or clears the refusal as {@code Refusals} does, because {@code node prepare} reads it.
     */
    private static void recordOutcome(JournalStore journalStore, Outcome outcome) {
        switch (outcome) {
            case Outcome.Sealed sealed -> {
                if (journalStore.notices().refusal().isPresent()) {
                    journalStore.notices().refusal(null);
                }
            }
            case Outcome.RolledBack givenUp -> {}
            case Outcome.Refused(Veto veto, Map<String, String> nodes) ->
                    refuse(
                            journalStore,
                            journalStore.topology().orElseThrow().epoch().next(),
                            veto,
                            nodes);
            case Outcome.Open(Veto veto, String reason, Map<String, String> nodes) ->
                    refuse(
                            journalStore,
                            journalStore.openJournal().orElseThrow().epoch(),
                            veto,
                            nodes);
        }
    }

    /**
     * Stores a refusal if it has changed. The texts are omitted, because no decision depends on
     * them.
     */
    private static void refuse(
            JournalStore journalStore, Epoch epoch, Veto veto, Map<String, String> against) {
        Map<String, String> nodes = new TreeMap<>();
        against.keySet().forEach(node -> nodes.put(node, ""));
        Refusal refusal = new Refusal(epoch, veto.label(), "", nodes, WorldSetup.NOW);
        if (!journalStore.notices().refusal().equals(Optional.of(refusal))) {
            journalStore.notices().refusal(refusal);
        }
    }

    /**
     * Repairs a standby, and puts it on the reclone list if it has diverged. The real decider does
     * the latter on its main thread.
     */
    private String repair(NodeAccess access, Topology topology, JournalStore journalStore) {
        NotRepointed objection = new FollowerRepair(access, topology).repair(node);
        if (objection != null && objection.diverged() && !cluster.spec.isRemote(node)) {
            journalStore.markForReclone(topology.epoch(), List.of(node));
        }
        return String.valueOf(objection);
    }

    private static Suspicion suspicion(Topology topology) {
        return new Suspicion(
                topology.epoch(),
                topology.primary(),
                WorldSetup.NOW,
                List.of(WorldSetup.VANTAGES.getFirst()));
    }

    private Object resume(RecoveryContext context, JournalStore journalStore, Run run) {
        Journal open = journalStore.openJournal().orElseThrow();
        return open.kind() == Journal.Kind.SWITCHOVER
                ? new Switchover(context, journalStore, pauses(run)).resume(open)
                : new Recovery(context, journalStore, patient).resume(open);
    }

    /** Returns a drain without a time limit. Clients are not modeled, so it never waits. */
    static TransactionDrain drain(RecoveryContext context) {
        return new TransactionDrain(context, new DrainPlan(FOR_EVER, FOR_EVER, false, null), null);
    }

    private static PoolPauses pauses(Run run) {
        return new PoolPauses(run.store(), WorldSetup.CLUSTER);
    }

    private QuorumRule next(Topology topology) {
        return WorldSetup.rule(
                topology.epoch().number(),
                topology.primary(),
                rule.subList(1, rule.size()),
                Integer.parseInt(rule.getFirst()));
    }

    /**
     * Returns a context in which time stands still. A wait whose timeout would fail the step is
     * unlimited, and the model responds when its condition is true. A wait whose timeout the step
     * survives lasts for one poll, and the model decides when that poll returns.
     */
    private RecoveryContext context(Run run) {
        Timing timing =
                new Timing(
                        FOR_EVER.multipliedBy(3),
                        Duration.ofSeconds(1),
                        FOR_EVER,
                        ONE_LOOK,
                        ONE_LOOK,
                        ONE_LOOK,
                        FOR_EVER,
                        patient ? FOR_EVER : Duration.ZERO);
        return TestContexts.recovery(
                cluster.spec,
                cluster.setup.copies()
                        ? new IdentifyingDialer(run.dialer(), () -> Copy.known(cluster))
                        : run.dialer(),
                step -> {},
                timing,
                event -> {},
                Clock.fixed(WorldSetup.NOW, ZoneOffset.UTC));
    }

    @Override
    public String toString() {
        if (cluster.setup.sites()) {
            return "%s at %s %s %s"
                    .formatted(
                            what.name().toLowerCase(Locale.ROOT),
                            cluster.site,
                            node,
                            rule.isEmpty() ? "" : rule)
                    .strip();
        }
        return what.name().toLowerCase(Locale.ROOT)
                + (node.isEmpty() ? "" : " " + node)
                + (rule.isEmpty() ? "" : " ANY " + rule.getFirst() + rule.subList(1, rule.size()));
    }
}
