package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Marker;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Determines what the WAL of the revoked voters (R) proves when abandoned epochs have recorded
 * candidates (docs/design/failover.md, "Re-adoption"). Has no side effects.
 *
 * @param topology the sealed topology
 * @param epochs all recorded epochs
 */
public record AbandonedEpochs(Topology topology, Collection<EpochRecord> epochs) {

    /**
     * Returns the quorum rules that R must satisfy for I3 [H4]. Normally these are all rules. But
     * WAL that contains an unsealed candidate's marker descends from that candidate's promotion,
     * and so has every commit that was acknowledged before, because the candidate was chosen from
     * enough voters. Only the rules from that epoch on are therefore required, provided that R
     * satisfies them and the furthest of their voters has that marker.
     *
     * <p>This does not apply to an epoch that an operator forced, because the operator may have
     * waived voters that proved nothing.
     */
    public List<QuorumRule> rules(Collection<Revoked> revoked) {
        List<QuorumRule> all = Quorum.rules(topology, epochs);
        Set<String> names = names(revoked);
        if (Quorum.hasEnoughRevoked(all, names)) {
            return all;
        }
        List<EpochRecord> records = Quorum.unsealed(topology, epochs);
        for (EpochRecord record : records.reversed()) {
            List<QuorumRule> later =
                    records.stream()
                            .filter(other -> other.epoch().compareTo(record.epoch()) >= 0)
                            .map(EpochRecord::rule)
                            .filter(Objects::nonNull)
                            .toList();
            if (proves(record)
                    && later.stream().allMatch(QuorumRule::synchronous)
                    && Quorum.hasEnoughRevoked(later, names)
                    && descends(revoked, later, record)) {
                return later;
            }
        }
        return all;
    }

    private static boolean proves(EpochRecord record) {
        Journal ended = record.journal();
        return ended != null && !ended.forced();
    }

    private static boolean descends(
            Collection<Revoked> revoked, List<QuorumRule> later, EpochRecord record) {
        QuorumRule rule = record.rule();
        Optional<Marker> newest =
                revoked.stream()
                        .filter(one ->
                                later.stream().anyMatch(r -> r.voters().contains(one.node())))
                        .map(Revoked::position)
                        .max(Comparator.naturalOrder())
                        .map(position -> position.marker());
        return rule != null
                && newest.filter(marker -> marker.epoch().equals(record.epoch()))
                        .filter(marker -> marker.node().equals(rule.primary()))
                        .isPresent();
    }

    /**
     * Returns whether the sealed primary may be re-adopted: no candidate has an acknowledged commit
     * that it lacks, and it can continue without the candidates. The first part holds in either of
     * these cases:
     *
     * <ul>
     *   <li>No candidate may have acknowledged a commit, or the newest one that may have is the
     *       sealed primary itself, in an unfinished re-adoption.
     *   <li>No candidate has acknowledged a commit or ever will [H2]: R satisfies each candidate's
     *       quorum rule, no node in R has a promotion in its WAL, and all nodes other than the
     *       candidates and the sealed primary are in R. A promoted node has left the sealed
     *       timeline, and so has every node that followed it. A re-adopted node has not, so a
     *       re-adoption is never proven void.
     * </ul>
     *
     * <p>The current quorum rule must be satisfiable without the candidates, because they may come
     * back in the state in which they were chosen. Candidates that were killed in mid-promotion are
     * the exception [H7]: they never can, and are rebuilt before the seal.
     *
     * @param nodes all declared nodes
     * @param remaining the nodes that run as a primary on the sealed timeline: the old primary, and
     *     candidates that were restarted after being killed in mid-promotion [T10]
     */
    public boolean mayReadopt(
            String oldPrimary,
            Collection<Revoked> revoked,
            Collection<String> nodes,
            Set<String> remaining) {
        List<EpochRecord> records = Quorum.unsealed(topology, epochs);
        List<EpochRecord> counting =
                records.stream().filter(EpochRecord::mayHaveAcknowledged).toList();
        boolean hasAll =
                counting.isEmpty()
                        || isReadoptionOf(oldPrimary, counting.getLast())
                        || allOtherNodesRevoked(oldPrimary, records, revoked, nodes)
                                && candidatesAcknowledgedNothing(
                                        oldPrimary, counting, revoked, remaining);
        return hasAll
                && (records.isEmpty()
                        || isReadoptionOf(oldPrimary, records.getLast())
                        || goesOnWithout(records, remaining));
    }

    private boolean goesOnWithout(List<EpochRecord> records, Set<String> remaining) {
        Set<String> left = new TreeSet<>(topology.rule().voters());
        records.stream()
                .map(EpochRecord::rule)
                .filter(Objects::nonNull)
                .map(QuorumRule::primary)
                .filter(candidate -> !remaining.contains(candidate))
                .forEach(left::remove);
        return topology.rule().acknowledgedBy(left);
    }

    /**
     * Returns whether every node except the old primary and the candidates was revoked, so that
     * none can have followed a candidate unnoticed. Enough of a candidate's voters prove that it
     * acknowledged nothing. But a follower with its marker could return later, and would sort above
     * the nodes that acknowledged the old primary's commits before its new marker.
     */
    private static boolean allOtherNodesRevoked(
            String oldPrimary,
            List<EpochRecord> records,
            Collection<Revoked> revoked,
            Collection<String> nodes) {
        Set<String> unheard = new TreeSet<>(nodes);
        unheard.removeAll(names(revoked));
        unheard.remove(oldPrimary);
        records.stream()
                .map(EpochRecord::rule)
                .filter(Objects::nonNull)
                .forEach(rule -> unheard.remove(rule.primary()));
        return unheard.isEmpty();
    }

    private static boolean isReadoptionOf(String oldPrimary, EpochRecord record) {
        Journal ended = record.journal();
        return record.rule() != null
                && record.rule().primary().equals(oldPrimary)
                && ended != null
                && ended.candidate() == null;
    }

    /**
     * Returns whether the candidates are proven to have acknowledged nothing. An old primary that
     * still runs as a primary counts as revoked, because it has followed no candidate and will not.
     */
    private boolean candidatesAcknowledgedNothing(
            String oldPrimary,
            List<EpochRecord> records,
            Collection<Revoked> revoked,
            Set<String> remaining) {
        Set<String> names = names(revoked);
        if (remaining.contains(oldPrimary)) {
            names.add(oldPrimary);
        }
        return records.stream()
                        .allMatch(record ->
                                record.rule() != null
                                        && proves(record)
                                        && record.rule().synchronous()
                                        && record.rule().enoughRevoked(names)
                                        && record.journal() != null
                                        && record.journal().candidate() != null)
                && revoked.stream()
                        .allMatch(
                                one -> one.position().history().timeline() <= topology.timeline());
    }

    /**
     * Returns the candidates that may continue in a new epoch if they were promoted [H3], newest
     * first.
     */
    public List<Journal.Candidate> candidates() {
        return EpochRecord.candidatesWithAllCommits(epochs, topology.epoch());
    }

    /**
     * Returns the quorum rule with which a promoted candidate is retried [H3]: all other promotable
     * nodes are added as voters. The number of acknowledgements is unchanged, unless {@code
     * whenShort: degrade} applies as it does in step 5.
     *
     * @param available tests whether a node can acknowledge the candidate's commits
     */
    public static QuorumRule widened(
            ClusterSpec spec, QuorumRule rule, Epoch epoch, Predicate<String> available) {
        SortedSet<String> voters = new TreeSet<>(rule.voters());
        spec.nodes().stream()
                .filter(ClusterSpec.Node::promotable)
                .map(ClusterSpec.Node::name)
                .filter(node -> !node.equals(rule.primary()))
                .forEach(voters::add);
        boolean degrades =
                spec.durability().whenShort() == ClusterSpec.WhenShort.DEGRADE
                        && voters.stream().noneMatch(available);
        return new QuorumRule(epoch, rule.primary(), voters, degrades ? 0 : rule.n());
    }

    private static Set<String> names(Collection<Revoked> revoked) {
        return revoked.stream().map(Revoked::node).collect(Collectors.toCollection(TreeSet::new));
    }
}
