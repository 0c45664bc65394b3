package io.pgbaton.coordinator.domain.verdict;

import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.coordinator.domain.Quorum;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * The state of the redial that must precede declaring a stuck primary failed. A hanging replication
 * connection looks the same as a stuck primary, so the voters first reconnect. The primary is
 * declared failed only if still no commit completes for {@code failover.silence} after that.
 *
 * <p>Voters that cannot be made to reconnect could not be promoted either, and may themselves be
 * the cause. Times are readings of a monotonic clock. Has no side effects.
 */
public sealed interface Redialing {

    /** The minimum interval between two redials, as a multiple of {@code failover.silence}. */
    int INTERVAL_FACTOR = 3;

    /**
     * The minimum interval between two redials if only new logins fail, as a multiple of {@code
     * failover.silence}. The voters' existing connections may well be healthy in that case.
     */
    int LOGIN_FAILURE_INTERVAL_FACTOR = 20;

    /** No redial has been requested. */
    record Idle() implements Redialing {}

    /** The voters are being made to reconnect. */
    record Underway() implements Redialing {}

    /**
     * The redial has finished.
     *
     * @param took the voters that were made to reconnect
     * @param against the error for each of the other voters
     * @param atNanos when the last voter responded
     */
    record Done(Set<String> took, Map<String, String> against, long atNanos) implements Redialing {

        private Duration since(long nanos) {
            return Duration.ofNanos(nanos - atNanos);
        }
    }

    /** Returns whether the voters should be made to reconnect now. */
    default boolean due(Judgement judgement, Duration silence, long nanos) {
        return judgement.redial()
                && switch (this) {
                    case Idle i -> true;
                    case Underway u -> false;
                    case Done d ->
                            d.since(nanos).compareTo(redialInterval(judgement, silence)) >= 0;
                };
    }

    /**
     * Returns whether the voters may still be logging in again. A voter has {@code silence} for
     * that, but at least as long as it has for a message.
     */
    default boolean isInGrace(Duration silence, long nanos) {
        return switch (this) {
            case Idle i -> false;
            case Underway u -> true;
            case Done d ->
                    d.since(nanos).compareTo(silence) < 0
                            || d.since(nanos).compareTo(VoterEvidence.CUT_OFF_AFTER) < 0;
        };
    }

    private static Duration redialInterval(Judgement judgement, Duration silence) {
        return silence.multipliedBy(
                judgement.verdict().servesClients()
                        ? LOGIN_FAILURE_INTERVAL_FACTOR
                        : INTERVAL_FACTOR);
    }

    /**
     * Returns whether the primary is declared failed: enough voters have reconnected, and it has
     * been stuck ever since.
     */
    default boolean provesFailure(
            Verdict verdict, Collection<QuorumRule> rules, Duration silence, long nanos) {
        return stillStuck(verdict, silence, nanos)
                && this instanceof Done done
                && Quorum.hasEnoughRevoked(rules, done.took());
    }

    /**
     * Returns whether the primary has stayed stuck since the redial, so that it is declared failed
     * if enough voters reconnected.
     */
    default boolean stillStuck(Verdict verdict, Duration silence, long nanos) {
        return verdict instanceof Verdict.Stuck(Duration lasted, Duration unconfirmed)
                && this instanceof Done done
                && done.since(nanos).compareTo(silence) >= 0
                && lasted.compareTo(done.since(nanos)) >= 0
                && unconfirmed.compareTo(done.since(nanos)) < 0;
    }
}
