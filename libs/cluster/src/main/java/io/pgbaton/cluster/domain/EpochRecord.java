package io.pgbaton.cluster.domain;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The permanent record of an epoch that was started, and of how it ended.
 *
 * @param rule the candidate's quorum rule, once a candidate was chosen; it counts for I3 until this
 *     epoch or a later one is sealed
 * @param journal the final state of the epoch's journal
 * @param toReclone the nodes that can rejoin only by a reclone, listed until they have been
 *     recloned (I13). For an abandoned epoch, these are the candidate if its promotion may have
 *     been sent, and every node that may have replicated from it. For any other epoch, they are the
 *     nodes that were found to have diverged from its timeline history
 */
public record EpochRecord(
        Epoch epoch,
        Outcome outcome,
        @Nullable QuorumRule rule,
        @Nullable Journal journal,
        List<String> toReclone) {

    /** The outcome of an epoch so far. */
    public enum Outcome {
        BEGUN,
        SEALED,
        ABANDONED,
        READOPTED;

        /** Returns whether the epoch ended with a primary, either promoted or re-adopted. */
        public boolean sealed() {
            return this == SEALED || this == READOPTED;
        }
    }

    public EpochRecord {
        toReclone = List.copyOf(toReclone);
    }

    /**
     * Returns whether this record requires a new base backup of a node before it may replicate
     * again. A node whose promise is below this epoch is exempt: the promise is always written
     * first, so the node was neither revoked in this epoch nor repointed to its candidate.
     *
     * @param promise the node's own promise
     * @param followed the epoch whose primary the node is to replicate from. If this epoch was
     *     abandoned, that must be a later one, because the data of a node whose WAL may contain the
     *     abandoned promotion may be needed until a later epoch has a primary
     */
    public boolean mustBeRecloned(String node, Promise promise, Epoch followed) {
        int later = followed.compareTo(epoch);
        return toReclone.contains(node)
                && promise.epoch().compareTo(epoch) >= 0
                && (outcome == Outcome.ABANDONED ? later > 0 : later >= 0);
    }

    /**
     * Returns whether this epoch's candidate may have acknowledged a commit, or may still do so. It
     * cannot if it needs standbys to acknowledge commits and the epoch was abandoned before any
     * standby was repointed to it.
     */
    public boolean mayHaveAcknowledged() {
        return rule != null
                && !(rule.synchronous() && journal != null && journal.abandonedBeforeRepoint());
    }

    /**
     * Returns the candidates of unsealed epochs that, if they were promoted, have every
     * acknowledged commit, newest first. These are the latest candidate that may have acknowledged
     * commits itself, and those chosen after it. Forced failovers and re-adoptions give no such
     * guarantee and are left out.
     *
     * @param sealed the latest sealed epoch
     */
    public static List<Journal.Candidate> candidatesWithAllCommits(
            Collection<EpochRecord> epochs, Epoch sealed) {
        List<Journal.Candidate> candidates = new ArrayList<>();
        List<EpochRecord> newestFirst =
                epochs.stream()
                        .filter(record -> record.rule != null && !record.outcome.sealed())
                        .filter(record -> record.epoch.compareTo(sealed) > 0)
                        .sorted(Comparator.comparing(EpochRecord::epoch).reversed())
                        .toList();
        for (EpochRecord record : newestFirst) {
            Journal ended = record.journal;
            if (ended != null && !ended.forced() && ended.candidate() != null) {
                candidates.add(ended.candidate());
            }
            if (record.mayHaveAcknowledged()) {
                break;
            }
        }
        return candidates;
    }

    /** Returns a copy of this record with more nodes that must be recloned. */
    public EpochRecord withNodesToReclone(Collection<String> nodes) {
        SortedSet<String> all = new TreeSet<>(toReclone);
        all.addAll(nodes);
        return new EpochRecord(epoch, outcome, rule, journal, List.copyOf(all));
    }

    /**
     * Returns a copy of this record in which a node no longer needs a reclone, because it is back
     * on the sealed primary's timeline history.
     */
    public EpochRecord withoutNodeToReclone(String node) {
        return new EpochRecord(
                epoch,
                outcome,
                rule,
                journal,
                toReclone.stream().filter(other -> !other.equals(node)).toList());
    }
}
