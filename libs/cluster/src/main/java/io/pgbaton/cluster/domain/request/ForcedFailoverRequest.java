package io.pgbaton.cluster.domain.request;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Topology;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request for a forced failover, used when automatic failover is refused, and its
 * result (docs/design/failover.md, "Forced failover"). The operator writes it in state {@link
 * State#ASKED}; the decider makes all later changes.
 *
 * @param author the operator who is responsible for the failover
 * @param why the operator's reason, which is recorded
 * @param to the node to promote; null for the most advanced standby
 * @param without the missing voters that the operator agrees to proceed without, accepting the loss
 *     of commits that only they have
 * @param fenced whether the operator has confirmed that the old primary is powered off, or isolated
 *     from clients and standbys
 * @param dryRun whether to only report what the failover would do
 * @param asked when the request was written
 * @param epoch the epoch in which the request is executed; null until it starts
 * @param answer why the request was refused, or how else it ended; null if there is nothing to
 *     report
 * @param report the pre-flight report; null until the checks have run
 */
public record ForcedFailoverRequest(
        String id,
        String author,
        String why,
        @Nullable String to,
        List<String> without,
        boolean fenced,
        boolean dryRun,
        Instant asked,
        State state,
        @Nullable Epoch epoch,
        @Nullable String answer,
        @Nullable FailoverReport report)
        implements OperatorRequest {

    /** The state of a forced failover request. */
    public enum State {
        /** The request is waiting for a decider. */
        ASKED,
        /** The failover is in progress in the request's epoch. */
        RUNNING,
        /** The failover has completed, and another node is the primary. */
        DONE,
        /** The dry run has finished; the report shows whether the failover is possible. */
        CHECKED,
        /** The request was refused, and nothing was changed. */
        REFUSED,
        /** The old primary was re-adopted and accepts writes again. */
        READOPTED,
        /**
         * The request could not be executed immediately, and its preconditions no longer hold. The
         * recovery continues without it.
         */
        WITHDRAWN,
        /** The request was canceled before it started. */
        CANCELLED
    }

    public ForcedFailoverRequest {
        without = without.stream().sorted().distinct().toList();
    }

    /** Creates a dry-run request, which only asks for the pre-flight report. */
    public static ForcedFailoverRequest dryRun(
            String id,
            String author,
            String why,
            @Nullable String to,
            boolean fenced,
            Instant now) {
        return new ForcedFailoverRequest(
                id, author, why, to, List.of(), fenced, true, now, State.ASKED, null, null, null);
    }

    /**
     * Creates the real request from this dry run, accepting the missing voters that the report
     * listed.
     */
    public ForcedFailoverRequest confirm(String orderId, List<String> missing, Instant now) {
        return new ForcedFailoverRequest(
                orderId,
                author,
                why,
                to,
                missing,
                fenced,
                false,
                now,
                State.ASKED,
                null,
                null,
                null);
    }

    @Override
    public boolean waiting() {
        return state == State.ASKED;
    }

    @Override
    public boolean hasEnded() {
        return state != State.ASKED && state != State.RUNNING;
    }

    /** Returns whether this request is being executed in the given epoch. */
    public boolean runsIn(Epoch running) {
        return state == State.RUNNING && running.equals(epoch);
    }

    /** Returns a copy of this request that is running in the given epoch. */
    public ForcedFailoverRequest running(Epoch begun, FailoverReport found) {
        check(State.ASKED);
        return with(State.RUNNING, begun, null, found);
    }

    /** Returns a copy of this request that has ended before anything was changed. */
    public ForcedFailoverRequest endedWithoutChange(
            State end, @Nullable String reported, @Nullable FailoverReport found) {
        check(State.ASKED);
        return with(end, null, reported, found);
    }

    /**
     * Returns a copy of this request with its final result, derived from the sealed topology once
     * no journal is open.
     */
    public ForcedFailoverRequest ended(Topology sealed) {
        check(State.RUNNING);
        FailoverReport found = Objects.requireNonNull(report);
        boolean back = sealed.primary().equals(found.from());
        return with(back ? State.READOPTED : State.DONE, epoch, sealed.why(), found);
    }

    /** Returns a copy of this request that is withdrawn and will not be executed any further. */
    public ForcedFailoverRequest withdrawn(String reported) {
        check(State.RUNNING);
        return with(State.WITHDRAWN, epoch, reported, report);
    }

    /**
     * Returns a one-sentence description of this request for the journal, the epoch's record and
     * events.
     */
    public String describe() {
        return "forced by "
                + author
                + (without.isEmpty()
                        ? ""
                        : ", accepting the loss of commits that exist only on "
                                + String.join(", ", without))
                + (fenced ? ", with the old primary declared powered off or isolated" : "")
                + ": "
                + why;
    }

    private ForcedFailoverRequest with(
            State next,
            @Nullable Epoch begun,
            @Nullable String reported,
            @Nullable FailoverReport found) {
        return new ForcedFailoverRequest(
                id, author, why, to, without, fenced, dryRun, asked, next, begun, reported, found);
    }

    private void check(State expected) {
        if (state != expected) {
            throw new IllegalStateException(
                    "forced failover " + id + " is in unexpected state " + state);
        }
    }
}
