package io.pgbaton.coordinator.recovery;

import io.pgbaton.connect.node.ControlSession;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.connect.node.StepGuard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Work on a node that runs concurrently with the decider's thread. Its failure is thrown by {@link
 * #join}. If its result is a {@link ControlSession}, closing the step closes that session, even if
 * the work ends later.
 */
public final class AsyncStep<T> implements AutoCloseable {

    private final CompletableFuture<T> result = new CompletableFuture<>();

    private AsyncStep() {}

    /** Work that may fail with a {@link NodeException}. */
    @FunctionalInterface
    public interface Work<T> {
        T run() throws NodeException;
    }

    public static <T> AsyncStep<T> start(String name, Work<T> work) {
        AsyncStep<T> step = new AsyncStep<>();
        Thread.ofVirtual()
                .name(name)
                .start(() -> {
                    try {
                        step.result.complete(work.run());
                    } catch (NodeException | RuntimeException | Error e) {
                        step.result.completeExceptionally(e);
                    }
                });
        return step;
    }

    /**
     * Waits for the work to end, and returns its result. The wait has no timeout: the work must
     * limit its own duration.
     */
    public T join() throws NodeException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case NodeException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case Error failure -> throw failure;
                case null, default -> throw new IllegalStateException(e);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StepGuard.LeadershipLost("interrupted");
        }
    }

    @Override
    public void close() {
        result.thenAccept(made -> {
            if (made instanceof ControlSession session) {
                session.close();
            }
        });
    }
}
