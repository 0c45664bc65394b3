package io.pgbaton.coordinator.domain;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.request.ForcedFailoverRequest;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Describes whether an operator requested a promotion, and which checks the request waives
 * (docs/design/decisions/0041).
 *
 * @param requestedByOperator whether an operator requested the promotion; the restrictions on
 *     automatic failovers then do not apply
 * @param to the requested node, or null for the one with the furthest WAL position
 * @param waivedVoters the missing voters that the operator has waived, which count as revoked
 */
public record Mandate(boolean requestedByOperator, @Nullable String to, Set<String> waivedVoters) {

    /** The mandate of an automatic failover. */
    public static final Mandate AUTOMATIC = new Mandate(false, null, Set.of());

    /**
     * The mandate of a planned switchover, which lifts only the restrictions on automatic
     * failovers.
     */
    public static final Mandate PLANNED = new Mandate(true, null, Set.of());

    public Mandate {
        waivedVoters = Set.copyOf(waivedVoters);
    }

    /** Returns the mandate of a forced failover. */
    public static Mandate of(ForcedFailoverRequest request) {
        return new Mandate(true, request.to(), Set.copyOf(request.without()));
    }

    /** Returns whether the revoked voters alone must satisfy I3, because no voter is waived. */
    public boolean waivesNoVoters() {
        return waivedVoters.isEmpty();
    }

    /**
     * Returns whether I3 is satisfied when the waived voters count as revoked. At least one node
     * must really have been revoked.
     */
    public boolean hasEnoughRevoked(Collection<QuorumRule> rules, Collection<String> revoked) {
        Set<String> counted = new TreeSet<>(revoked);
        counted.addAll(waivedVoters);
        return !revoked.isEmpty() && Quorum.hasEnoughRevoked(rules, counted);
    }
}
