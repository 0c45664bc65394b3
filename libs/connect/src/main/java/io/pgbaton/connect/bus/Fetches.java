package io.pgbaton.connect.bus;

import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether a Kafka broker has responded to a fetch request, even with no records. The
 * consumer's {@code fetch-total} metric is the only evidence that the broker is alive while a topic
 * is idle.
 */
public final class Fetches {

    private final Consumer<?, ?> consumer;
    private @Nullable Metric count;
    private double seen;

    public Fetches(Consumer<?, ?> consumer) {
        this.consumer = consumer;
        this.seen = total();
    }

    /**
     * Returns whether a broker has responded to a fetch since the previous call, or since
     * construction for the first call.
     */
    public boolean respondedSinceLastCall() {
        double before = seen;
        seen = total();
        return seen > before;
    }

    private double total() {
        Metric known = count;
        if (known == null) {
            known = find();
            count = known;
        }
        return known != null && known.metricValue() instanceof Number n ? n.doubleValue() : 0;
    }

    private @Nullable Metric find() {
        return consumer.metrics().entrySet().stream()
                .filter(m -> ofAllTopics(m.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }

    private static boolean ofAllTopics(MetricName name) {
        return name.name().equals("fetch-total")
                && name.group().equals("consumer-fetch-manager-metrics")
                && name.tags().size() == 1;
    }
}
