package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.RecoveryPhase;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Collects the phase transitions of each epoch's journal, by inspecting etcd after each step of the
 * model.
 */
final class PhaseTrail {

    private final SortedSet<String> taken = new TreeSet<>();
    private final Map<Epoch, RecoveryPhase> at = new HashMap<>();

    /** Starts a new history, whose epochs are unrelated to the earlier ones. */
    void begin() {
        at.clear();
    }

    /** Records the transitions that etcd shows since the last call. */
    void saw(World world) {
        for (EpochRecord epoch : world.etcd.epochs()) {
            Journal ended = epoch.journal();
            if (ended != null) {
                reached(epoch.epoch(), ended.phase());
            }
        }
        world.etcd.open().ifPresent(journal -> reached(journal.epoch(), journal.phase()));
    }

    private void reached(Epoch epoch, RecoveryPhase phase) {
        RecoveryPhase before = at.put(epoch, phase);
        if (before != phase) {
            taken.add(transition(before, phase));
        }
    }

    /** Returns all recorded transitions, in the form {@code REVOKING --> PROMOTING}. */
    SortedSet<String> taken() {
        return taken;
    }

    /**
     * Formats a transition as in the specification's diagram.
     *
     * @param from the previous phase, or null at the start of an epoch
     */
    static String transition(@Nullable RecoveryPhase from, RecoveryPhase to) {
        return (from == null ? "[*]" : from.name()) + " --> " + to;
    }
}
