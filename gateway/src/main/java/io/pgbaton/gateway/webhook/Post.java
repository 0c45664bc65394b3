package io.pgbaton.gateway.webhook;

import io.pgbaton.cluster.spec.ReceiverSpec;
import io.pgbaton.gateway.domain.Message;
import java.time.Duration;

/** Sends one notification to a receiver, blocking for a few seconds at most. */
@FunctionalInterface
public interface Post {

    Answer send(ReceiverSpec receiver, Message message);

    /** The result of a delivery attempt. */
    sealed interface Answer {

        /** The receiver accepted the message. */
        record Accepted() implements Answer {}

        /**
         * The receiver responded, but rejected this particular message.
         *
         * @param why the cause and its remedy, without any secret
         */
        record Refused(String why) implements Answer {}

        /**
         * The receiver currently cannot accept any message.
         *
         * @param why the cause and its remedy, without any secret
         * @param pause the minimum retry delay that the receiver requested; zero if none
         */
        record Failed(String why, Duration pause) implements Answer {

            Failed(String why) {
                this(why, Duration.ZERO);
            }
        }
    }
}
