package io.pgbaton.connect.node;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A session without a server, whose subclasses supply the query results. It stays open until the
 * client closes it.
 */
public abstract class FakeSession implements Session {

    private final CompletableFuture<@Nullable Void> closed = new CompletableFuture<>();

    @Override
    public void onClosed(Runnable action) {
        closed.thenRun(action);
    }

    @Override
    public boolean isOpen() {
        return !closed.isDone();
    }

    @Override
    public int backendPid() {
        return 1;
    }

    @Override
    public void abort() {
        closed.complete(null);
    }

    @Override
    public void close() {
        closed.complete(null);
    }
}
