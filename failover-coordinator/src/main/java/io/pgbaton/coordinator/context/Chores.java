package io.pgbaton.coordinator.context;

import io.pgbaton.coordinator.domain.Since;
import java.time.Duration;
import org.jboss.logging.Logger;

/**
 * Work that is done beside the decider's own thread, so that judging never waits for it.
 * Thread-safe.
 */
public final class Chores implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(Chores.class);

    private final Since since = new Since(System::nanoTime);
    private volatile boolean closed;

    /**
     * Runs it, unless it runs already or did a moment ago.
     *
     * @param again how long after its end it may run once more
     */
    public void later(String what, Duration again, Runnable work) {
        if (closed || !since.due(what, Since.FOREVER)) {
            return;
        }
        Thread.ofVirtual()
                .name("maintenance-" + what)
                .start(
                        () -> {
                            try {
                                work.run();
                            } catch (RuntimeException e) {
                                LOG.debugf("housekeeping what=%s cause=%s", what, e.getMessage());
                            } finally {
                                since.postpone(what, again);
                            }
                        });
    }

    /** Whether what runs is still wanted. */
    public boolean wanted() {
        return !closed;
    }

    @Override
    public void close() {
        closed = true;
    }
}
