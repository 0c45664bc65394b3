package io.pgbaton.cluster.domain.site;

import io.pgbaton.cluster.domain.request.OperatorRequest;
import io.pgbaton.cluster.domain.request.SwitchoverReport;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to make a site the active one, and its result. It is stored in that site's etcd. An
 * operator writes it in state {@link State#ASKED}; the decider makes all later changes.
 *
 * @param dryRun whether to only run the pre-flight checks
 * @param force the options of a forced failover; null for a planned site switchover, which loses no
 *     data
 * @param checks the results of the pre-flight checks
 * @param answer how the request ended, as text for operators; null until then
 */
public record SiteActivationRequest(
        String id,
        String author,
        Instant asked,
        boolean dryRun,
        @Nullable Force force,
        State state,
        List<SwitchoverReport.Check> checks,
        @Nullable String answer)
        implements OperatorRequest {
    /** The name of the pre-flight check that reports the data loss of a forced site failover. */
    public static final String LOST = "lost";

    /** The longest time for the other site's checkpoint and its wait for transactions. */
    public static final Duration MAX_PREPARATION =
            SwitchoverRequest.Drain.POLICY_LIMIT.plusMinutes(1);

    /**
     * The confirmations that an operator gives to force a site failover without the other site's
     * cooperation.
     *
     * @param fenced whether the operator confirms that the other site's unresponsive nodes are
     *     powered off
     */
    public record Force(String reason, boolean fenced) {}

    /** The state of a request to make a site active. */
    public enum State {
        /** The request is waiting for a decider. */
        ASKED,
        /** The site switchover or failover is in progress. */
        RUNNING,
        /** The request has completed, and this site is active. */
        DONE,
        /** The dry run has finished; the checks show whether the request could be executed. */
        CHECKED,
        /** The request was refused, and nothing was changed. */
        REFUSED,
        /** The site switchover started but was rolled back, and the other site remains active. */
        GIVEN_UP
    }

    public SiteActivationRequest {
        checks = List.copyOf(checks);
    }

    /** Creates a new request to make this site active. */
    public static SiteActivationRequest request(
            String id, String author, Instant now, boolean dryRun, @Nullable Force force) {
        return new SiteActivationRequest(
                id, author, now, dryRun, force, State.ASKED, List.of(), null);
    }

    @Override
    public boolean waiting() {
        return state == State.ASKED;
    }

    /** A request is also started while the other site prepares the switchover. */
    @Override
    public boolean wasStarted() {
        return !waiting() || !checks.isEmpty();
    }

    @Override
    public boolean expired(Instant now) {
        return waiting()
                && now.isAfter(
                        asked.plus(EXPIRES).plus(wasStarted() ? MAX_PREPARATION : Duration.ZERO));
    }

    /**
     * Returns a copy of this request that keeps waiting, with the checks that have passed so far.
     */
    public SiteActivationRequest preparing(List<SwitchoverReport.Check> found) {
        return new SiteActivationRequest(id, author, asked, dryRun, force, state, found, null);
    }

    @Override
    public boolean hasEnded() {
        return state != State.ASKED && state != State.RUNNING;
    }

    /** Returns whether all pre-flight checks have passed. */
    public boolean allChecksPassed() {
        return checks.stream().allMatch(SwitchoverReport.Check::passed);
    }

    /**
     * Returns a copy of this request with the results of its pre-flight checks. The copy is running
     * if all checks passed and it is not a dry run.
     */
    public SiteActivationRequest withChecks(List<SwitchoverReport.Check> found) {
        boolean passed = found.stream().allMatch(SwitchoverReport.Check::passed);
        State next = dryRun ? State.CHECKED : passed ? State.RUNNING : State.REFUSED;
        return new SiteActivationRequest(id, author, asked, dryRun, force, next, found, null);
    }

    public SiteActivationRequest ended(State end, String reported) {
        return new SiteActivationRequest(id, author, asked, dryRun, force, end, checks, reported);
    }
}
