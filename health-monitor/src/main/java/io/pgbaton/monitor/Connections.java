package io.pgbaton.monitor;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.store.ClusterFeed;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.connect.bus.EventPublisher;
import io.pgbaton.connect.bus.SigningKey;
import io.pgbaton.connect.dns.ClusterHosts;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.events.Event;
import io.quarkus.arc.DefaultBean;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

/**
 * The production implementation of {@link ExternalServices}: PostgreSQL through Vert.x, etcd and
 * Kafka.
 */
@ApplicationScoped
@DefaultBean
class Connections implements ExternalServices {

    private final MonitorConfig config;
    private final Vertx vertx;
    private final Brokers kafka;

    Connections(
            MonitorConfig config,
            Vertx vertx,
            @ConfigProperty(name = "kafka.bootstrap.servers") Optional<String> bootstrap,
            @Identifier("default-kafka-broker") Map<String, Object> kafka) {
        this.config = config;
        this.vertx = vertx;
        this.kafka = Brokers.orDefault(bootstrap, kafka);
    }

    @Override
    public NodeDialer dialer() {
        return new PgDialer(vertx);
    }

    @Override
    public void awaitEventLoop() {
        CompletableFuture<@Nullable Void> ran = new CompletableFuture<>();
        vertx.runOnContext(ran::complete);
        ran.join();
    }

    @Override
    public Store connectStore() {
        return EtcdStore.connect(config.etcd().endpoints(), EtcdAccess.of(config.etcd()));
    }

    @Override
    public Feed watchClusters(Store store, Consumer<ClusterView> onChange) {
        ClusterFeed feed =
                new ClusterFeed(store, Connections::read, ClusterHosts.cachingListener(onChange));
        feed.start();
        return new Feed() {
            @Override
            public boolean isLoaded() {
                return feed.loaded();
            }

            @Override
            public void close() {
                feed.close();
            }
        };
    }

    @Override
    public Bus createBus(String source) {
        EventPublisher publisher = new EventPublisher(kafka, source);
        SigningKey key = kafka.configured() ? new SigningKey() : null;
        if (key != null) {
            publisher.signWith(key);
        }
        return new Bus() {
            @Override
            public @Nullable String publicKey() {
                return key == null ? null : key.publicKey();
            }

            @Override
            public void publish(Event event) {
                publisher.publish(event);
            }

            @Override
            public void publishDeferred(Event event) {
                publisher.publishBatched(event);
            }

            @Override
            public long droppedCount() {
                return publisher.dropped();
            }

            @Override
            public void close() {
                publisher.close();
            }
        };
    }

    private static ClusterSpec read(StoredSpec stored) {
        return ClusterSpecReader.readStored(stored.yaml());
    }
}
