package io.pgbaton.cluster.domain.request;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request for a planned switchover, and its result. An operator writes it in state {@link
 * State#ASKED} and may cancel it while it is in that state; the decider makes all later changes.
 *
 * @param id the ID that distinguishes this request from others
 * @param author the user who made the request
 * @param to the node to promote; null to let the decider choose
 * @param notBefore the scheduled start time; null to start immediately
 * @param dryRun whether to only run the pre-flight checks
 * @param asked when the request was written
 * @param epoch the epoch that was started for the switchover; null until then
 * @param reason why the request was refused, rolled back or canceled; null if there is nothing to
 *     report
 * @param report the pre-flight report; null until the checks have run
 * @param because the verdict for which the cluster file's policy requested the switchover; null if
 *     an operator requested it
 * @param drain how to treat running transactions; null to use the cluster file's policy
 * @param force true to only warn about subscriptions that can lose rows and about undeclared
 *     standbys; null to refuse the switchover because of them
 * @param stopping true if the primary's server is about to be stopped; otherwise null
 */
public record SwitchoverRequest(
        String id,
        String author,
        @Nullable String to,
        @Nullable Instant notBefore,
        boolean dryRun,
        Instant asked,
        State state,
        @Nullable Epoch epoch,
        @Nullable String reason,
        @Nullable SwitchoverReport report,
        @Nullable String because,
        @Nullable Drain drain,
        @Nullable Boolean force,
        @Nullable Boolean stopping)
        implements OperatorRequest {

    /**
     * The options for transactions that are running on the primary when a switchover starts.
     *
     * @param timeoutMillis how long to wait for them before the pools pause
     * @param terminate whether to terminate the remaining sessions instead of aborting the
     *     switchover
     * @param pauseMillis how long to wait after the pools pause; null if that is also {@code
     *     timeoutMillis}
     */
    public record Drain(long timeoutMillis, boolean terminate, @Nullable Long pauseMillis) {

        /** The maximum of either limit in a cluster's drain policy. */
        public static final Duration POLICY_LIMIT = Duration.ofMinutes(10);

        /** Creates the options of a request that sets one timeout for both waits. */
        public Drain(long timeoutMillis, boolean terminate) {
            this(timeoutMillis, terminate, null);
        }

        /** Returns how long to wait after the pools pause. */
        public Duration pause() {
            return Duration.ofMillis(pauseMillis == null ? timeoutMillis : pauseMillis);
        }

        /** Returns the timeout as a duration. */
        public Duration timeout() {
            return Duration.ofMillis(timeoutMillis);
        }
    }

    /** The state of a switchover request. */
    public enum State {
        /** The request is waiting for a decider, or for its scheduled time. */
        ASKED,
        /** The switchover is in progress in a new epoch. */
        RUNNING,
        /** The switchover has completed, and the requested node is the primary. */
        DONE,
        /** The dry run has finished; the report shows whether the switchover is possible. */
        CHECKED,
        /** The request was refused, and nothing was changed. */
        REFUSED,
        /** The switchover was rolled back, and the old primary accepts writes again. */
        ROLLED_BACK,
        /**
         * The switchover started, but a third node became the primary, because the old primary or
         * the candidate failed.
         */
        OVERTAKEN,
        /** The request was canceled before it started. */
        CANCELLED;

        /** Returns whether this is a final state. */
        public boolean over() {
            return this != ASKED && this != RUNNING;
        }
    }

    /** Creates a new switchover request from an operator. */
    public static SwitchoverRequest request(
            String id,
            String author,
            @Nullable String to,
            @Nullable Instant notBefore,
            boolean dryRun,
            Instant now) {
        return new SwitchoverRequest(
                id,
                author,
                to,
                notBefore,
                dryRun,
                now,
                State.ASKED,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
    }

    /**
     * Creates a request that the decider makes itself, because the cluster file's policy calls for
     * a switchover.
     *
     * @param verdict the current verdict on the primary; the switchover starts only while that
     *     verdict holds
     */
    public static SwitchoverRequest byPolicy(String id, String verdict, Instant now) {
        return new SwitchoverRequest(
                id,
                "pgbaton, for " + verdict,
                null,
                null,
                false,
                now,
                State.ASKED,
                null,
                null,
                null,
                verdict,
                null,
                null,
                null);
    }

    /**
     * Returns a copy of this request with the given options for running transactions, or with none
     * if null.
     */
    public SwitchoverRequest withDrainOptions(@Nullable Drain options) {
        return new SwitchoverRequest(
                id, author, to, notBefore, dryRun, asked, state, epoch, reason, report, because,
                options, force, stopping);
    }

    /** Returns a copy of this request with the given {@link #force}. */
    public SwitchoverRequest withForce(@Nullable Boolean forced) {
        return new SwitchoverRequest(
                id, author, to, notBefore, dryRun, asked, state, epoch, reason, report, because,
                drain, forced, stopping);
    }

    /**
     * Returns a copy of this request for a primary that is about to be stopped. It is forced,
     * because a failover would do more harm to other replication.
     */
    public SwitchoverRequest beforeStop() {
        return new SwitchoverRequest(
                id, author, to, notBefore, dryRun, asked, state, epoch, reason, report, because,
                drain, true, true);
    }

    /** Returns whether the primary's server is about to be stopped. */
    public boolean precedesStop() {
        return Boolean.TRUE.equals(stopping);
    }

    /**
     * Returns whether risks to replication that pgbaton does not manage are only warnings. They
     * also are in an automatic switchover.
     */
    public boolean acceptsRisks() {
        return because != null || Boolean.TRUE.equals(force);
    }

    /**
     * Returns whether the decider has picked up the request. This includes a request that has its
     * pre-flight report and is waiting for checkpoints or transactions, which can still be
     * canceled.
     */
    @Override
    public boolean wasStarted() {
        return !waiting() || report != null;
    }

    @Override
    public boolean waiting() {
        return state == State.ASKED;
    }

    @Override
    public boolean hasEnded() {
        return state.over();
    }

    /** Returns whether the request is waiting and its scheduled time, if any, has arrived. */
    public boolean due(Instant now) {
        return state == State.ASKED && (notBefore == null || !now.isBefore(notBefore));
    }

    @Override
    public boolean expired(Instant now) {
        Instant from = notBefore == null ? asked : notBefore;
        Duration waited = drain == null || report == null ? Duration.ZERO : drain.timeout();
        return state == State.ASKED && now.isAfter(from.plus(EXPIRES).plus(waited));
    }

    /**
     * Returns a copy of this request that has passed its pre-flight checks and is waiting for
     * checkpoints, or for transactions to end.
     */
    public SwitchoverRequest waitingForTransactions(SwitchoverReport preflight) {
        check(State.ASKED);
        return with(State.ASKED, null, null, preflight);
    }

    /** Returns a copy of this request that is running in the given epoch. */
    public SwitchoverRequest running(Epoch begun, SwitchoverReport preflight) {
        check(State.ASKED);
        return with(State.RUNNING, begun, null, preflight);
    }

    /** Returns a copy of this request that has ended before anything was changed. */
    public SwitchoverRequest endedWithoutChange(
            State end, @Nullable String why, @Nullable SwitchoverReport preflight) {
        check(State.ASKED);
        return with(end, null, why, preflight);
    }

    /**
     * Returns a copy of this request with its final result.
     *
     * @param sealed the sealed topology, now that no journal is open
     * @param givenUpFor why the switchover was aborted; null if it was not
     */
    public SwitchoverRequest ended(Topology sealed, @Nullable String givenUpFor) {
        check(State.RUNNING);
        SwitchoverReport begun = Objects.requireNonNull(report);
        if (sealed.primary().equals(begun.to())) {
            return with(State.DONE, epoch, null, begun);
        }
        State end = sealed.primary().equals(begun.from()) ? State.ROLLED_BACK : State.OVERTAKEN;
        String why = givenUpFor == null ? sealed.why() : givenUpFor;
        return with(end, epoch, why, begun);
    }

    private SwitchoverRequest with(
            State next,
            @Nullable Epoch begun,
            @Nullable String why,
            @Nullable SwitchoverReport preflight) {
        return new SwitchoverRequest(
                id, author, to, notBefore, dryRun, asked, next, begun, why, preflight, because,
                drain, force, stopping);
    }

    private void check(State expected) {
        if (state != expected) {
            throw new IllegalStateException(
                    "switchover " + id + " is in unexpected state " + state);
        }
    }
}
