package io.pgbaton.cluster.domain;

import com.fasterxml.jackson.annotation.JsonAlias;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * The phases of a recovery's journal. Each phase is written before its actions start (I10), so that
 * a successor decider knows what may have happened.
 */
public enum RecoveryPhase {
    /**
     * A switchover is writing the settings that fence and revoke the nodes to their configuration
     * files, without reloading them. Clients are still served. Earlier versions paused the pools in
     * this phase.
     */
    @JsonAlias("PAUSING")
    PREPARING,
    /** Clients are waiting while the voters are revoked. No candidate has been chosen yet. */
    REVOKING,
    /**
     * The journal records the candidate, its quorum rule and the fork. The promotion may have been
     * sent once the candidate was armed with that rule, and its outcome is unknown until it is
     * observed. Earlier versions had additional phases before this one, which a successor handles
     * in the same way (docs/design/decisions/0069).
     */
    @JsonAlias({"CHOSEN", "ARMED"})
    PROMOTING,
    /**
     * The candidate's timeline switch has been observed. The other standbys are being repointed to
     * it, and the marker is being written and acknowledged. Earlier versions had a separate phase
     * for repointing.
     */
    @JsonAlias("REPOINTING")
    SEALING,
    /** The recovery has completed, and this epoch's topology is sealed. */
    DONE,
    /** The old primary is being reinstated as the primary of this epoch. */
    READOPTING,
    /** The epoch ended without a primary. Its record is kept. */
    ABANDONED;

    private static final Map<RecoveryPhase, Set<RecoveryPhase>> NEXT =
            Map.of(
                    PREPARING, EnumSet.of(REVOKING),
                    REVOKING, EnumSet.of(PROMOTING, READOPTING),
                    PROMOTING, EnumSet.of(SEALING, ABANDONED),
                    SEALING, EnumSet.of(DONE, ABANDONED),
                    READOPTING, EnumSet.of(DONE, ABANDONED),
                    DONE, EnumSet.noneOf(RecoveryPhase.class),
                    ABANDONED, EnumSet.noneOf(RecoveryPhase.class));

    /**
     * Returns the phases that may directly follow this one. An epoch in which no primary has been
     * chosen yet is always continued, never abandoned (docs/design/decisions/0069).
     */
    public Set<RecoveryPhase> next() {
        return NEXT.getOrDefault(this, Set.of());
    }

    /** Returns whether the given phase can still be reached from this one. */
    public boolean canReach(RecoveryPhase later) {
        return next().contains(later) || next().stream().anyMatch(phase -> phase.canReach(later));
    }

    /** Returns whether the recovery has ended in this phase. */
    public boolean terminal() {
        return next().isEmpty();
    }

    /** Returns whether the journal must have a candidate in this phase. */
    public boolean hasCandidate() {
        return switch (this) {
            case PROMOTING, SEALING -> true;
            case PREPARING, REVOKING, DONE, READOPTING, ABANDONED -> false;
        };
    }
}
