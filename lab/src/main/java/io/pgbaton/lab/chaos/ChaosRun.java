package io.pgbaton.lab.chaos;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.LabPlan;
import io.pgbaton.lab.SmallDisk;
import io.pgbaton.lab.chaos.RoundResult.Outcome;
import io.pgbaton.lab.chaos.fault.FaultKind;
import io.pgbaton.lab.chaos.fault.Faults;
import io.pgbaton.lab.chaos.fault.PendingStarts;
import io.pgbaton.lab.chaos.fault.PlannedFault;
import io.pgbaton.lab.chaos.history.Violation;
import io.pgbaton.lab.chaos.history.Violation.Kind;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.BusyLoad;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.host.RunFolder;
import io.pgbaton.lab.server.Secrets.Role;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Executes a fault plan round by round. If the cluster does not recover, its lab is shut down, the
 * logs are kept, and the plan continues on a new lab. Any thread can read the results so far at any
 * time.
 */
public final class ChaosRun {
    /** The number of rounds between verifications of all writes that were ever acknowledged. */
    private static final int ROUNDS_PER_VERIFICATION = 25;

    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(15);

    private final Supplier<Lab> labs;
    private final FaultPlan plan;
    private final ChaosListener listener;
    private final List<RoundResult> results = new CopyOnWriteArrayList<>();
    private final List<Violation> additional = new CopyOnWriteArrayList<>();
    private final List<ChaosReport.NotInjected> notInjected = new CopyOnWriteArrayList<>();
    private volatile boolean stopped;

    /**
     * Creates a run.
     *
     * @param labs starts a complete lab whose cluster has not been adopted yet; this class closes
     *     it
     * @param listener receives the result of each round
     */
    public ChaosRun(Supplier<Lab> labs, FaultPlan plan, ChaosListener listener) {
        this.labs = labs;
        this.plan = plan;
        this.listener = listener;
    }

    /** Runs all planned rounds, or until {@link #stop} is called. */
    public ChaosReport run() {
        int next = 0;
        while (next < plan.rounds().size() && !stopped) {
            try (Lab lab = labs.get()) {
                if (plan.has(FaultKind.DISK_FULL)
                        && Faults.obstacle(FaultKind.DISK_FULL, lab).isEmpty()) {
                    lab.nodes().forEach(node -> SmallDisk.under(lab, node.name()));
                }
                LabAdoption.adopt(lab, LabClusterFile.DEFAULT_BLOCK);
                if (lab.plan().has(LabPlan.Extra.BUSY)) {
                    BusyLoad.prepare(lab);
                }
                lab.settle(SETTLE_TIMEOUT);
                try (BusyLoad _ = BusyLoad.start(lab)) {
                    next = on(lab, next);
                }
            }
        }
        return report();
    }

    /** Returns the results so far. */
    public ChaosReport report() {
        return new ChaosReport(plan.seed(), results, additional, notInjected);
    }

    /**
     * Stops the run because the lab is being shut down externally. The result of the current round
     * is discarded.
     */
    public void stop() {
        stopped = true;
    }

    /** Returns whether {@link #stop} was called. */
    public boolean stopped() {
        return stopped;
    }

    /**
     * Runs rounds on one lab until the plan ends or the cluster is stuck, and returns the index of
     * the next round.
     */
    private int on(Lab lab, int first) {
        EarlierRounds earlierRounds = new EarlierRounds();
        PendingStarts pendingStarts = new PendingStarts();
        EtcdJsonClient etcd = new EtcdJsonClient(lab);
        new ClusterHealth(lab, etcd).await();
        Publisher publisher = Publisher.start(lab, lab.primary().orElseThrow());
        for (int i = first; i < plan.rounds().size(); i++) {
            List<PlannedFault> faults = injectable(lab, i);
            if (faults.isEmpty()) {
                continue;
            }
            RoundResult result;
            try {
                LabAdoption.acknowledgeFailovers(lab);
                result = new Round(lab, i + 1, faults, earlierRounds, pendingStarts).run(publisher);
            } catch (RuntimeException e) {
                failed(lab, i, e);
                return i + 1;
            }
            if (stopped) {
                return i;
            }
            results.add(result);
            if (!result.clean()) {
                keep(lab, plan.seed(), result, etcd);
            }
            listener.ended(result);
            if (result.outcome() == Outcome.STUCK) {
                return i + 1;
            }
            if ((i + 1) % ROUNDS_PER_VERIFICATION == 0
                    && !verifyEarlierRounds(lab, earlierRounds, etcd)) {
                earlierRounds = new EarlierRounds();
            }
        }
        try {
            pendingStarts.awaitAll();
        } catch (LabFailure e) {
            failed(lab, plan.rounds().size() - 1, e);
        }
        verifyEarlierRounds(lab, earlierRounds, etcd);
        return plan.rounds().size();
    }

    /**
     * Returns the faults of a round that this lab can inject, and reports the others as skipped.
     */
    private List<PlannedFault> injectable(Lab lab, int round) {
        List<PlannedFault> faults = new ArrayList<>();
        for (PlannedFault fault : plan.rounds().get(round)) {
            Optional<String> obstacle = Faults.obstacle(fault.kind(), lab);
            if (obstacle.isEmpty()) {
                faults.add(fault);
            } else {
                var skipped = new ChaosReport.NotInjected(round + 1, fault.kind(), obstacle.get());
                notInjected.add(skipped);
                listener.skipped(skipped);
            }
        }
        return faults;
    }

    /** Reports a round that could not be completed, which leaves the cluster's state uncertain. */
    private void failed(Lab lab, int round, RuntimeException e) {
        if (stopped) {
            return;
        }
        lab.run().keep();
        found(
                new Violation(
                        Kind.NOT_HEALED,
                        "round %d %s: %s; logs: %s"
                                .formatted(
                                        round + 1,
                                        plan.rounds().get(round),
                                        e instanceof LabFailure reported ? reported.what() : e,
                                        RunFolder.seenFromOutside(lab.run().logs()))));
    }

    private void found(Violation violation) {
        additional.add(violation);
        listener.found(violation);
    }

    /**
     * Verifies that the data of all earlier rounds is still on the primary, and returns whether it
     * is.
     */
    private boolean verifyEarlierRounds(Lab lab, EarlierRounds earlierRounds, EtcdJsonClient etcd) {
        Topology topology = etcd.get(Key.topology(LabClusterFile.CLUSTER)).orElseThrow();
        List<Violation> missing;
        try (Connection primary = lab.node(topology.primary()).connect(Role.APP, "orders")) {
            missing = earlierRounds.check(primary);
        } catch (SQLException e) {
            missing =
                    List.of(
                            new Violation(
                                    Kind.NOT_HEALED,
                                    "%s cannot be read: %s"
                                            .formatted(topology.primary(), e.getMessage())));
        }
        if (stopped) {
            return true;
        }
        if (!missing.isEmpty()) {
            lab.run().keep();
        }
        missing.forEach(this::found);
        return missing.isEmpty();
    }

    /**
     * Writes the violations and etcd's state next to the round's history, and protects the run
     * directory from cleanup.
     */
    private static void keep(Lab lab, long seed, RoundResult result, EtcdJsonClient etcd) {
        lab.run().keep();
        Path file = result.folder().resolve("violations.txt");
        String text =
                """
                seed %d, round %d: %s
                %s

                topology: %s
                journal:  %s
                refusal:  %s
                logs:     %s
                """
                        .formatted(
                                seed,
                                result.number(),
                                result.injected(),
                                result.violations().stream()
                                        .map(Violation::toString)
                                        .collect(Collectors.joining("\n")),
                                etcd.get(Key.topology(LabClusterFile.CLUSTER)),
                                etcd.get(Key.recovery(LabClusterFile.CLUSTER)),
                                etcd.get(Key.refusal(LabClusterFile.CLUSTER)),
                                RunFolder.seenFromOutside(lab.run().logs()));
        RunFolder.writeAtomically(file, text);
    }
}
