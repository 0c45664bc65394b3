package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.WalPosition;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Corrects the order of WAL positions (I5) after two or more candidates were lost before their seal
 * (docs/design/failover.md, "Competing branches"). Each of them began its own branch of WAL,
 * possibly with the same timeline number. The furthest position can then be on the branch of an
 * earlier candidate, while a node with less WAL holds commits that a later candidate acknowledged
 * before its marker. Has no side effects.
 *
 * @param topology the sealed topology
 * @param epochs all recorded epochs
 */
public record Branches(ClusterSpec spec, Topology topology, Collection<EpochRecord> epochs) {

    /** Decides which revoked voters may be compared by position. */
    @FunctionalInterface
    public interface Check {

        /** A check that excludes no voter, for callers without an unsealed epoch. */
        Check NONE = _ -> new Result(Map.of(), false);

        Result of(Collection<Revoked> voters);
    }

    /**
     * The voters that must not be promoted although they have the furthest WAL position.
     *
     * @param objections the reason for each excluded node
     * @param undecided whether these nodes may hold acknowledged commits, so that no other node may
     *     be promoted either
     */
    public record Result(Map<String, String> objections, boolean undecided) {}

    /** A candidate that may have acknowledged commits. */
    private record Promotion(Epoch epoch, QuorumRule rule, Fork fork) {}

    /**
     * Excludes the voter with the furthest WAL position, repeatedly, for as long as that voter is
     * on a superseded branch.
     */
    public Result of(Collection<Revoked> voters) {
        List<Promotion> promotions = promotions();
        List<Revoked> left = new ArrayList<>(voters);
        Map<String, String> superseded = new TreeMap<>();
        while (true) {
            Optional<Doubt> found = doubt(promotions, left);
            if (found.isEmpty()) {
                return new Result(superseded, false);
            }
            Doubt doubt = found.get();
            String node = doubt.furthest().node();
            if (!isSuperseded(doubt, promotions, left)) {
                superseded.put(
                        node,
                        Objection.UNKNOWN_BRANCH.text(
                                doubt.promotion().rule().primary(), doubt.promotion().epoch()));
                return new Result(superseded, true);
            }
            superseded.put(
                    node,
                    Objection.SUPERSEDED_BRANCH.text(
                            doubt.promotion().rule().primary(), doubt.promotion().epoch()));
            left.remove(doubt.furthest());
        }
    }

    /**
     * A voter that has the furthest WAL position but may lack commits that this promotion's
     * candidate acknowledged.
     */
    private record Doubt(Revoked furthest, Promotion promotion) {}

    private Optional<Doubt> doubt(List<Promotion> promotions, List<Revoked> logs) {
        for (Revoked revoked : logs) {
            if (logs.stream()
                    .anyMatch(other -> other.position().compareTo(revoked.position()) > 0)) {
                continue;
            }
            for (Promotion promotion : promotions.reversed()) {
                boolean rival =
                        logs.stream()
                                .anyMatch(other ->
                                        !other.node().equals(revoked.node())
                                                && mayHaveAcknowledged(other, promotion));
                if (rival && !isOnBranchOf(revoked, promotion, promotions)) {
                    return Optional.of(new Doubt(revoked, promotion));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether a voter's WAL may end in commits of this candidate that precede its marker.
     */
    private boolean mayHaveAcknowledged(Revoked revoked, Promotion promotion) {
        WalPosition position = revoked.position();
        return promotion.rule().voters().contains(revoked.node())
                && position.unmarkedPromotion()
                && position.history().timeline() > promotion.fork().timeline()
                && position.marker().epoch().compareTo(topology.epoch()) >= 0
                && position.marker().epoch().compareTo(promotion.epoch()) < 0;
    }

    /**
     * Returns whether the voter with the furthest WAL position has every commit that this candidate
     * acknowledged.
     */
    private boolean isOnBranchOf(Revoked revoked, Promotion promotion, List<Promotion> promotions) {
        Marker marker = revoked.position().marker();
        String candidate = promotion.rule().primary();
        if (marker.epoch().compareTo(promotion.epoch()) >= 0
                || (marker.epoch().compareTo(topology.epoch()) > 0
                        && marker.node().equals(candidate))
                || wasCompared(revoked, promotion, promotions)) {
            return true;
        }
        return revoked.position().unmarkedPromotion()
                && promotions.stream()
                        .filter(other -> other.epoch().compareTo(marker.epoch()) > 0)
                        .allMatch(other -> other.rule().primary().equals(candidate));
    }

    /**
     * Returns whether a node was revoked when this candidate was chosen, and was not ahead of it. A
     * quorum rule that names all nodes is no evidence, because it can include voters that were not
     * revoked.
     */
    private boolean wasCompared(Revoked revoked, Promotion promotion, List<Promotion> promotions) {
        return promotions.stream()
                .map(Promotion::rule)
                .filter(rule -> rule.primary().equals(promotion.rule().primary()))
                .filter(rule -> !rule.voters().contains(topology.primary()))
                .filter(rule ->
                        !AbandonedEpochs.widened(spec, rule, rule.epoch(), _ -> true).equals(rule))
                .anyMatch(rule -> rule.voters().contains(revoked.node()));
    }

    /**
     * Returns whether another voter's WAL certainly descends from the candidate, and the furthest
     * voter has acknowledged nothing since. The candidate was chosen on the sealed timeline, so
     * none of the nodes that were compared with it had a promotion in its WAL then.
     */
    private boolean isSuperseded(Doubt doubt, List<Promotion> promotions, List<Revoked> logs) {
        Promotion promotion = doubt.promotion();
        boolean descendant =
                promotion.fork().timeline() == topology.timeline()
                        && logs.stream()
                                .anyMatch(revoked ->
                                        mayHaveAcknowledged(revoked, promotion)
                                                && wasCompared(revoked, promotion, promotions));
        return descendant
                && promotions.size() == counting().size()
                && promotions.stream()
                        .filter(later -> later.epoch().compareTo(promotion.epoch()) >= 0)
                        .noneMatch(later -> mayHaveAcknowledged(doubt.furthest(), later));
    }

    private List<EpochRecord> counting() {
        return Quorum.unsealed(topology, epochs).stream()
                .filter(EpochRecord::mayHaveAcknowledged)
                .toList();
    }

    /**
     * Returns the promotions of the unsealed epochs that may have acknowledged commits, oldest
     * first. Re-adoptions are left out.
     */
    private List<Promotion> promotions() {
        List<Promotion> promotions = new ArrayList<>();
        for (EpochRecord record : counting()) {
            Journal journal = record.journal();
            Journal.Candidate candidate = journal == null ? null : journal.candidate();
            if (candidate != null) {
                promotions.add(new Promotion(record.epoch(), candidate.rule(), candidate.fork()));
            }
        }
        return promotions;
    }
}
