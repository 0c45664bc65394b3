package io.pgbaton.pools;

import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.relay.EventQueue;
import io.pgbaton.cluster.relay.EventQueueWriter;
import io.pgbaton.cluster.store.ClusterFeed;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Configurator;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Registration;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.bus.EventPublisher;
import io.pgbaton.connect.dns.ClusterHosts;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.events.Event;
import io.pgbaton.pools.adapter.http.MeasuredPool;
import io.pgbaton.pools.adapter.store.StoredEpochs;
import io.pgbaton.pools.adapter.store.StoredPauses;
import io.pgbaton.pools.adapter.store.StoredViaPool;
import io.pgbaton.pools.reconcile.PoolAccess;
import io.pgbaton.pools.reconcile.PoolFleet;
import io.pgbaton.pools.reconcile.PoolIdentity;
import io.pgbaton.pools.reconcile.PoolPorts;
import io.pgbaton.pools.reconcile.PoolStatus;
import io.pgbaton.pools.reconcile.PoolWorker;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Wires up the pool-configurator: it follows the clusters in etcd, runs one worker per pool, and
 * publishes events.
 */
@ApplicationScoped
public class PoolsService {

    private static final Logger LOG = Logger.getLogger(PoolsService.class);

    private final PoolsConfig config;
    private final Brokers kafka;
    private final MeterRegistry meters;
    private final NodeDialer dialer;
    private final PoolHosts hosts;
    private @Nullable Store store;
    private @Nullable AutoCloseable events;
    private @Nullable PoolFleet fleet;
    private @Nullable ClusterFeed feed;
    private @Nullable Registration registration;

    PoolsService(
            PoolsConfig config,
            @ConfigProperty(name = "kafka.bootstrap.servers") Optional<String> bootstrap,
            @Identifier("default-kafka-broker") Map<String, Object> kafka,
            MeterRegistry meters,
            Vertx vertx) {
        this.config = config;
        this.kafka = Brokers.orDefault(bootstrap, kafka);
        this.meters = meters;
        this.dialer = new PgDialer(vertx);
        this.hosts = new PoolHosts(config.hostsFile().orElse(null));
    }

    void start(@Observes StartupEvent event) {
        Store opened = EtcdStore.connect(config.etcd().endpoints(), EtcdAccess.of(config.etcd()));
        Consumer<Event> publisher = openEvents(opened);
        PoolFleet pools =
                new PoolFleet(
                        pool -> config.pools().map(own -> own.contains(pool)).orElse(true),
                        identity -> worker(identity, opened, publisher));
        Consumer<ClusterView> listener =
                ClusterHosts.cachingListener(view -> {
                    hosts.accept(view);
                    pools.accept(view);
                    if (view.spec() == null) {
                        MeasuredPool.removeCluster(meters, view.name());
                    }
                });
        ClusterFeed views =
                config.onlyCluster()
                        .map(cluster -> ClusterFeed.ofCluster(opened, cluster, listener))
                        .orElseGet(() -> new ClusterFeed(opened, listener));
        String id = config.onlyCluster().map(Configurator::idPrefix).orElse("") + config.instance();
        store = opened;
        fleet = pools;
        feed = views;
        views.start();
        hosts.start(views::loaded);
        registration =
                new Registration(
                        opened,
                        Key.configurator(id),
                        new Configurator(config.instance(), config.pools().orElse(Set.of())),
                        Key.knownConfigurator(id));
        LOG.infof(
                "started instance=%s etcd=%s kafka=%s",
                config.instance(),
                config.etcd().endpoints(),
                config.eventsViaEtcd() ? "none" : kafka);
    }

    private Consumer<Event> openEvents(Store opened) {
        if (config.eventsViaEtcd()) {
            EventQueueWriter writer = EventQueueWriter.start(opened, EventQueue.POOLS);
            events = writer;
            return writer::publish;
        }
        EventPublisher sender =
                new EventPublisher(kafka, "/pgbaton/pool-configurator/" + config.instance());
        events = sender;
        return sender::publish;
    }

    void stop(@Observes ShutdownEvent event) throws Exception {
        for (AutoCloseable part :
                new @Nullable AutoCloseable[] {registration, feed, hosts, fleet, events, store}) {
            if (part != null) {
                part.close();
            }
        }
    }

    /** Returns the most recently observed status of every pool. */
    public List<PoolStatus> pools() {
        PoolFleet pools = fleet;
        return pools == null ? List.of() : pools.statuses();
    }

    /** Returns whether the clusters have been read from etcd at least once. */
    public boolean loaded() {
        ClusterFeed views = feed;
        return views != null && views.loaded();
    }

    private PoolWorker worker(PoolIdentity identity, Store opened, Consumer<Event> publisher) {
        AtomicReference<@Nullable PoolWorker> self = new AtomicReference<>();
        PoolAccess access =
                new PoolAccessFactory(dialer, opened, config, () -> wake(self.get())).of(identity);
        String via = identity.spec().via();
        PoolWorker worker =
                new PoolWorker(
                        identity,
                        new PoolPorts(
                                access,
                                via == null
                                        ? null
                                        : new StoredViaPool(
                                                opened, Key.pool(identity.cluster(), via)),
                                new StoredEpochs(
                                        opened,
                                        Key.pool(identity.cluster(), identity.pool()),
                                        config.instance()),
                                new StoredPauses(
                                        opened,
                                        Key.pause(identity.cluster(), identity.pool()),
                                        config.instance()),
                                publisher,
                                new MeasuredPool(meters, identity),
                                new SteadyClock()),
                        config.pause().bound(),
                        config.reconcile().interval());
        self.set(worker);
        return worker;
    }

    private static void wake(@Nullable PoolWorker worker) {
        if (worker != null) {
            worker.wake();
        }
    }
}
