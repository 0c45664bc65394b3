package io.pgbaton.coordinator.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A decider's task in the middle of it. Immutable. */
final class RunningTask {

    private final int id;
    private final TaskExecution execution;
    private final Set<String> dead;
    private final State state;
    private @Nullable List<Call> calls;
    private long hash;

    /** What became of its decider. */
    enum State {
        DECIDES,
        /** Lost the lease and stopped; what it had sent is still under way. */
        STOPPED,
        /** Lost the lease and does not know: it goes on. */
        GOES_ON
    }

    private RunningTask(int id, TaskExecution execution, Set<String> dead, State state) {
        this.id = id;
        this.execution = execution;
        this.dead = dead;
        this.state = state;
    }

    static RunningTask begin(int id, TaskExecution execution) {
        return new RunningTask(id, execution, Set.of(), State.DECIDES);
    }

    RunningTask at(TaskExecution next) {
        Set<String> left = dead;
        if (!dead.isEmpty()) {
            left = new TreeSet<>(dead);
            left.retainAll(next.sessions);
        }
        return new RunningTask(id, next, left, state);
    }

    RunningTask losing(String session) {
        Set<String> all = new TreeSet<>(dead);
        all.add(session);
        return new RunningTask(id, execution, all, state);
    }

    RunningTask in(State next) {
        return new RunningTask(id, execution, dead, next);
    }

    /** Tells it from the others. */
    int id() {
        return id;
    }

    /** How far it is. */
    TaskExecution execution() {
        return execution;
    }

    /** Whose decider began it. */
    Cluster site() {
        return execution.task().cluster();
    }

    /** Whether its decider still decides. */
    State state() {
        return state;
    }

    /** Whether a session is open, and did not end without its knowing. */
    boolean has(String session) {
        return execution.sessions.contains(session) && !dead.contains(session);
    }

    /** Whether a session ended without its knowing. */
    boolean lost(String session) {
        return dead.contains(session);
    }

    /** Whether the decider is busy with it: its first thread goes on. */
    boolean busy() {
        return state == State.DECIDES && execution.task().what().main() && execution.result == null;
    }

    /** Calls that still wait; those of a stopped decider only where they were sent. */
    List<Call> calls() {
        if (state != State.STOPPED) {
            return execution.calls;
        }
        List<Call> known = calls;
        if (known == null) {
            known = sent();
            calls = known;
        }
        return known;
    }

    private List<Call> sent() {
        List<Call> sent = new ArrayList<>();
        for (Call call : execution.calls) {
            if (call instanceof Call.Query query && has(query.session()) && query.changes()) {
                sent.add(call);
            }
        }
        return sent;
    }

    /** Of all but its id. */
    long hash() {
        if (hash == 0) {
            hash =
                    StateHash.of(
                            state == State.STOPPED ? hashOfSent() : hashOfExecution(),
                            state.ordinal());
        }
        return hash;
    }

    private long hashOfSent() {
        long h = StateHash.SEED;
        for (Call call : calls()) {
            h = StateHash.of(h, ((Call.Query) call).node());
            h = StateHash.of(h, ((Call.Query) call).sql());
        }
        return h;
    }

    private long hashOfExecution() {
        long h = execution.hash();
        for (String session : dead) {
            h = StateHash.of(h, session);
        }
        return h;
    }
}
