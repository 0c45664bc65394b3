package io.pgbaton.cli.events;

import io.pgbaton.cli.UsageException;
import io.pgbaton.cli.gateway.GatewayClient;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.EventType;
import io.pgbaton.events.Topic;
import io.pgbaton.operations.eventtext.CloudEventLine;
import io.pgbaton.operations.eventtext.EventPage;
import io.pgbaton.operations.requests.RequestFailedException;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads events from a gateway's buffer. Following survives an outage of the gateway or of Kafka.
 *
 * @param cluster the only cluster whose events are wanted; null for all
 * @param warn prints a warning
 * @param sleep waits for the given number of milliseconds
 */
record GatewayFeed(
        GatewayClient gateway, @Nullable String cluster, Consumer<String> warn, LongConsumer sleep)
        implements EventFeed {

    private static final long POLL_MILLIS = 500;

    /** Behind a load balancer, a gateway that lags can make the next one repeat recent events. */
    private static final int REMEMBERED_EVENTS = 1000;

    @Override
    public void read(Set<Topic> topics, Instant since, boolean follow, Consumer<Envelope> sink) {
        if (topics.contains(Topic.OBSERVATIONS)) {
            throw new UsageException(
                    "the gateway does not provide --topic observations; omit --gateway to read it from Kafka");
        }
        LinkedHashSet<String> printed = new LinkedHashSet<>();
        EventPage page = get("since", since);
        while (true) {
            if (page.incomplete()) {
                warn.accept(
                        "pgbaton: the gateway no longer has all of these events; omit --gateway to read them from Kafka");
            }
            page.events().stream()
                    .flatMap(event -> CloudEventLine.parse(event).stream())
                    .filter(event ->
                            topics.contains(EventType.of(event.data()).topic())
                                    && printed.add(event.id()))
                    .forEach(sink);
            if (!follow) {
                return;
            }
            while (printed.size() > REMEMBERED_EVENTS) {
                printed.removeFirst();
            }
            sleep.accept(POLL_MILLIS);
            page = after(page.next());
        }
    }

    private EventPage after(String position) {
        try {
            return get("after", position);
        } catch (RequestFailedException e) {
            if (e.kind() != RequestFailedException.Kind.UNAVAILABLE) {
                throw e;
            }
            return new EventPage(List.of(), position, false);
        }
    }

    private EventPage get(String parameter, Object value) {
        return gateway.get(
                "events?"
                        + parameter
                        + "="
                        + GatewayClient.encode(value)
                        + (cluster == null ? "" : "&cluster=" + GatewayClient.encode(cluster)),
                EventPage.class);
    }
}
