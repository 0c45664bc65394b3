package io.pgbaton.pools.domain;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.pools.domain.PoolState.Outlasted;
import io.pgbaton.pools.domain.PoolState.Paused;
import io.pgbaton.pools.domain.PoolState.Serving;
import io.pgbaton.pools.domain.PoolState.Turning;
import io.pgbaton.pools.domain.PoolState.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The state machine of {@link PoolState}, defined as a table of transitions. */
public final class PoolTransitions {

    /** An input that can change a pool's state. */
    public enum Stimulus {
        /** Nothing has changed that the current state does not already reflect. */
        NOTHING,
        /**
         * The topology has a higher epoch than the pool serves, and there is no reason to pause.
         */
        EPOCH_ROSE,
        /** A new suspicion of the primary has been raised. */
        SUSPECTED,
        /**
         * A journal for a later epoch than the sealed one is open, or the pool behind this one has
         * not been rerouted yet.
         */
        RECOVERING,
        /** The reason to pause is gone, and the pool already serves the current epoch. */
        CLEARED,
        /** The primary is still suspected, but the pause has reached its time limit. */
        BOUND_REACHED,
        /** The pool's routing and include file have been verified to match the declaration. */
        SETTLED
    }

    /** One transition of the state machine. */
    public record Transition(
            Class<? extends PoolState> from, Stimulus on, Class<? extends PoolState> to) {}

    /** All transitions of the state machine. */
    public static final List<Transition> TABLE =
            List.of(
                    new Transition(Waiting.class, Stimulus.EPOCH_ROSE, Turning.class),
                    new Transition(Waiting.class, Stimulus.SUSPECTED, Paused.class),
                    new Transition(Waiting.class, Stimulus.RECOVERING, Paused.class),
                    new Transition(Turning.class, Stimulus.EPOCH_ROSE, Turning.class),
                    new Transition(Turning.class, Stimulus.SUSPECTED, Paused.class),
                    new Transition(Turning.class, Stimulus.RECOVERING, Paused.class),
                    new Transition(Turning.class, Stimulus.SETTLED, Serving.class),
                    new Transition(Serving.class, Stimulus.EPOCH_ROSE, Turning.class),
                    new Transition(Serving.class, Stimulus.SUSPECTED, Paused.class),
                    new Transition(Serving.class, Stimulus.RECOVERING, Paused.class),
                    new Transition(Paused.class, Stimulus.EPOCH_ROSE, Turning.class),
                    new Transition(Paused.class, Stimulus.SUSPECTED, Paused.class),
                    new Transition(Paused.class, Stimulus.RECOVERING, Paused.class),
                    new Transition(Paused.class, Stimulus.CLEARED, Serving.class),
                    new Transition(Paused.class, Stimulus.BOUND_REACHED, Outlasted.class),
                    new Transition(Outlasted.class, Stimulus.EPOCH_ROSE, Turning.class),
                    new Transition(Outlasted.class, Stimulus.SUSPECTED, Paused.class),
                    new Transition(Outlasted.class, Stimulus.RECOVERING, Paused.class),
                    new Transition(Outlasted.class, Stimulus.CLEARED, Serving.class));

    private PoolTransitions() {}

    /**
     * Returns the state that follows from the current declaration, or the same state if no
     * transition applies.
     *
     * @param bound how long clients may be paused while the primary is only suspected
     */
    public static PoolState next(
            PoolState state, PoolDeclaration declaration, Instant now, Duration bound) {
        return apply(state, stimulus(state, declaration, now), declaration, now, bound);
    }

    /** Returns whether a state has a transition for the given stimulus. */
    private static boolean hasTransition(PoolState state, Stimulus stimulus) {
        return TABLE.stream().anyMatch(t -> t.from() == state.getClass() && t.on() == stimulus);
    }

    /** Returns the stimulus that a declaration represents for the given state. */
    public static Stimulus stimulus(PoolState state, PoolDeclaration declaration, Instant now) {
        Target target = declaration.target();
        if (target == null) {
            return Stimulus.NOTHING;
        }
        return switch (declaration.pauseReason()) {
            case PauseReason.Suspected suspected -> suspected(state, suspected, now);
            case PauseReason.Recovering recovering -> whileRecovering(state, recovering);
            case PauseReason.Following following -> whileRecovering(state, following);
            case null -> whileSettled(state, target.epoch());
        };
    }

    private static Stimulus whileRecovering(PoolState state, PauseReason reason) {
        return state instanceof Paused p && p.reason().equals(reason)
                ? Stimulus.NOTHING
                : Stimulus.RECOVERING;
    }

    private static Stimulus suspected(
            PoolState state, PauseReason.Suspected suspected, Instant now) {
        if (state instanceof Paused p
                && p.reason() instanceof PauseReason.Suspected known
                && known.sameAs(suspected)) {
            return now.isBefore(p.until()) ? Stimulus.NOTHING : Stimulus.BOUND_REACHED;
        }
        if (state instanceof Outlasted o && o.suspicion().sameAs(suspected)) {
            return Stimulus.NOTHING;
        }
        return Stimulus.SUSPECTED;
    }

    private static Stimulus whileSettled(PoolState state, Epoch epoch) {
        Epoch known = state instanceof Turning turning ? turning.epoch() : state.served();
        if (epoch.compareTo(known) > 0) {
            return Stimulus.EPOCH_ROSE;
        }
        return state.queues() || state instanceof Outlasted ? Stimulus.CLEARED : Stimulus.NOTHING;
    }

    private static PoolState apply(
            PoolState state,
            Stimulus stimulus,
            PoolDeclaration declaration,
            Instant now,
            Duration bound) {
        Target target = declaration.target();
        PauseReason reason = declaration.pauseReason();
        if (target == null || !hasTransition(state, stimulus)) {
            return state;
        }
        return switch (stimulus) {
            case EPOCH_ROSE -> new Turning(target.epoch(), now);
            case SUSPECTED, RECOVERING ->
                    reason == null ? state : paused(state, reason, now, bound);
            case CLEARED -> new Serving(state.served());
            case BOUND_REACHED ->
                    reason instanceof PauseReason.Suspected suspected
                            ? new Outlasted(state.served(), suspected)
                            : state;
            case SETTLED, NOTHING -> state;
        };
    }

    private static PoolState paused(
            PoolState state, PauseReason reason, Instant now, Duration bound) {
        Instant until =
                switch (reason) {
                    case PauseReason.Recovering r -> Instant.MAX;
                    case PauseReason.Following f -> Instant.MAX;
                    case PauseReason.Suspected s -> pauseDeadline(state, s, now, bound);
                };
        Instant since = state instanceof Paused p ? p.since() : now;
        return new Paused(state.served(), reason, since, until);
    }

    /**
     * Returns the time at which a pause for a suspicion expires. A configurator that has just
     * started counts from when the suspicion was raised, so that a restart does not extend the
     * pause.
     */
    private static Instant pauseDeadline(
            PoolState state, PauseReason.Suspected suspected, Instant now, Duration bound) {
        Instant latest = now.plus(bound);
        Instant since = suspected.since().plus(bound);
        return state instanceof Waiting && since.isBefore(latest) ? since : latest;
    }
}
