package io.pgbaton.cli.events;

import io.pgbaton.events.Envelope;
import io.pgbaton.events.Topic;
import java.time.Instant;
import java.util.Set;
import java.util.function.Consumer;

/** The source of the events that {@code pgbaton events} prints. */
public interface EventFeed {

    /**
     * Passes the events of these topics to the sink, in the order of the topics' partitions.
     *
     * @param since the time of the earliest event to read
     * @param follow whether to wait for new events after the latest one, until the process ends
     * @throws io.pgbaton.cli.CommandException if no broker responds
     */
    void read(Set<Topic> topics, Instant since, boolean follow, Consumer<Envelope> sink);
}
