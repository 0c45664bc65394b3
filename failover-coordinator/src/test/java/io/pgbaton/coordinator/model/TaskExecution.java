package io.pgbaton.coordinator.model;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The progress of the production code in a task: the responses that each of its threads has
 * received, and the call that each is now making.
 *
 * <p>The production code is deterministic, so the same responses lead to the same calls. Each
 * execution is therefore run once, and is cached together with the execution that each further
 * response leads to. A state can then be copied and compared without running any code. Responses to
 * different threads lead to the same execution in any order.
 */
final class TaskExecution {

    /**
     * The name prefix of the threads of the early fence (step 2), whose results no other step uses.
     */
    static final String EARLY_FENCE = "fence-";

    private final @Nullable TaskExecution before;
    private final String answered;
    private final @Nullable Reply reply;
    private final Task task;
    private @Nullable SortedMap<String, Long> heard;
    private long hash;

    /** The calls that are waiting for a response, ordered by thread name. */
    final List<Call> calls;

    /** The names of the open sessions. */
    final Collection<String> sessions;

    /** The result of the main thread, or null while it is running. */
    final @Nullable String result;

    private @Nullable Map<Step, TaskExecution> next;
    private @Nullable Run live;

    private record Step(String thread, Reply reply) {}

    /** The values that distinguish one execution of a task from another. */
    private record Identity(
            Task task, SortedMap<String, Long> heard, List<Call> calls, @Nullable String result) {}

    /** The cache of a cluster's executions and their live runs. Not thread-safe. */
    static final class Cache {

        /**
         * The maximum number of live runs to keep. A discarded run is replayed when it is needed
         * again.
         */
        private static final int AT_HAND = 20_000;

        private final boolean remembers;
        private final Map<Task, TaskExecution> roots = new HashMap<>();
        private final Map<Identity, TaskExecution> known = new HashMap<>();
        private final Deque<TaskExecution> atHand = new ArrayDeque<>();
        private int size;
        private long runs;

        private Cache(boolean remembers) {
            this.remembers = remembers;
        }

        /**
         * Returns a cache for a search of many states that share executions, so that none is run
         * twice.
         */
        static Cache remembering() {
            return new Cache(true);
        }

        /**
         * Returns a cache that stores no executions, for a single history that only moves forward.
         */
        static Cache forgetful() {
            return new Cache(false);
        }

        /** Returns the initial execution of a task. */
        TaskExecution begin(Task task) {
            TaskExecution root = roots.get(task);
            if (root == null) {
                root = new TaskExecution(this, task, null, "", null, Run.start(task));
                if (remembers) {
                    roots.put(task, root);
                }
            }
            return root;
        }

        /** Returns the number of executions that were created. */
        int size() {
            return size;
        }

        /** Returns the number of times that a run was replayed from the start. */
        long runs() {
            return runs;
        }

        /** Ends every live run. A state that still needs one would replay it. */
        void end() {
            atHand.forEach(TaskExecution::drop);
            atHand.clear();
        }

        /**
         * Registers the execution that now owns a live run, which passes from each execution to the
         * next. Discards the oldest run if there are too many.
         */
        private void keep(TaskExecution execution) {
            atHand.add(execution);
            if (atHand.size() > AT_HAND) {
                atHand.remove().drop();
            }
        }
    }

    private TaskExecution(
            Cache book,
            Task task,
            @Nullable TaskExecution before,
            String answered,
            @Nullable Reply reply,
            Run run) {
        this.before = before;
        this.answered = answered;
        this.reply = reply;
        this.task = task;
        this.calls = run.calls();
        this.sessions = run.sessions();
        this.result = run.result();
        if (calls.isEmpty()) {
            this.live = null;
        } else {
            this.live = run;
            book.keep(this);
        }
        book.size++;
    }

    /** Returns a hash of the responses that each thread has received. */
    private SortedMap<String, Long> heard() {
        SortedMap<String, Long> all = heard;
        if (all == null) {
            all = before == null ? new TreeMap<>() : new TreeMap<>(before.heard());
            if (reply != null) {
                all.put(
                        answered,
                        StateHash.of(all.getOrDefault(answered, StateHash.SEED), reply.hash()));
            }
            if (answered.startsWith(EARLY_FENCE) && !waits(answered)) {
                // The early fence has ended, and its result is never used.
                all.remove(answered);
            }
            heard = all;
        }
        return all;
    }

    private boolean waits(String thread) {
        for (Call call : calls) {
            if (call.thread().equals(thread)) {
                return true;
            }
        }
        return false;
    }

    /** Returns a hash of the values that identify this execution. */
    long hash() {
        if (hash == 0) {
            long h =
                    StateHash.of(
                            StateHash.SEED, task.what() + task.node() + task.rule() + task.token());
            h = StateHash.of(h, task.patient() ? 1 : 0);
            if (task.cluster().setup.sites()) {
                h = StateHash.of(h, task.cluster().site + task.theirs());
            }
            for (Map.Entry<String, Long> thread : heard().entrySet()) {
                h = StateHash.of(StateHash.of(h, thread.getKey()), thread.getValue());
            }
            for (Call call : calls) {
                h = StateHash.of(h, call.thread());
            }
            hash = StateHash.of(h, result == null ? 0 : 1);
        }
        return hash;
    }

    /**
     * Returns the execution that results from a response. If executions are not cached, later calls
     * that only read are answered directly on their own thread, because most calls only read, and
     * suspending and resuming a thread is the main cost.
     *
     * @param proc the task that owns this execution
     */
    TaskExecution after(World world, RunningTask proc, String thread, Reply answer) {
        Cache book = world.cluster.book;
        Step step = new Step(thread, answer);
        if (!book.remembers) {
            return run(book, step, query -> CallResponses.look(world, proc, query));
        }
        Map<Step, TaskExecution> seen = next;
        if (seen == null) {
            seen = new HashMap<>(2);
            next = seen;
        }
        TaskExecution known = seen.get(step);
        if (known == null) {
            known = same(book, run(book, step, Run.NO_LOOK));
            seen.put(step, known);
        }
        return known;
    }

    /**
     * Returns an equal execution that was reached earlier through another order of responses, or
     * else the given one.
     */
    private static TaskExecution same(Cache book, TaskExecution made) {
        Identity identity = new Identity(made.task, made.heard(), made.calls, made.result);
        TaskExecution same = book.known.putIfAbsent(identity, made);
        if (same == null) {
            return made;
        }
        Run run = made.live;
        made.live = null;
        if (run != null && same.live == null) {
            same.live = run;
            book.keep(same);
        } else if (run != null) {
            run.dispose();
        }
        return same;
    }

    private TaskExecution run(Cache book, Step step, Run.ImmediateReplies looks) {
        Run run = live;
        if (run == null) {
            run = replayed(book);
        }
        live = null;
        run.deliver(step.thread(), step.reply(), looks);
        return new TaskExecution(book, task, this, step.thread(), step.reply(), run);
    }

    private Run replayed(Cache book) {
        if (!book.remembers) {
            throw new IllegalStateException("what it has seen at once was not recorded");
        }
        if (before == null) {
            book.runs++;
            return Run.start(task);
        }
        Run run = before.replayed(book);
        run.deliver(answered, Objects.requireNonNull(reply), Run.NO_LOOK);
        return run;
    }

    private void drop() {
        Run run = live;
        live = null;
        if (run != null) {
            run.dispose();
        }
    }

    Task task() {
        return task;
    }
}
