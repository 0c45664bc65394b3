package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the new primary of a planned switchover: the requested node, or none. Has no side
 * effects.
 *
 * <p>The rules of {@link CandidateChoice} apply (I3, I5). In addition, the node must have all WAL
 * that the old primary had flushed when its fence was proven [H6], because every acknowledged
 * commit is at or before that position.
 */
public final class SwitchoverChoice {

    private SwitchoverChoice() {}

    /**
     * Chooses the requested node, or refuses the switchover.
     *
     * @param wanted the requested node
     * @param flushed the old primary's flush position after its writes were stopped
     * @param rules every quorum rule that must be satisfied ({@link Quorum#rules})
     * @param currentN the number of acknowledgements that the sealed rule requires
     */
    public static CandidateChoice.Outcome choose(
            ClusterSpec spec,
            Epoch epoch,
            String wanted,
            Lsn flushed,
            Collection<QuorumRule> rules,
            int currentN,
            Collection<Revoked> revoked) {
        CandidateChoice.Outcome outcome =
                CandidateChoice.choose(
                        spec,
                        epoch,
                        "",
                        rules,
                        currentN,
                        revoked,
                        new Mandate(true, wanted, Set.of()),
                        Branches.Check.NONE,
                        Set.of(),
                        Veto.SWITCHOVER_GIVEN_UP);
        return outcome instanceof CandidateChoice.Outcome.Chosen(var candidate)
                        && !candidate.fork().lsn().atLeast(flushed)
                ? new CandidateChoice.Outcome.Refused(
                        Veto.SWITCHOVER_GIVEN_UP,
                        Map.of(
                                wanted,
                                Objection.LACKS_FLUSHED.text(candidate.fork().lsn(), flushed)))
                : outcome;
    }
}
