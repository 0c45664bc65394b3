package io.pgbaton.lab.chaos.fault;

import java.util.List;
import java.util.Optional;

/**
 * A fault that can be injected and removed. Single use, on one thread.
 *
 * @param target the affected hosts or link, for display
 * @param nodes the database nodes that it stops, freezes, or makes unreachable from some host
 * @param onStrike injects the fault
 * @param onUndo removes the fault
 * @param lost the one component that it takes away, as the forecast of {@code status} names it;
 *     empty if there is none
 */
public record Fault(
        String target,
        List<String> nodes,
        Runnable onStrike,
        Runnable onUndo,
        Optional<String> lost) {

    public Fault {
        nodes = List.copyOf(nodes);
    }

    /** Creates a fault for which the forecast makes no promise. */
    public Fault(String target, List<String> nodes, Runnable onStrike, Runnable onUndo) {
        this(target, nodes, onStrike, onUndo, Optional.empty());
    }

    /** Returns this fault as the loss of a component, if the condition holds. */
    Fault losing(String component, boolean condition) {
        return condition
                ? new Fault(target, nodes, onStrike, onUndo, Optional.of(component))
                : this;
    }

    /** Creates a fault that makes no database node unavailable. */
    static Fault of(String target, Runnable onStrike, Runnable onUndo) {
        return new Fault(target, List.of(), onStrike, onUndo);
    }

    /** Injects the fault, and returns once it is in effect. */
    public void inject() {
        onStrike.run();
    }

    /**
     * Removes the fault and restarts what was killed. Services are ready when this returns;
     * database nodes may still be starting.
     */
    public void undo() {
        onUndo.run();
    }
}
