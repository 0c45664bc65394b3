package io.pgbaton.coordinator.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.TimelineHistory;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.WalPosition;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.coordinator.domain.AbandonedEpochs;
import io.pgbaton.coordinator.domain.Branches;
import io.pgbaton.coordinator.domain.CandidateChoice;
import io.pgbaton.coordinator.domain.Mandate;
import io.pgbaton.coordinator.domain.Revoked;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Plays random sequences of candidates that are lost before their seal, on five to seven nodes, and
 * checks that each next candidate has every acknowledged commit. Only the choice is production code
 * here ({@link AbandonedEpochs}, {@link Branches}, {@link CandidateChoice}). That is fast enough
 * for the long sequences that {@link HistoriesTest} does not reach.
 */
class BranchesTest {

    private static final int HISTORIES = Integer.getInteger("model.branches", 5_000);
    private static final int EPOCHS = 6;
    private static final List<String> NAMES = List.of("p", "v", "w", "x", "y", "z", "u");
    private static final Map<Integer, ClusterSpec> SPECS = new HashMap<>();

    @Test
    void I5_shouldChooseACandidateWithEveryAcknowledgedCommit() {
        // Given
        int superseded = 0;
        int undecided = 0;

        for (int seed = 0; seed < HISTORIES; seed++) {
            // When
            History history = new History(seed, true).play();

            // Then
            assertThat(history.lost).as("seed %d: %s", seed, history.trace).isFalse();
            superseded += history.superseded;
            undecided += history.undecided;
        }
        System.out.printf(
                "%d histories, %d logs superseded, %d choices refused%n",
                HISTORIES, superseded, undecided);
        assertThat(superseded).isPositive();
    }

    /** Shows that V13 occurs without its fix. */
    @Test
    void shouldLoseACommitIfOnlyWalPositionsAreCompared() {

        assertThat(
                        IntStream.range(0, 100_000)
                                .anyMatch(seed -> new History(seed, false).play().lost))
                .isTrue();
    }

    private static final class History {

        private final Random random;
        private final boolean fixed;
        private final boolean rebuilds;
        private final ClusterSpec spec;
        private final Topology topology;
        private final Map<String, Wal> standbys = new TreeMap<>();
        private final List<EpochRecord> epochs = new ArrayList<>();
        private final List<Wal> acknowledged = new ArrayList<>();
        private final List<String> trace = new ArrayList<>();
        private Journal.@Nullable Candidate last;
        private Wal lastLog = Wal.first("p");
        private boolean lost;
        private int superseded;
        private int undecided;

        History(long seed, boolean fixed) {
            this.random = new Random(seed * 0x9E3779B97F4A7C15L);
            this.fixed = fixed;
            List<String> nodes = NAMES.subList(0, 5 + random.nextInt(3));
            this.spec =
                    SPECS.computeIfAbsent(
                            nodes.size(), _ -> WorldSetup.of(3, 1).named(nodes).spec());
            List<String> voters = nodes.subList(1, nodes.size() - random.nextInt(2));
            // A high n lets a recovery proceed without many of the voters, which makes competing
            // branches possible.
            int n = voters.size() - random.nextInt(random.nextInt(4) == 0 ? voters.size() : 2);
            this.rebuilds = random.nextInt(3) == 0;
            this.topology =
                    new Topology(
                            Epoch.FIRST,
                            "p",
                            WorldSetup.rule(1, "p", voters, n),
                            null,
                            1,
                            WorldSetup.NOW,
                            "");
            Wal first = lastLog;
            nodes.subList(1, nodes.size()).forEach(node -> standbys.put(node, first));
            lastLog = commits(first, 1, "p");
            replicate(topology.rule(), first);
        }

        History play() {
            for (int epoch = 2; epoch <= EPOCHS + 1 && !lost; epoch++) {
                Journal.Candidate before = last;
                if (before != null && random.nextInt(6) == 0) {
                    again(before, epoch);
                } else {
                    for (int tries = 0; tries < 4 && Objects.equals(last, before); tries++) {
                        recover(epoch);
                    }
                }
            }
            return this;
        }

        private void recover(int epoch) {
            List<Revoked> revoked =
                    standbys.entrySet().stream()
                            .filter(standby -> answers(standby.getValue()))
                            .map(standby -> revoked(standby.getKey(), standby.getValue()))
                            .toList();
            Branches.Check check =
                    voters -> {
                        Branches.Result result = new Branches(spec, topology, epochs).of(voters);
                        undecided += result.undecided() ? 1 : 0;
                        superseded += result.undecided() ? 0 : result.objections().size();
                        return result;
                    };
            CandidateChoice.Outcome choice =
                    CandidateChoice.choose(
                            spec,
                            new Epoch(epoch),
                            "p",
                            new AbandonedEpochs(topology, epochs).rules(revoked),
                            topology.rule().n(),
                            revoked,
                            Mandate.AUTOMATIC,
                            fixed ? check : Branches.Check.NONE,
                            Set.of());
            if (choice instanceof CandidateChoice.Outcome.Chosen(Journal.Candidate candidate)) {
                trace.add(
                        "%n%s of %s, after %s"
                                .formatted(
                                        candidate.rule(),
                                        revoked.stream().map(Revoked::node).toList(),
                                        standbys));
                Wal chosen = Objects.requireNonNull(standbys.remove(candidate.node()));
                lost = acknowledged.stream().anyMatch(commit -> !commit.within(chosen));
                lastLog =
                        commits(
                                chosen.then(Wal.Kind.PROMOTION, epoch, candidate.node()),
                                epoch,
                                candidate.node());
                serve(candidate, chosen);
            }
        }

        /** Nodes that followed a candidate are often lost together with it. */
        private boolean answers(Wal log) {
            return random.nextInt(10) < (log.timeline > 1 ? 6 : 9);
        }

        /** H3: the last candidate is back, and is chosen again under a wider rule. */
        private void again(Journal.Candidate before, int epoch) {
            QuorumRule rule =
                    AbandonedEpochs.widened(spec, before.rule(), new Epoch(epoch), _ -> true);
            trace.add("%n%s again".formatted(rule));
            serve(new Journal.Candidate(before.node(), rule, before.fork()), chosenWith(before));
        }

        private Wal chosenWith(Journal.Candidate candidate) {
            Wal log = lastLog;
            while (log.end() > candidate.fork().lsn().bytes()) {
                log = Objects.requireNonNull(log.before);
            }
            return log;
        }

        /**
         * Simulates the candidate's time as primary: it may write its marker, some standbys follow
         * it for a while, and then it is lost.
         */
        private void serve(Journal.Candidate candidate, Wal chosen) {
            int epoch = (int) candidate.rule().epoch().number();
            if (random.nextBoolean()) {
                lastLog =
                        commits(
                                lastLog.then(Wal.Kind.MARKER, epoch, candidate.node()),
                                epoch,
                                candidate.node());
            }
            replicate(candidate.rule(), chosen);
            rebuild(candidate.rule());
            Journal journal =
                    Journal.begin(
                                    new Epoch(epoch),
                                    1,
                                    Journal.Kind.FAILOVER,
                                    "p",
                                    "lost",
                                    WorldSetup.NOW)
                            .withCandidate(candidate, Map.of())
                            .withPhase(RecoveryPhase.SEALING)
                            .withStep(
                                    new Journal.Step(
                                            RecoveryPhase.SEALING.name(), WorldSetup.NOW, 0, null))
                            .withPhase(RecoveryPhase.ABANDONED);
            EpochRecord record =
                    new EpochRecord(
                            journal.epoch(),
                            EpochRecord.Outcome.ABANDONED,
                            candidate.rule(),
                            journal,
                            List.of());
            assertThat(record.mayHaveAcknowledged()).isTrue();
            epochs.add(record);
            last = candidate;
        }

        /** H5: once the marker is written, a voter that cannot follow may be re-cloned. */
        private void rebuild(QuorumRule rule) {
            if (rebuilds && lastLog.markedIn((int) rule.epoch().number())) {
                rule.voters().stream()
                        .filter(_ -> random.nextInt(5) == 0)
                        .forEach(node -> standbys.put(node, lastLog));
            }
        }

        private Wal commits(Wal from, int epoch, String writer) {
            Wal log = from;
            for (int left = random.nextInt(4); left > 0; left--) {
                log = log.then(Wal.Kind.COMMIT, epoch, writer);
            }
            return log;
        }

        /**
         * Lets standbys on the primary's WAL history receive a random part of its WAL, and records
         * the commits that enough voters have.
         */
        private void replicate(QuorumRule rule, Wal chosen) {
            Set<String> following = new TreeSet<>();
            int inFive = 1 + random.nextInt(7);
            boolean keepUp = random.nextBoolean();
            for (Map.Entry<String, Wal> standby : standbys.entrySet()) {
                Wal log = standby.getValue();
                boolean mayFollow =
                        log.within(lastLog)
                                && (!position(log).unmarkedPromotion() || !log.within(chosen));
                if (mayFollow && random.nextInt(5) < inFive) {
                    standby.setValue(
                            keepUp
                                    ? lastLog
                                    : lastLog.at(
                                            log.length
                                                    + random.nextInt(
                                                            lastLog.length - log.length + 1)));
                    following.add(standby.getKey());
                }
            }
            for (Wal record : lastLog.records()) {
                boolean own =
                        record.kind == Wal.Kind.COMMIT && record.writer.equals(rule.primary());
                if (own
                        && rule.acknowledgedBy(
                                following.stream()
                                        .filter(node ->
                                                record.within(
                                                        Objects.requireNonNull(standbys.get(node))))
                                        .toList())) {
                    acknowledged.add(record);
                }
            }
        }
    }

    private static Revoked revoked(String node, Wal log) {
        return new Revoked(
                node, position(log), new Lsn(log.end()), null, "7", 170011, false, List.of());
    }

    private static WalPosition position(Wal log) {
        Marker marker = Marker.NONE;
        for (Wal record : log.records()) {
            if (record.kind == Wal.Kind.MARKER) {
                marker =
                        new Marker(new Epoch(record.epoch), record.writer, new Lsn(record.start()));
            }
        }
        return new WalPosition(
                marker,
                TimelineHistory.parse(log.timeline, WalResponses.history(log, log.timeline)),
                new Lsn(log.end()));
    }
}
