package io.pgbaton.measure;

import io.pgbaton.cluster.time.Wait;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.Session;
import io.pgbaton.measure.Attempt.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A test client that commits one row after another on its own thread, and reconnects after any
 * error. It never retries a row.
 */
final class Writer {

    /**
     * The statement timeout. Exceeds both a pool's client wait time and the time for which a
     * switchover is awaited.
     */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final int id;
    private final ClientEndpoint endpoint;
    private final NodeDialer dialer;
    private final ScratchTable table;
    private final Pace pace;
    private final List<Attempt> attempts = new ArrayList<>();
    private final Thread thread;
    private volatile boolean stopped;

    /** The open session, used only by the writer's thread. */
    private @Nullable Session session;

    /**
     * Creates a writer without starting it.
     *
     * @param id the writer's number, starting at 1
     */
    Writer(int id, ClientEndpoint endpoint, NodeDialer dialer, ScratchTable table, Pace pace) {
        this.id = id;
        this.endpoint = endpoint;
        this.dialer = dialer;
        this.table = table;
        this.pace = pace;
        this.thread = Thread.ofVirtual().name("measure-" + id).unstarted(this::write);
    }

    void start() {
        thread.start();
    }

    /** Returns the completed attempts, in order. */
    synchronized List<Attempt> attempts() {
        return List.copyOf(attempts);
    }

    /** Prevents the writer from starting another attempt. */
    void stop() {
        stopped = true;
    }

    /**
     * Waits for the writer's last attempt, which fails if it has no response by the deadline.
     *
     * @param deadlineNanos the deadline, on the monotonic clock
     */
    void awaitEnd(long deadlineNanos) throws InterruptedException {
        if (!thread.join(Duration.ofNanos(deadlineNanos - System.nanoTime()))) {
            thread.interrupt();
            thread.join();
        }
    }

    private void write() {
        try {
            for (int number = 1; !stopped; number++) {
                Attempt attempt = attempt(number);
                synchronized (this) {
                    attempts.add(attempt);
                }
                if (!attempt.acknowledged()) {
                    hangUp();
                }
                Wait.sleepOrThrow(
                        attempt.outcome() == Outcome.NO_LOGIN ? pace.retry() : pace.pause());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            hangUp();
        }
    }

    private Attempt attempt(int number) {
        Session open = session;
        try {
            if (open == null) {
                open = endpoint.open(dialer);
                session = open;
            }
            if (!open.isOpen()) {
                // An application would notice the closed connection when its next statement
                // fails.
                return failed(number, Outcome.FAILED, "the server or pool closed the connection");
            }
            int timeline = table.write(open, id, number, TIMEOUT);
            return new Attempt(number, System.nanoTime(), Outcome.ACKNOWLEDGED, timeline, "");
        } catch (NodeException e) {
            return failed(
                    number,
                    open == null ? Outcome.NO_LOGIN : Outcome.of(e),
                    Thread.currentThread().isInterrupted()
                            ? "no response before the measurement ended"
                            : String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            return failed(number, open == null ? Outcome.NO_LOGIN : Outcome.UNKNOWN, e.toString());
        }
    }

    private static Attempt failed(int number, Outcome outcome, String error) {
        return new Attempt(
                number, System.nanoTime(), outcome, 0, MeasuredSwitchover.toSingleLine(error));
    }

    private void hangUp() {
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
