package io.pgbaton.lab.chaos;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.chaos.RoundResult.Injected;
import io.pgbaton.lab.chaos.RoundResult.Outcome;
import io.pgbaton.lab.chaos.fault.ClusterRoles;
import io.pgbaton.lab.chaos.fault.Fault;
import io.pgbaton.lab.chaos.fault.FaultKind;
import io.pgbaton.lab.chaos.fault.Faults;
import io.pgbaton.lab.chaos.fault.PendingStarts;
import io.pgbaton.lab.chaos.fault.PlannedFault;
import io.pgbaton.lab.chaos.history.History;
import io.pgbaton.lab.chaos.history.HistoryJudge;
import io.pgbaton.lab.chaos.history.HistoryJudgement;
import io.pgbaton.lab.chaos.history.Violation;
import io.pgbaton.lab.chaos.history.Violation.Kind;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadReport;
import io.pgbaton.lab.server.Secrets.Role;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One round of a chaos run: starts the clients, injects and removes the faults, waits for the
 * cluster to recover, and verifies the history. Requires a healthy cluster. Single use.
 */
final class Round {
    private static final Duration SERVICE = Duration.ofSeconds(30);
    private static final int LISTS_PER_ROUND = 10_000;

    private final Lab lab;
    private final int number;
    private final List<PlannedFault> planned;
    private final EarlierRounds earlierRounds;
    private final PendingStarts pendingStarts;
    private final EtcdJsonClient etcd;
    private final Path directory;
    private final List<Violation> violations = new ArrayList<>();

    /**
     * Creates a round.
     *
     * @param number the round number, starting at 1 and unique within a lab
     * @param pendingStarts the services still starting, shared by all rounds of the lab
     */
    Round(
            Lab lab,
            int number,
            List<PlannedFault> planned,
            EarlierRounds earlierRounds,
            PendingStarts pendingStarts) {
        this.lab = lab;
        this.number = number;
        this.planned = planned;
        this.earlierRounds = earlierRounds;
        this.pendingStarts = pendingStarts;
        this.etcd = new EtcdJsonClient(lab);
        this.directory =
                lab.run().make(lab.run().folder().resolve("chaos").resolve("round-" + number));
    }

    /**
     * Runs the round.
     *
     * @throws LabFailure if the clients cannot start or a fault cannot be injected
     */
    RoundResult run(Publisher publisher) {
        pendingStarts.await(planned);
        Topology before = etcd.get(Key.topology(LabClusterFile.CLUSTER)).orElseThrow();
        try (History history = new History(directory.resolve("history.jsonl.gz"));
                TopologyWatch watch = new TopologyWatch(etcd, before, history::note);
                Load load =
                        Load.start(
                                lab,
                                () -> watch.topology().primary(),
                                publisher,
                                history,
                                number * LISTS_PER_ROUND)) {
            load.awaitBegin(SERVICE);
            ForecastCheck forecast =
                    new ForecastCheck(() -> LabAdoption.status(lab), history::note);
            forecast.record();
            ClusterRoles roles =
                    new ClusterRoles(
                            lab, before.primary(), decider(), pendingStarts, forecast::record);
            List<String> lost = new ArrayList<>();
            List<Injected> injected = new ArrayList<>();
            Set<String> broken = new HashSet<>();
            FaultSchedule schedule = new FaultSchedule();
            for (PlannedFault next : planned) {
                Fault fault = Faults.aim(next, roles);
                injected.add(new Injected(next, fault.target()));
                broken.addAll(fault.nodes());
                schedule.add(next, fault);
                // The forecast covers one failure at a time.
                fault.lost().filter(_ -> planned.size() == 1).ifPresent(lost::add);
            }
            boolean[] served = {false};
            Instant[] faultsEnded = {Instant.MIN};
            long begin = System.nanoTime();
            schedule.run(
                    history::note,
                    () -> !watch.topology().epoch().equals(before.epoch()) && load.served(),
                    () -> {
                        served[0] = load.served();
                        faultsEnded[0] = Instant.now();
                        lost.forEach(part ->
                                forecast.verify(part, () -> load.awaitService(SERVICE))
                                        .ifPresent(violations::add));
                    });
            Optional<Duration> healing = heal(load, history);
            LoadReport pooled = load.pooled(begin);
            LoadReport direct = load.direct(begin);
            history.note("inserts through the pool: " + pooled);
            history.note("direct inserts: " + direct);
            load.close();
            Topology after = watch.topology();
            Optional<HistoryJudgement> judgement = judge(history, load, after);
            List<Refusal> refusals = watch.refusals();
            violations.addAll(RefusalCheck.check(withoutOwnHold(refusals, before), broken));
            checkNeedlessFailover(before, after, faultsEnded[0]);
            return new RoundResult(
                    number,
                    injected,
                    outcome(healing.isPresent(), served[0], !refusals.isEmpty()),
                    refusals.stream().map(Refusal::veto).distinct().toList(),
                    before.primary().equals(after.primary())
                            ? Optional.empty()
                            : Optional.of(before.primary() + " to " + after.primary()),
                    pooled.writeGap(),
                    direct.writeGap(),
                    healing,
                    judgement,
                    violations,
                    directory);
        }
    }

    /** A failover in this round can set the hold, which then rightly refuses the next one. */
    private static List<Refusal> withoutOwnHold(List<Refusal> refusals, Topology before) {
        return refusals.stream()
                .filter(one -> !one.veto().equals("on-hold") || one.epoch().equals(before.epoch()))
                .toList();
    }

    private String decider() {
        return etcd.get(Key.decider(LabClusterFile.CLUSTER)).map(Member::id).orElseThrow();
    }

    /** Waits until the cluster is fully healthy and all clients are served. */
    private Optional<Duration> heal(Load load, History history) {
        long begin = System.nanoTime();
        try {
            new ClusterHealth(lab, etcd).await();
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            history.note("healthy after " + took.toMillis() + " ms");
            load.awaitService(SERVICE);
            return Optional.of(took);
        } catch (LabFailure e) {
            violations.add(
                    new Violation(
                            Kind.NOT_HEALED,
                            "%s; refusal: %s"
                                    .formatted(
                                            e.what(),
                                            etcd.get(Key.refusal(LabClusterFile.CLUSTER)))));
            return Optional.empty();
        }
    }

    /**
     * Reads the data on the primary, and compares it with the responses that the clients received.
     */
    private Optional<HistoryJudgement> judge(History history, Load load, Topology topology) {
        try (Connection primary = lab.node(topology.primary()).connect(Role.APP, "orders")) {
            Map<Integer, List<Long>> finals =
                    Lists.between(
                            primary, number * LISTS_PER_ROUND, (number + 1) * LISTS_PER_ROUND);
            HistoryJudgement judgement = HistoryJudge.judge(history.operations(), finals);
            violations.addAll(judgement.violations());
            violations.addAll(load.lostInserts(primary, SERVICE));
            earlierRounds.keep(finals, load.acknowledgedIds());
            return Optional.of(judgement);
        } catch (SQLException e) {
            violations.add(
                    new Violation(
                            Kind.NOT_HEALED,
                            "%s cannot be read: %s".formatted(topology.primary(), e.getMessage())));
            return Optional.empty();
        }
    }

    /**
     * Returns whether the last recovery began while the primary was restarted without etcd. The
     * last etcd member can still accept the journal for the killed primary, and commit it once the
     * others are back. The next decider then has to finish that recovery.
     */
    private boolean recoveryBeganWithoutEtcd(Instant faultsEnded) {
        return planned.stream().anyMatch(fault -> fault.kind() == FaultKind.RESTART_WITHOUT_ETCD)
                && etcd.get(Key.recovery(LabClusterFile.CLUSTER))
                        .filter(journal -> journal.began().isBefore(faultsEnded))
                        .isPresent();
    }

    private void checkNeedlessFailover(Topology before, Topology after, Instant faultsEnded) {
        if (!before.epoch().equals(after.epoch())
                && planned.stream().noneMatch(fault -> fault.kind().mayMove())
                && !recoveryBeganWithoutEtcd(faultsEnded)) {
            violations.add(
                    new Violation(
                            Kind.NEEDLESS_FAILOVER,
                            "from epoch %s (%s) to %s (%s): %s"
                                    .formatted(
                                            before.epoch(),
                                            before.primary(),
                                            after.epoch(),
                                            after.primary(),
                                            after.why())));
        }
    }

    private static Outcome outcome(boolean healed, boolean served, boolean refused) {
        if (!healed) {
            return Outcome.STUCK;
        }
        if (served) {
            return Outcome.RECOVERED;
        }
        return refused ? Outcome.REFUSED : Outcome.WAITED;
    }
}
