package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.access.NodeAddress;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.Login;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Rows;
import io.pgbaton.connect.node.Session;
import io.pgbaton.connect.node.StepGuard;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * One run of the production code, which blocks at each call to a node or to etcd until the model
 * responds.
 *
 * <p>The code runs on virtual threads whose scheduler is a queue in this class. {@link #deliver}
 * returns once every thread is waiting, either for the model or for another thread of the run.
 * Nothing happens in the background, so the same responses always lead to the same calls. Threads
 * that the production code starts inherit the scheduler, and its sleeps between polls take no time.
 */
final class Run {

    private static final Method NEW_THREAD = newThread();

    /**
     * The field that holds the thread in the lambda that the JDK passes to the scheduler. It is the
     * lambda's only field.
     */
    private static final ClassValue<Field> THREAD =
            new ClassValue<>() {
                @Override
                protected Field computeValue(Class<?> continuation) {
                    Field field = continuation.getDeclaredFields()[0];
                    field.setAccessible(true);
                    return field;
                }
            };

    /** A time in nanoseconds that is longer than any library holds a lock. */
    private static final long LONGEST_LOCK = 10_000_000_000L;

    /**
     * A shared exception instance, because its stack trace is never used and is expensive to fill
     * in.
     */
    private static final StepGuard.LeadershipLost LEASE_LOST =
            new StepGuard.LeadershipLost("the lease is gone");

    private final Queue<Runnable> ready = new ConcurrentLinkedQueue<>();
    private final SortedMap<String, Waiting> waiting = new TreeMap<>();
    private final SortedSet<String> sessions = new TreeSet<>();
    private @Nullable List<String> reported;
    private final SortedMap<String, Integer> numbers = new TreeMap<>();
    private final Thread main;

    /** The threads that are blocked on something other than the model. */
    private final Set<Thread> heldUp = new HashSet<>();

    private @Nullable String result;
    private ImmediateReplies looks = NO_LOOK;

    /** Responds to a query immediately, or returns null to make its thread wait. */
    @FunctionalInterface
    interface ImmediateReplies {
        @Nullable Reply at(Call.Query query);
    }

    /** Responds to no query immediately, so that every thread waits. */
    static final ImmediateReplies NO_LOOK = query -> null;

    /** A thread that is waiting for the model's response. */
    private static final class Waiting {
        final Call call;
        final Thread thread = Thread.currentThread();
        volatile @Nullable Reply reply;

        Waiting(Call call) {
            this.call = call;
        }
    }

    private Run(Task task) {
        this.main = virtual(ready::add, () -> result = task.run(this));
    }

    /** Starts a task, and runs it up to its first calls. */
    static Run start(Task task) {
        Run run = new Run(task);
        run.main.start();
        run.drain();
        return run;
    }

    /** Returns the calls that are waiting for a response, ordered by thread name. */
    List<Call> calls() {
        List<Call> calls = new ArrayList<>(waiting.size());
        for (Waiting at : waiting.values()) {
            calls.add(at.call);
        }
        return calls;
    }

    /** Returns the names of the open sessions. */
    List<String> sessions() {
        List<String> known = reported;
        if (known == null) {
            known = List.copyOf(sessions);
            reported = known;
        }
        return known;
    }

    private void opened(String session) {
        sessions.add(session);
        reported = null;
    }

    private void closed(String session) {
        if (sessions.remove(session)) {
            reported = null;
        }
    }

    /**
     * Returns the task's result, or null while its main thread is running. Other threads may
     * outlive the main thread.
     */
    @Nullable String result() {
        return result;
    }

    /**
     * Responds to one thread's call, and runs all threads until they block again.
     *
     * @param immediately responds immediately to queries in the meantime
     */
    void deliver(String thread, Reply reply, ImmediateReplies immediately) {
        looks = immediately;
        Waiting at = waiting.remove(thread);
        if (at == null) {
            throw new IllegalStateException(thread + " waits for nothing");
        }
        at.reply = reply;
        LockSupport.unpark(at.thread);
        drain();
    }

    /** Ends the run as if its decider had lost the lease. */
    void dispose() {
        while (!waiting.isEmpty()) {
            deliver(waiting.firstKey(), new Reply.Deposed(), NO_LOOK);
        }
    }

    private void drain() {
        runs();
        if (isHeldUp()) {
            long deadline = System.nanoTime() + LONGEST_LOCK;
            while (isHeldUp()) {
                if (System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException(
                            "the production code waits for something that the model does not have: "
                                    + Arrays.toString(main.getStackTrace()));
                }
                Thread.onSpinWait();
                runs();
            }
        }
    }

    private void runs() {
        for (Runnable next = ready.poll(); next != null; next = ready.poll()) {
            next.run();
            Thread thread = threadOf(next);
            if (isHeldUp(thread)) {
                heldUp.add(thread);
            }
        }
    }

    private static Thread threadOf(Runnable continuation) {
        try {
            return (Thread) THREAD.get(continuation.getClass()).get(continuation);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private boolean isHeldUp() {
        if (!heldUp.isEmpty()) {
            heldUp.removeIf(thread -> !isHeldUp(thread));
        }
        return !heldUp.isEmpty() || (waiting.isEmpty() && result == null);
    }

    /**
     * Returns whether a thread is waiting for a library's lock that a run on another core briefly
     * holds, or has just acquired that lock and is about to be rescheduled. No other thread of this
     * run is running at this point.
     */
    private static boolean isHeldUp(Thread thread) {
        return switch (thread.getState()) {
            case BLOCKED, RUNNABLE -> true;
            case WAITING -> {
                Object blocker = LockSupport.getBlocker(thread);
                yield blocker != null
                        && blocker.getClass().getEnclosingClass() == ReentrantLock.class;
            }
            default -> false;
        };
    }

    /**
     * Passes a call to the model and returns its response. Runs on the production code's threads.
     */
    private Reply call(Call call) throws NodeException {
        boolean open = call instanceof Call.Query query && sessions.contains(query.session());
        Reply seen = open ? looks.at((Call.Query) call) : null;
        Reply reply = seen == null ? awaited(call) : seen;
        // Makes the thread's next sleep return immediately.
        LockSupport.unpark(Thread.currentThread());
        switch (reply) {
            case Reply.Failure(NodeException.Kind kind, String sqlState) ->
                    throw new NodeException(kind, sqlState, call + ": " + kind);
            case Reply.Deposed d -> throw LEASE_LOST;
            default -> {
                return reply;
            }
        }
    }

    private Reply awaited(Call call) {
        Waiting at = new Waiting(call);
        waiting.put(call.thread(), at);
        Reply reply = at.reply;
        while (reply == null) {
            LockSupport.park();
            reply = at.reply;
        }
        return reply;
    }

    private Reply callStore(Call call) {
        try {
            return call(call);
        } catch (NodeException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the dialer through which the production code reaches the simulated nodes. */
    NodeDialer dialer() {
        return new NodeDialer() {
            @Override
            public Session connect(NodeAddress address, Login login, Duration timeout)
                    throws NodeException {
                return connected(address, login);
            }

            @Override
            public void ping(NodeAddress address, Login login, Duration timeout)
                    throws NodeException {
                call(new Call.Ping(thread(), address.node()));
            }
        };
    }

    private Session connected(NodeAddress address, Login login) throws NodeException {
        named(address);
        String thread = thread();
        boolean control = login.applicationName().equals(ControlSession.APPLICATION_NAME);
        int number = numbers.merge(thread, 1, Integer::sum);
        String session = Sessions.name(thread, number, address.node(), control);
        call(new Call.Connect(thread, session, address.node(), control));
        opened(session);
        return new PortSession(session, address.node());
    }

    /**
     * Names an unnamed thread after its node. The adoption survey starts one unnamed thread for
     * each node.
     */
    private static void named(NodeAddress address) {
        if (thread().isEmpty()) {
            Thread.currentThread().setName("survey-" + address.node());
        }
    }

    /** Returns the store through which the production code reaches the simulated etcd. */
    Store store() {
        return new PortStore(this::callStore);
    }

    static String thread() {
        return Thread.currentThread().getName();
    }

    private final class PortSession implements Session {
        private final String id;
        private final String node;

        PortSession(String id, String node) {
            this.id = id;
            this.node = node;
        }

        @Override
        public Rows query(String sql, Duration timeout) throws NodeException {
            try {
                Reply reply = call(Call.Query.of(thread(), id, node, sql));
                return ((Reply.Answer) reply).rows();
            } catch (NodeException e) {
                if (e.kind() != NodeException.Kind.SQL) {
                    closed(id);
                }
                throw e;
            }
        }

        @Override
        public void onClosed(Runnable action) {}

        @Override
        public boolean isOpen() {
            return sessions.contains(id);
        }

        @Override
        public int backendPid() {
            return 1;
        }

        @Override
        public void abort() {
            closed(id);
        }

        @Override
        public void close() {
            closed(id);
        }
    }

    private static Thread virtual(Executor scheduler, Runnable body) {
        try {
            return (Thread) NEW_THREAD.invoke(null, scheduler, "main", 0, body);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Returns the JDK's internal method that creates a virtual thread with a custom scheduler.
     * There is no public API for this yet, so the tests open java.lang.
     */
    private static Method newThread() {
        try {
            Method method =
                    Class.forName("java.lang.ThreadBuilders")
                            .getDeclaredMethod(
                                    "newVirtualThread",
                                    Executor.class,
                                    String.class,
                                    int.class,
                                    Runnable.class);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("a JDK without schedulers of virtual threads", e);
        }
    }
}
