package io.pgbaton.monitor;

import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.connect.node.IdentifyingDialer;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.monitor.adapter.postgres.Background;
import io.pgbaton.monitor.domain.Clock;
import io.pgbaton.monitor.domain.SignificantChange;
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
        Background background,
        Observations observations,
        ExternalServices.Publisher publisher,
        MonitorMetrics measures) {

    /** Returns this context with a dialer that accepts identified servers only. */
    WatchContext withIdentityCheck(Supplier<@Nullable KnownServers> servers) {
        return new WatchContext(
                settings,
                new IdentifyingDialer(dialer, servers),
                clock,
                background,
                observations,
                publisher,
                measures);
    }

    /** Publishes the result of a probe, and records it in the metrics. */
    void report(NodeObserved seen) {
        publish(seen);
        measures.recordProbe(seen);
    }

    void publish(NodeObserved seen) {
        NodeObserved before = observations.put(seen);
        if (SignificantChange.between(before, seen)) {
            publisher.publish(seen);
            observations.newsSignal().signal();
        } else {
            publisher.publishDeferred(seen);
        }
    }

    void report(PoolObserved seen) {
        PoolObserved before = observations.put(seen);
        if (SignificantChange.between(before, seen)) {
            publisher.publish(seen);
        } else {
            publisher.publishDeferred(seen);
        }
        measures.poolChecked(seen);
    }
}
