package io.pgbaton.gateway.http;

import io.pgbaton.events.Envelope;
import io.pgbaton.gateway.events.EventBuffer;
import io.pgbaton.operations.eventtext.CloudEventLine;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.subscription.BackPressureStrategy;
import io.smallrye.mutiny.subscription.MultiEmitter;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The server-sent event stream of one subscriber. The next event is taken from the buffer only
 * after the previous one is written, so a slow subscriber builds up no queue here. An idle stream
 * gets keep-alive comments with the ID from which to resume.
 */
final class EventStream {

    private static final Duration KEEP_ALIVE = Duration.ofSeconds(15);

    private final EventBuffer.Reading reading;
    private final Predicate<Envelope> selected;
    private final BooleanSupplier authorized;
    private final Sse sse;
    private final Semaphore wanted = new Semaphore(0);

    /**
     * Creates a stream of the selected events.
     *
     * @param authorized tested before each message; the stream ends when it is false
     */
    EventStream(
            EventBuffer.Reading reading,
            Predicate<Envelope> selected,
            BooleanSupplier authorized,
            Sse sse) {
        this.reading = reading;
        this.selected = selected;
        this.authorized = authorized;
        this.sse = sse;
    }

    Multi<OutboundSseEvent> events() {
        return Multi.createFrom()
                .<OutboundSseEvent>emitter(this::begin, BackPressureStrategy.ERROR);
    }

    private void begin(MultiEmitter<? super OutboundSseEvent> follower) {
        follower.onRequest(n -> wanted.release());
        Thread thread = Thread.ofVirtual().name("event-stream").unstarted(() -> run(follower));
        follower.onTermination(thread::interrupt);
        thread.start();
    }

    private void run(MultiEmitter<? super OutboundSseEvent> follower) {
        try {
            await(follower);
            follower.emit(alive("stream started"));
            while (!follower.isCancelled()) {
                await(follower);
                OutboundSseEvent event = next();
                if (!authorized.getAsBoolean()) {
                    follower.complete();
                    return;
                }
                follower.emit(event);
            }
        } catch (InterruptedException e) {
            follower.complete();
        }
    }

    /** Waits until the previous event has been written and the subscriber requests another. */
    private void await(MultiEmitter<?> follower) throws InterruptedException {
        while (follower.requested() == 0) {
            wanted.acquire();
        }
    }

    private OutboundSseEvent next() throws InterruptedException {
        if (reading.skipMissed()) {
            return sse.newEventBuilder()
                    .name("missed")
                    .id(reading.position().toString())
                    .data(
                            "some events are no longer buffered and were skipped; to read them, run pgbaton events --since")
                    .build();
        }
        long end = System.nanoTime() + KEEP_ALIVE.toNanos();
        while (true) {
            Envelope event = reading.next(Duration.ofNanos(end - System.nanoTime()));
            if (event == null) {
                return alive("keep-alive");
            }
            if (selected.test(event)) {
                return sse.newEventBuilder()
                        .id(reading.position().toString())
                        .data(CloudEventLine.of(event))
                        .build();
            }
        }
    }

    private OutboundSseEvent alive(String comment) {
        return sse.newEventBuilder().id(reading.position().toString()).comment(comment).build();
    }
}
