package io.pgbaton.cluster.relay;

import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.time.Wait;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.Event;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Writes events to an {@link EventQueue} on its own thread. While etcd is unavailable, the newest
 * events wait in memory. Thread-safe.
 */
public final class EventQueueWriter implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(EventQueueWriter.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    private final Store store;
    private final EventQueue queue;
    private final InstantSource clock;
    private final Deque<Envelope> waiting = new ArrayDeque<>();
    private final Thread thread = Thread.ofVirtual().name("event-queue").unstarted(this::run);
    private boolean closed;
    private boolean failing;

    EventQueueWriter(Store store, EventQueue queue, InstantSource clock) {
        this.store = store;
        this.queue = queue;
        this.clock = clock;
    }

    public static EventQueueWriter start(Store store, EventQueue queue) {
        EventQueueWriter writer = new EventQueueWriter(store, queue, InstantSource.system());
        writer.thread.start();
        return writer;
    }

    /** Accepts an event, with the current time as its timestamp. Never blocks. */
    public synchronized void publish(Event event) {
        if (waiting.size() == EventQueue.CAPACITY) {
            waiting.removeFirst();
        }
        waiting.add(Envelope.of("/pgbaton/" + queue.service(), clock.instant(), event));
        notifyAll();
    }

    private void run() {
        try {
            while (awaitEvent()) {
                if (!flush()) {
                    Wait.sleepOrThrow(RETRY_DELAY);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("event queue writer interrupted");
        }
    }

    /** Returns false once the writer is closed and no event is left. */
    private synchronized boolean awaitEvent() throws InterruptedException {
        while (waiting.isEmpty() && !closed) {
            wait();
        }
        return !waiting.isEmpty();
    }

    /** Writes the waiting events in their order, and returns false if etcd is unavailable. */
    boolean flush() {
        for (Envelope event = oldest(); event != null; event = oldest()) {
            try {
                if (queue.add(store, event)) {
                    forget(event);
                }
                failing = false;
            } catch (StoreUnavailable e) {
                if (!failing) {
                    LOG.warnf(
                            "cannot write events to etcd, buffering them reason=%s",
                            e.getMessage());
                }
                failing = true;
                return false;
            } catch (RuntimeException e) {
                LOG.errorf(e, "dropping an event that cannot be written to etcd id=%s", event.id());
                forget(event);
            }
        }
        return true;
    }

    private synchronized @Nullable Envelope oldest() {
        return waiting.peekFirst();
    }

    private synchronized void forget(Envelope event) {
        waiting.remove(event);
    }

    /** Writes the waiting events for at most one second, and then stops the writer. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        try {
            if (!thread.join(Duration.ofSeconds(1))) {
                thread.interrupt();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
