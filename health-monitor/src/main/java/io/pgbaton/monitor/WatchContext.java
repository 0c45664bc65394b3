package io.pgbaton.monitor;

import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.node.IdentifyingDialer;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.monitor.domain.News;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies that all watches share: the settings, dialer and clock for probing, and the
 * destinations of the results.
 */
record WatchContext(
        WatchSettings settings,
        NodeDialer dialer,
        Clock clock,
        Observations observations,
        ExternalServices.Publisher publisher,
        Measures measures) {

    /** Returns this context with a dialer that accepts identified servers only. */
    WatchContext identifying(Supplier<@Nullable KnownServers> servers) {
        return new WatchContext(
                settings,
                new IdentifyingDialer(dialer, servers),
                clock,
                observations,
                publisher,
                measures);
    }

    /** Publishes the result of a probe, and records it in the metrics. */
    void tell(NodeObserved seen) {
        publish(seen);
        measures.probed(seen);
    }

    void publish(NodeObserved seen) {
        NodeObserved before = observations.put(seen);
        if (News.in(before, seen)) {
            publisher.publish(seen);
            observations.newsSignal().signal();
        } else {
            publisher.publishAtLeisure(seen);
        }
    }

    void tell(PoolObserved seen) {
        PoolObserved before = observations.put(seen);
        if (News.in(before, seen)) {
            publisher.publish(seen);
        } else {
            publisher.publishAtLeisure(seen);
        }
        measures.looked(seen);
    }
}
