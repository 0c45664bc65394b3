package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.SwitchoverReport;
import io.pgbaton.cluster.domain.SwitchoverRequest;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Fence;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.connect.node.IdentifyingDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.domain.Veto;
import io.pgbaton.coordinator.journal.JournalBook;
import io.pgbaton.coordinator.recovery.Adoption;
import io.pgbaton.coordinator.recovery.FollowerRepair;
import io.pgbaton.coordinator.recovery.GivenUp;
import io.pgbaton.coordinator.recovery.NodeAccess;
import io.pgbaton.coordinator.recovery.NotRepointed;
import io.pgbaton.coordinator.recovery.Outcome;
import io.pgbaton.coordinator.recovery.PoolPauses;
import io.pgbaton.coordinator.recovery.Recovery;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.coordinator.recovery.SqlFence;
import io.pgbaton.coordinator.recovery.Switchover;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.coordinator.upkeep.RuleChange;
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
 * One thing that a decider does, by the production code.
 *
 * @param cluster whose
 * @param token of the decider
 * @param what which
 * @param node which node it is about; empty where that does not matter
 * @param rule the rule to change to, as its names, or what {@link SiteTasks} needs; empty where
 *     that does not matter
 * @param patient whether stragglers are waited for
 * @param theirs the other site's topology, which is to be followed; null where that does not matter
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

    /** What a decider does, as {@code StreamingEngine} and {@code StreamingMaintenance} do it. */
    enum What {
        ADOPT,
        RECOVER,
        RESUME,
        ABANDON,
        SWITCH_OVER,
        REPAIR,
        CHANGE_RULE,
        FENCE_STRAY,
        /** A node is on the line again: it need not be recloned any more. */
        ARRIVED,
        /** The suspicion, bound to the decider's lease. */
        SUSPECT,
        /** This and the rest: as {@code SiteEngine} does it. */
        GIVE,
        KEEP,
        AWAIT,
        STOP_AWAITING,
        TAKE,
        REPLACED,
        FOLLOW,
        /** Of a site that does not serve, in the name of the node's own promise. */
        FENCE_OWN;

        private static final Set<What> BESIDE = EnumSet.of(REPAIR, FENCE_STRAY, SUSPECT, FENCE_OWN);

        /** Whether it is done on the decider's own thread, one at a time. */
        boolean main() {
            return !BESIDE.contains(this);
        }

        /** Whether it writes to the store, by what it read there. */
        boolean writes() {
            return main() || this == SUSPECT;
        }
    }

    /** Runs it to its end; how it ended. */
    String run(Run run) {
        try {
            JournalBook book =
                    new JournalBook(
                            run.store(),
                            WorldSetup.CLUSTER,
                            new Fence(Key.decider(WorldSetup.CLUSTER), token),
                            step -> {});
            book.under(cluster.spec);
            book.load();
            Object ended = decide(run, book);
            if (ended instanceof Outcome outcome) {
                tell(book, outcome);
            }
            return String.valueOf(ended);
        } catch (NodeException | GivenUp | RuntimeException e) {
            return e.getClass().getSimpleName() + ": " + e.getMessage();
        }
    }

    private @Nullable Object decide(Run run, JournalBook book) throws NodeException, GivenUp {
        RecoveryContext context = context(run);
        if (what == What.ADOPT) {
            return new Adoption(context, book).adopt();
        }
        Topology topology = book.topology().orElseThrow();
        NodeAccess access = context.access(new Promise(topology.epoch(), token));
        return switch (what) {
            case ADOPT -> throw new IllegalStateException("it is adopted");
            case RECOVER -> new Recovery(context, book).begin(topology.primary(), "the model");
            case RESUME -> resume(context, book, run);
            case ABANDON -> new Recovery(context, book).abandon(book.open().orElseThrow(), "lost");
            case SWITCH_OVER ->
                    new Switchover(context, book, pauses(run))
                            .begin(
                                    SwitchoverRequest.ask(
                                            "1", "the model", node, null, false, WorldSetup.NOW),
                                    new SwitchoverReport(topology.primary(), node, List.of()));
            case REPAIR -> repair(access, topology, book);
            case CHANGE_RULE -> new RuleChange(access, book).to(topology, next(topology), "asked");
            case FENCE_STRAY -> new SqlFence(access).fence(node, () -> true);
            case ARRIVED -> {
                book.recloned(node);
                yield "arrived";
            }
            case SUSPECT -> {
                book.notices().suspicion(suspicion(topology), token);
                yield "suspected";
            }
            case GIVE, KEEP, AWAIT, STOP_AWAITING, TAKE, REPLACED, FOLLOW, FENCE_OWN ->
                    SiteTasks.run(this, context, book, pauses(run));
        };
    }

    /** What it refuses, as {@code Refusals} has it; {@code node prepare} goes by it. */
    private static void tell(JournalBook book, Outcome outcome) {
        switch (outcome) {
            case Outcome.Sealed sealed -> {
                if (book.notices().refusal().isPresent()) {
                    book.notices().refusal(null);
                }
            }
            case Outcome.GivenUp givenUp -> {}
            case Outcome.Refused(Veto veto, Map<String, String> nodes) ->
                    refuse(book, book.topology().orElseThrow().epoch().next(), veto, nodes);
            case Outcome.Open(Veto veto, String reason, Map<String, String> nodes) ->
                    refuse(book, book.open().orElseThrow().epoch(), veto, nodes);
        }
    }

    /** Once, and without its words: nobody decides by them. */
    private static void refuse(
            JournalBook book, Epoch epoch, Veto veto, Map<String, String> against) {
        Map<String, String> nodes = new TreeMap<>();
        against.keySet().forEach(node -> nodes.put(node, ""));
        Refusal refusal = new Refusal(epoch, veto.label(), "", nodes, WorldSetup.NOW);
        if (!book.notices().refusal().equals(Optional.of(refusal))) {
            book.notices().refusal(refusal);
        }
    }

    /** What has left the line is put on record by the decider's own thread. */
    private String repair(NodeAccess access, Topology topology, JournalBook book) {
        NotRepointed objection = new FollowerRepair(access, topology).repair(node);
        if (objection != null && objection.offLine() && !cluster.spec.isFar(node)) {
            book.toReclone(topology.epoch(), List.of(node));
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

    private Object resume(RecoveryContext context, JournalBook book, Run run) {
        Journal open = book.open().orElseThrow();
        return open.kind() == Journal.Kind.SWITCHOVER
                ? new Switchover(context, book, pauses(run)).resume(open)
                : new Recovery(context, book).resume(open);
    }

    private static PoolPauses pauses(Run run) {
        return new PoolPauses(run.store(), WorldSetup.CLUSTER);
    }

    private DurabilityRule next(Topology topology) {
        return WorldSetup.rule(
                topology.epoch().number(),
                topology.primary(),
                rule.subList(1, rule.size()),
                Integer.parseInt(rule.getFirst()));
    }

    /**
     * Time stands still in it. What is waited for without end the model answers when it is so;
     * bounds that a step survives are one look long, and the model decides when that is.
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
        return new RecoveryContext(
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
