package io.pgbaton.gateway.http;

import io.pgbaton.gateway.problem.Problem;
import io.smallrye.mutiny.Multi;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.Semaphore;

/** Limits the number of concurrent event streams, each of which holds a connection. */
@ApplicationScoped
public class StreamLimiter {

    static final int MAX_STREAMS = 500;

    private final Semaphore free = new Semaphore(MAX_STREAMS);

    /**
     * Counts the stream against the limit until it terminates, and returns it.
     *
     * @throws Problem with status 503 if the limit is reached
     */
    <T> Multi<T> admit(Multi<T> stream) {
        if (!free.tryAcquire()) {
            throw new Problem(
                    503,
                    "too many streams are open",
                    "This gateway serves at most %d streams; close some, or use another gateway."
                            .formatted(MAX_STREAMS));
        }
        return stream.onTermination().invoke(free::release);
    }
}
