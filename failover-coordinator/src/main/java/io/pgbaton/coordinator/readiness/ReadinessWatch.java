package io.pgbaton.coordinator.readiness;

import io.pgbaton.cluster.domain.Promise;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.coordinator.context.Alert;
import io.pgbaton.coordinator.domain.finding.Forecast;
import io.pgbaton.coordinator.recovery.RecoveryContext;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.operations.readiness.Defect;
import io.pgbaton.operations.readiness.FitnessReader;
import io.pgbaton.operations.readiness.NodeFitness;
import io.pgbaton.operations.readiness.NodeProfile;
import io.pgbaton.operations.readiness.Readiness;
import io.pgbaton.operations.readiness.ReplicationLogins;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Looks now and then, while all is well, at what a failover will need of each node, tries what it
 * will do there ({@link Rehearsal}), and calls a person where something is missing. What was found
 * is looked at again soon: it is told once it was found twice, so that a file that is being written
 * calls nobody, and is over once it was missed twice, so that what comes and goes is one alert.
 */
public final class ReadinessWatch {

    /** An alert is due within a minute: two looks, and the time they take. */
    private static final Duration EVERY = Duration.ofSeconds(30);

    private static final Duration SOON = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final String TOO_MANY = "53300";

    /** Who has not answered so often is down, and not only busy. */
    private static final int GONE = 2;

    private final RecoveryContext context;
    private final LongSupplier nanos;
    private final FitnessReader reader;
    private final CrossChecks across;
    private final Alert alert;
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();
    private volatile Found last;

    /** Somebody asks for a new look before its time has come. */
    private volatile boolean wanted;

    private @Nullable Object question;
    private long askedAt;

    /**
     * What a look has found.
     *
     * @param at when it began; in nanoseconds
     * @param holds for how long nobody looks again
     */
    private record Found(Readiness readiness, ReplicationLogins logins, long at, Duration holds) {}

    /**
     * What is known of a node.
     *
     * @param fitness null: it could never be asked
     * @param tried what came of what was tried there last
     * @param missed how often it has not answered since
     */
    private record Seen(@Nullable NodeFitness fitness, List<Defect> tried, int missed) {

        Seen refusing(Defect defect) {
            return new Seen(fitness, List.of(defect), 0);
        }

        boolean lacksRights() {
            return fitness != null && !fitness.grants().suffice();
        }

        /** Of one that does not answer it is still true what its files said: it may be why. */
        Seen missedAgain() {
            NodeFitness known = fitness;
            if (known != null && missed >= GONE) {
                known = known.away();
            }
            return new Seen(known, tried, missed + 1);
        }
    }

    /** Without a check of the logins through the pools, for a site that follows. */
    public ReadinessWatch(RecoveryContext context, LongSupplier nanos) {
        this(context, nanos, List::of);
    }

    /**
     * @param pools what the health-monitors have just seen of the pools
     */
    public ReadinessWatch(
            RecoveryContext context, LongSupplier nanos, Supplier<List<PoolObserved>> pools) {
        this.across = new CrossChecks(context, nanos, pools);
        this.context = context;
        this.nanos = nanos;
        this.reader = new FitnessReader(PATIENCE);
        this.alert = Alert.ofCluster(context, "not-ready");
        this.last =
                new Found(Readiness.GOOD, ReplicationLogins.NONE, nanos.getAsLong(), Duration.ZERO);
    }

    public boolean due() {
        return wanted || age() >= last.holds().toNanos();
    }

    /** What was found last. */
    public Readiness now() {
        return last.readiness();
    }

    /** A forecast of the next failover, corrected by what was found last. */
    public Forecast.Succession qualified(Forecast.Succession succession) {
        Found found = last;
        return Forecast.qualified(succession, found.readiness(), found.logins());
    }

    /** Whether somebody has looked since this was asked first; if not, it is done soon. */
    public boolean isNewerThan(Object asked) {
        if (!asked.equals(question)) {
            question = asked;
            askedAt = nanos.getAsLong();
        }
        boolean newer = !last.holds().isZero() && last.at() - askedAt >= 0;
        wanted = !newer;
        return newer;
    }

    private long age() {
        return nanos.getAsLong() - last.at();
    }

    /**
     * Looks.
     *
     * @param promise the sealed epoch's, with the decider's token
     * @param primary that epoch's
     */
    public void look(Promise promise, String primary) {
        long began = nanos.getAsLong();
        boolean awaited = wanted;
        Map<String, NodeProfile> answering = new ConcurrentHashMap<>();
        ClusterSpec spec = context.spec();
        Rehearsal rehearsal = new Rehearsal(context, promise, primary);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (ClusterSpec.Node node : spec.nodes()) {
                threads.execute(
                        () ->
                                seen.compute(
                                        node.name(),
                                        (name, before) ->
                                                look(node, before, rehearsal, answering)));
            }
        }
        Map<String, NodeFitness> nodes = new TreeMap<>();
        List<Defect> tried = new ArrayList<>();
        new TreeMap<>(seen)
                .forEach(
                        (name, now) -> {
                            if (now.fitness() != null) {
                                nodes.put(name, now.fitness());
                            }
                            tried.addAll(now.tried());
                        });
        ReplicationLogins logins = across.logins(answering.keySet(), primary);
        Readiness found =
                logins.addTo(Readiness.of(spec, nodes, tried, context.clock().instant()), spec)
                        .and(across.differences(answering, primary, awaited));
        Readiness before = last.readiness();
        tell(before, found);
        boolean calm = found.defects().isEmpty() && before.defects().isEmpty();
        last = new Found(found, logins, began, calm ? EVERY : SOON);
        wanted = false;
    }

    private void tell(Readiness before, Readiness found) {
        if (found.defects().isEmpty()) {
            if (before.defects().isEmpty()) {
                alert.clear();
            }
        } else if (!before.defects().isEmpty()) {
            alert.open(
                    before.isCritical() && found.isCritical() ? "critical" : "warning",
                    String.join("; ", found.told()));
        }
    }

    /** That a node is down is told by others. */
    private Seen look(
            ClusterSpec.Node node,
            @Nullable Seen before,
            Rehearsal rehearsal,
            Map<String, NodeProfile> answering) {
        Seen known = before == null ? new Seen(null, List.of(), 0) : before;
        try {
            NodeFitness fitness = reader.read(context.dialer(), context.spec(), node);
            answering.put(node.name(), fitness.profile());
            known = new Seen(fitness, known.tried(), 0);
            // Where rights are missing, it is known what it refuses.
            List<Defect> tried =
                    known.lacksRights()
                            ? List.of()
                            : rehearsal.on(node.name()).orElse(known.tried());
            return new Seen(known.fitness(), tried, 0);
        } catch (NodeException e) {
            return switch (e.kind()) {
                case REJECTED, NOT_DIALLED -> known.refusing(shut(node.name(), e));
                case SQL -> known.refusing(rehearsal.refusal(node.name(), e));
                default -> known.missedAgain();
            };
        }
    }

    private Defect shut(String node, NodeException e) {
        String user = context.spec().credentials().control().user();
        return Defect.stuck(
                node, "does not let %s in: %s%s".formatted(user, e.getMessage(), cure(e)));
    }

    private static String cure(NodeException e) {
        return TOO_MANY.equals(e.sqlState())
                ? "; where max_connections are used up, no more clients get in either: end idle sessions (pg_stat_activity), or raise that limit, and set reserved_connections = 1"
                : "";
    }
}
