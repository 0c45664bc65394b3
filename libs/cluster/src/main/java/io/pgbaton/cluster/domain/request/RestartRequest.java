package io.pgbaton.cluster.domain.request;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An operator's request for a rolling restart, and its progress. The operator writes it in state
 * {@link State#ASKED} and may cancel it; the decider makes all other changes.
 *
 * @param node the only node to restart, whether or not it has a pending setting; null to restart
 *     every node with a setting that requires a restart
 * @param dryRun whether to only report what would be done
 * @param answer why the request was refused or stopped; null if there is nothing to report
 * @param stops the nodes to restart, in order; empty until the request starts
 * @param force the {@link SwitchoverRequest#force} of the primary's switchover
 */
public record RestartRequest(
        String id,
        String author,
        @Nullable String node,
        boolean dryRun,
        Instant asked,
        State state,
        @Nullable String answer,
        List<RestartStep> stops,
        @Nullable Boolean force)
        implements OperatorRequest {

    /** The state of a rolling restart. */
    public enum State {
        /** The request is waiting for a decider. */
        ASKED,
        /** The nodes are being restarted one at a time. */
        RUNNING,
        /** All nodes have been restarted, or none needed a restart. */
        DONE,
        /** The dry run has finished; {@code stops} lists what would be done. */
        CHECKED,
        /** The request was refused, and nothing was changed. */
        REFUSED,
        /** The rolling restart ended early, and the remaining nodes were not restarted. */
        STOPPED,
        /** The request was canceled before it started. */
        CANCELLED
    }

    /**
     * The restart of one node within a rolling restart.
     *
     * @param moves whether the node is the primary, so that a switchover precedes its restart
     * @param inPlace whether the node is the primary, and is restarted without a switchover
     * @param pending the settings that require the restart
     * @param since when the current step started; null before the first step
     */
    public record RestartStep(
            String node,
            boolean moves,
            boolean inPlace,
            List<String> pending,
            Step step,
            @Nullable Instant since) {

        public RestartStep {
            pending = List.copyOf(pending);
        }

        /** Creates the entry for a node whose restart has not started yet. */
        public static RestartStep waiting(String node, boolean moves, List<String> pending) {
            return new RestartStep(node, moves, false, pending, Step.WAITS, null);
        }

        /** Creates the entry for a primary that is restarted first, to lower a limit. */
        public static RestartStep waitingInPlace(String node, List<String> pending) {
            return new RestartStep(node, false, true, pending, Step.WAITS, null);
        }

        RestartStep in(Step next, Instant now) {
            return new RestartStep(node, moves, inPlace, pending, next, now);
        }
    }

    /** The progress of one node in a rolling restart. */
    public enum Step {
        WAITS,
        /** The node's restart, or the switchover that precedes it, has started. */
        RESTARTING,
        /** The node has been restarted and is in sync again. */
        BACK
    }

    public RestartRequest {
        stops = List.copyOf(stops);
    }

    /** Creates a new rolling restart request. */
    public static RestartRequest request(
            String id, String author, @Nullable String node, boolean dryRun, Instant now) {
        return new RestartRequest(
                id, author, node, dryRun, now, State.ASKED, null, List.of(), null);
    }

    /** Returns a copy of this request with the given {@link #force}. */
    public RestartRequest withForce(@Nullable Boolean forced) {
        return new RestartRequest(id, author, node, dryRun, asked, state, answer, stops, forced);
    }

    @Override
    public boolean waiting() {
        return state == State.ASKED;
    }

    @Override
    public boolean hasEnded() {
        return state != State.ASKED && state != State.RUNNING;
    }

    /** Returns the node that is being restarted or is next; empty if none remains. */
    public Optional<RestartStep> current() {
        return stops.stream().filter(stop -> stop.step() != Step.BACK).findFirst();
    }

    /**
     * Returns a copy of this request with its list of nodes to restart. The copy is running, or
     * finished if it is a dry run.
     */
    public RestartRequest withPlan(List<RestartStep> plan) {
        return new RestartRequest(
                id,
                author,
                node,
                dryRun,
                asked,
                dryRun ? State.CHECKED : State.RUNNING,
                null,
                plan,
                force);
    }

    /**
     * Returns a copy of this request with the current node at the given step. The request is done
     * once the last node is back in sync.
     */
    public RestartRequest withStep(Step next, Instant now) {
        RestartStep current = current().orElseThrow();
        List<RestartStep> all =
                stops.stream().map(s -> s.equals(current) ? s.in(next, now) : s).toList();
        boolean last = all.stream().allMatch(stop -> stop.step() == Step.BACK);
        return new RestartRequest(
                id, author, node, dryRun, asked, last ? State.DONE : state, null, all, force);
    }

    public RestartRequest ended(State end, @Nullable String reported) {
        return new RestartRequest(id, author, node, dryRun, asked, end, reported, stops, force);
    }
}
