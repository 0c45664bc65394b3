package io.pgbaton.gateway.events;

import io.pgbaton.events.Envelope;
import io.pgbaton.events.EventType;

/** An event with its partition and offset in Kafka. */
record ReceivedEvent(int partition, long offset, Envelope envelope) {

    /**
     * Returns a copy for a topic that was deleted. Its offset is before every position, so no
     * subscriber receives it.
     */
    ReceivedEvent forDeletedTopic() {
        return new ReceivedEvent(partition, -1, envelope);
    }

    /** Returns the event's topic and partition. */
    Partition topicPartition() {
        return new Partition(EventType.of(envelope.data()).topic(), partition);
    }
}
