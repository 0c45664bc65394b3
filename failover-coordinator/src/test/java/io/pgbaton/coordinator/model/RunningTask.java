package io.pgbaton.coordinator.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A decider's task that is in progress. Immutable. */
final class RunningTask {

    private final int id;
    private final TaskExecution execution;
    private final Set<String> dead;
    private final State state;
    private @Nullable List<Call> calls;
    private long hash;

    /** The state of the decider that started the task. */
    enum State {
        DECIDES,
        /**
         * The decider has lost the lease and stopped. Statements that it had already sent can still
         * arrive.
         */
        STOPPED,
        /** The decider has lost the lease without noticing, and continues. */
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

    /** Returns the number that distinguishes this task from the other running ones. */
    int id() {
        return id;
    }

    /** Returns the task's progress. */
    TaskExecution execution() {
        return execution;
    }

    /** Returns the site whose decider started the task. */
    Cluster site() {
        return execution.task().cluster();
    }

    /** Returns the state of the decider that started the task. */
    State state() {
        return state;
    }

    /** Returns whether a session is open, and has not been ended on the server's side. */
    boolean has(String session) {
        return execution.sessions.contains(session) && !dead.contains(session);
    }

    /** Returns whether a session has been ended on the server's side without the task noticing. */
    boolean lost(String session) {
        return dead.contains(session);
    }

    /** Returns whether the task occupies the current decider's main thread. */
    boolean busy() {
        return state == State.DECIDES && execution.task().what().main() && execution.result == null;
    }

    /**
     * Returns the calls that are waiting for a response. For a stopped decider, these are only the
     * changes that it had already sent.
     */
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

    /** Returns a hash of the task's state, without its ID. */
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
