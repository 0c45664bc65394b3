package io.pgbaton.operations.rejoin;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.site.SiteRecord;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a base backup may replace a node's data without an operator's approval. Performs
 * no I/O.
 *
 * @param epochs all recorded epochs
 */
public record ReclonePolicy(ClusterSpec spec, Collection<EpochRecord> epochs) {

    private static final String RISK = "it may have the only copy of acknowledged commits, after ";

    /**
     * Returns why an operator must approve the reclone, or empty if it needs no approval.
     *
     * @param left where the other site branched off the node's history; null if it has not
     * @param timeline supplies the timeline of the node's latest checkpoint, or 0 if it is unknown
     */
    public Optional<String> objection(
            String node, SiteRecord.@Nullable BranchPoint left, IntSupplier timeline) {
        if (spec.rejoin().reclone() == ClusterSpec.Reclone.ASK) {
            return Optional.of("rejoin.reclone is set to ask in the cluster file");
        }
        if (left != null && left.forced()) {
            return Optional.of(RISK + "the other site took over");
        }
        return epochs.stream()
                .filter(record -> record.outcome() == EpochRecord.Outcome.SEALED)
                .flatMap(record -> Stream.ofNullable(record.journal()))
                .flatMap(journal ->
                        possibleLoss(journal)
                                .filter(_ -> mayHaveMissed(journal, node, timeline))
                                .stream())
                .findFirst()
                .map(RISK::concat);
    }

    /** Describes a recovery whose new primary may lack acknowledged commits. */
    private Optional<String> possibleLoss(Journal journal) {
        if (journal.forced() || journal.leftCommitsBehind()) {
            return Optional.of("the forced failover to epoch " + journal.epoch());
        }
        return journal.kind() == Journal.Kind.FAILOVER && mayHaveBeenAsynchronous(journal)
                ? Optional.of(
                        "the failover to epoch %s, before which replication may have been asynchronous"
                                .formatted(journal.epoch()))
                : Optional.empty();
    }

    /**
     * The rule at the time of a failure is not recorded, only the one with which its epoch began.
     */
    private boolean mayHaveBeenAsynchronous(Journal journal) {
        return spec.durability().whenShort() == ClusterSpec.WhenShort.DEGRADE
                || epochs.stream()
                        .filter(record -> record.epoch().compareTo(journal.epoch()) <= 0)
                        .flatMap(record -> Stream.ofNullable(record.rule()))
                        .sorted(Comparator.comparing(QuorumRule::epoch).reversed())
                        .limit(2)
                        .anyMatch(rule -> !rule.synchronous());
    }

    /**
     * Returns whether the node may not have followed the primary of this recovery. The timeline of
     * an abandoned promotion proves nothing, whatever its number.
     */
    private boolean mayHaveMissed(Journal journal, String node, IntSupplier timeline) {
        Journal.Candidate candidate = journal.candidate();
        return candidate == null
                || timeline.getAsInt() <= candidate.fork().timeline()
                || epochs.stream()
                        .anyMatch(record ->
                                !record.outcome().sealed()
                                        && record.epoch().compareTo(journal.epoch()) < 0
                                        && record.toReclone().contains(node));
    }
}
