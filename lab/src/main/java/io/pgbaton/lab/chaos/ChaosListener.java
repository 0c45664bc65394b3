package io.pgbaton.lab.chaos;

import io.pgbaton.lab.chaos.history.Violation;

/** Receives the results of a chaos run as they occur. */
@FunctionalInterface
public interface ChaosListener {
    /** Called when a round has ended, with any outcome. */
    void ended(RoundResult result);

    /** Called for a violation that is not part of a round's result. */
    default void found(Violation violation) {}

    /** Called when a planned fault cannot be injected and is skipped. */
    default void skipped(ChaosReport.NotInjected fault) {}
}
