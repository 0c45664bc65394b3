package io.pgbaton.cli;

import io.pgbaton.cluster.spec.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The value of {@code --since}: either an absolute time or a duration before now. */
public sealed interface SinceOption {

    /** Returns the start time, given the current time. */
    Instant from(Instant now);

    /** Returns the start time, but no earlier than 1970: Kafka rejects negative timestamps. */
    default Instant forEvents(Instant now) {
        return from(now).isBefore(Instant.EPOCH) ? Instant.EPOCH : from(now);
    }

    /** An absolute start time. */
    record At(Instant time) implements SinceOption {
        @Override
        public Instant from(Instant now) {
            return time;
        }
    }

    /** A start time that lies the given duration before now. */
    record Back(Duration length) implements SinceOption {
        @Override
        public Instant from(Instant now) {
            return now.minus(length);
        }
    }

    /**
     * Parses a duration or an absolute time.
     *
     * @throws IllegalArgumentException if the text is neither; the message says how to correct it
     */
    static SinceOption read(String text) {
        Optional<Duration> back = Quantity.lenientDuration(text);
        return back.isPresent() ? new Back(back.get()) : new At(TimestampParser.read(text));
    }
}
