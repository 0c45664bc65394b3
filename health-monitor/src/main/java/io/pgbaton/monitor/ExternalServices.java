package io.pgbaton.monitor;

import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.events.Event;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The health-monitor's access to systems outside its process. Tests supply their own
 * implementation.
 */
interface ExternalServices {

    NodeDialer dialer();

    /** Returns once an event loop of the {@linkplain #dialer dialer} has run a task. */
    void awaitEventLoop();

    /** Connects to etcd, without waiting to see whether a quorum responds. */
    Store connectStore();

    /**
     * Reports the state of every cluster in etcd to {@code onChange}, initially and after every
     * change.
     */
    Feed watchClusters(Store store, Consumer<ClusterView> onChange);

    /**
     * Creates the event publisher.
     *
     * @param source the CloudEvents source
     */
    Bus createBus(String source);

    /** A running subscription to the clusters in etcd; see {@link #watchClusters}. */
    interface Feed extends AutoCloseable {
        /** Returns whether the initial listing of all clusters is complete. */
        boolean isLoaded();

        @Override
        void close();
    }

    /** Accepts events for publishing. Never blocks, and drops events if too many are queued. */
    interface Publisher {
        void publish(Event event);

        /**
         * Publishes an event that reports no change, and may therefore be delayed by half a second.
         */
        default void publishDeferred(Event event) {
            publish(event);
        }
    }

    /** A closeable event publisher that counts dropped events; see {@link #createBus}. */
    interface Bus extends Publisher, AutoCloseable {
        /** Returns the number of dropped events. */
        long droppedCount();

        /** Returns the public key for the events' signatures; null if they are not signed. */
        @Nullable String publicKey();

        @Override
        void close();
    }
}
