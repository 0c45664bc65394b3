package io.pgbaton.lab.chaos.fault;

import java.util.List;

/**
 * A fault that can be injected and removed. Single use, on one thread.
 *
 * @param target the affected hosts or link, for display
 * @param nodes the database nodes that it stops, freezes, or makes unreachable from some host
 * @param onStrike injects the fault
 * @param onUndo removes the fault
 */
public record Fault(String target, List<String> nodes, Runnable onStrike, Runnable onUndo) {

    public Fault {
        nodes = List.copyOf(nodes);
    }

    /** Creates a fault that makes no database node unavailable. */
    static Fault of(String target, Runnable onStrike, Runnable onUndo) {
        return new Fault(target, List.of(), onStrike, onUndo);
    }

    /** Injects the fault, and returns once it is in effect. */
    public void strike() {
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
