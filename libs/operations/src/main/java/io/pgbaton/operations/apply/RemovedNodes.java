package io.pgbaton.operations.apply;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether the nodes that a new spec omits can be removed. The decider connects only to
 * declared nodes, so without a needed node it could neither manage the primary nor continue a
 * recovery (docs/design/failover.md, I3). Outside a recovery, a voter may be removed if n others
 * remain; the decider then drops it from the quorum rule. Performs no I/O.
 */
final class RemovedNodes {

    private RemovedNodes() {}

    /**
     * Returns one line for each reason why the omitted nodes cannot be removed.
     *
     * @param journal the journal of the latest recovery, finished or not
     * @param epochs all recorded epochs
     */
    static List<String> objections(
            ClusterSpec next,
            Topology topology,
            @Nullable Journal journal,
            Collection<EpochRecord> epochs) {
        List<String> lines = new ArrayList<>();
        if (next.node(topology.primary()).isEmpty()) {
            lines.add(
                    topology.primary()
                            + " is the primary in epoch "
                            + topology.epoch()
                            + "; it can be removed only after a switchover or failover");
        }
        boolean open = journal != null && !journal.phase().terminal();
        if (journal != null && open) {
            lines.addAll(ofRecovery(next, topology, journal));
        }
        for (QuorumRule rule : rules(topology, epochs)) {
            List<String> gone = rule.voters().stream().filter(v -> next.node(v).isEmpty()).toList();
            int left = rule.voters().size() - gone.size();
            boolean standing = !open && rule.epoch().equals(topology.epoch());
            int needed = Math.max(rule.n(), standing ? 1 : rule.revocationsNeeded());
            if (!gone.isEmpty() && left < needed) {
                lines.add(
                        "without "
                                + String.join(", ", gone)
                                + " the quorum rule "
                                + rule.standbyNames()
                                + " of epoch "
                                + rule.epoch()
                                + " would have "
                                + left
                                + (left == 1 ? " voter" : " voters")
                                + " left, but "
                                + (standing ? "commits need " : "commits and a failover need ")
                                + needed);
            }
        }
        return lines;
    }

    private static List<String> ofRecovery(ClusterSpec next, Topology topology, Journal journal) {
        List<String> lines = new ArrayList<>();
        String until =
                " a recovery to epoch "
                        + journal.epoch()
                        + " that is still in progress; wait for it to finish";
        Journal.Candidate candidate = journal.candidate();
        if (candidate != null && next.node(candidate.node()).isEmpty()) {
            lines.add(candidate.node() + " is the candidate of" + until);
        }
        boolean reported = journal.oldPrimary().equals(topology.primary());
        if (!reported && next.node(journal.oldPrimary()).isEmpty()) {
            lines.add(journal.oldPrimary() + " is the old primary of" + until);
        }
        return lines;
    }

    /**
     * Returns the quorum rules that a recovery would have to satisfy: current, pending and unsealed
     * (I3).
     */
    private static Set<QuorumRule> rules(Topology topology, Collection<EpochRecord> epochs) {
        Set<QuorumRule> rules = new LinkedHashSet<>(topology.rules());
        epochs.stream()
                .filter(e -> e.epoch().compareTo(topology.epoch()) > 0)
                .filter(e -> e.outcome() != EpochRecord.Outcome.SEALED)
                .map(EpochRecord::rule)
                .forEach(rule -> {
                    if (rule != null) {
                        rules.add(rule);
                    }
                });
        return rules;
    }
}
