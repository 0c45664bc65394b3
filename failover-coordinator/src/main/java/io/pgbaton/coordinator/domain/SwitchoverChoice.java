package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.DurabilityRule;
import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * Who takes over in a planned switchover: the node that was asked for, or nobody. Pure.
 *
 * <p>The rules are those of {@link CandidateChoice} (I3, I5), and the node must have all that the
 * old primary had flushed when its fence was proven [H6]: whatever was acknowledged is at or before
 * that.
 */
public final class SwitchoverChoice {

    private SwitchoverChoice() {}

    /**
     * Chooses.
     *
     * @param wanted the node that was asked for
     * @param flushed what the old primary had flushed at its standstill
     * @param rules every rule that counts ({@link Quorum#rules})
     * @param nInForce n of the sealed rule
     */
    public static CandidateChoice.Outcome choose(
            ClusterSpec spec,
            Epoch epoch,
            String wanted,
            Lsn flushed,
            Collection<DurabilityRule> rules,
            int nInForce,
            Collection<Revoked> revoked) {
        CandidateChoice.Outcome outcome =
                CandidateChoice.choose(
                        spec,
                        epoch,
                        "",
                        rules,
                        nInForce,
                        revoked,
                        new Mandate(true, wanted, Set.of()),
                        Branches.Check.NONE,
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
