package io.pgbaton.coordinator.patroni;

import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.coordinator.domain.verdict.Judgement;
import io.pgbaton.operations.patroni.PatroniState;
import java.time.Duration;
import java.time.Instant;

/**
 * Decides whether paused clients may be resumed on the old primary while it still holds Patroni's
 * leader key. Has no side effects.
 */
public final class StayingPrimary {

    /**
     * How long Patroni may take from receiving a switchover request to writing the key that
     * announces it.
     */
    static final Duration ANNOUNCEMENT_TIMEOUT = Duration.ofSeconds(5);

    private StayingPrimary() {}

    /**
     * Returns whether clients may be resumed on the old primary. They may not while it is judged
     * failed, or while Patroni may be about to switch over.
     *
     * @param open the journal for which the clients are paused
     */
    public static boolean canResumeClients(
            Journal open, PatroniState patroni, Judgement judgement, Instant now) {
        PatroniState.Move move = patroni.move();
        boolean asked = move != null && move.due(now);
        boolean mayBeAsked =
                open.kind() == Journal.Kind.SWITCHOVER
                        && open.abortReason().isEmpty()
                        && now.isBefore(open.began().plus(ANNOUNCEMENT_TIMEOUT));
        return !asked && !mayBeAsked && !judgement.verdict().allowsFailover();
    }
}
