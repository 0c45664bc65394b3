package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Implements invariant I3: a promotion needs enough revoked voters for the current quorum rule and
 * for every pending or unsealed one [V7].
 */
public final class Quorum {

    private Quorum() {}

    /**
     * Returns whether the revoked nodes overlap every set of voters that could have acknowledged a
     * commit.
     */
    public static boolean hasEnoughRevoked(
            Collection<QuorumRule> rules, Collection<String> revoked) {
        return !rules.isEmpty() && rules.stream().allMatch(rule -> rule.enoughRevoked(revoked));
    }

    /**
     * Returns all quorum rules that a recovery must satisfy: those of the topology, and those of
     * every later, unsealed epoch whose candidate may have acknowledged a commit.
     */
    public static List<QuorumRule> rules(Topology topology, Collection<EpochRecord> epochs) {
        List<QuorumRule> rules = new ArrayList<>(topology.rules());
        unsealed(topology, epochs).stream()
                .filter(EpochRecord::mayHaveAcknowledged)
                .map(EpochRecord::rule)
                .filter(Objects::nonNull)
                .forEach(rules::add);
        return rules;
    }

    /**
     * Returns the unsealed epochs after the topology's in which a primary was chosen, oldest first.
     * Each of them has a quorum rule.
     */
    public static List<EpochRecord> unsealed(Topology topology, Collection<EpochRecord> epochs) {
        return epochs.stream()
                .filter(record -> record.epoch().compareTo(topology.epoch()) > 0)
                .filter(record -> record.rule() != null)
                .filter(record -> record.outcome() != EpochRecord.Outcome.SEALED)
                .sorted(Comparator.comparing(EpochRecord::epoch))
                .toList();
    }
}
