package io.pgbaton.scheduler;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.relay.EventQueue;
import io.pgbaton.cluster.relay.EventQueueWriter;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterFeed;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.connect.bus.EventPublisher;
import io.pgbaton.connect.dns.ClusterHosts;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.connect.node.IdentifyingDialer;
import io.pgbaton.connect.node.NodeDialer;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.events.Event;
import io.pgbaton.operations.alerts.AlertBoard;
import io.pgbaton.scheduler.work.BackupContext;
import io.pgbaton.scheduler.work.SchedulerElection;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the backup-scheduler: watches the cluster state in etcd, joins a leader election for
 * each cluster that has backups configured, and publishes events to Kafka.
 */
@ApplicationScoped
public class SchedulerService {

    private static final Logger LOG = Logger.getLogger(SchedulerService.class);

    private final SchedulerConfig config;
    private final Brokers kafka;
    private final String address;
    private final NodeDialer dialer;
    private final Map<String, SchedulerElection> elections = new ConcurrentHashMap<>();
    private @Nullable Store store;
    private @Nullable AutoCloseable events;
    private @Nullable Consumer<Event> publisher;
    private @Nullable ClusterFeed feed;

    SchedulerService(
            SchedulerConfig config,
            @ConfigProperty(name = "kafka.bootstrap.servers") Optional<String> bootstrap,
            @Identifier("default-kafka-broker") Map<String, Object> kafka,
            @ConfigProperty(name = "quarkus.http.host") String host,
            @ConfigProperty(name = "quarkus.http.port") int port,
            Vertx vertx) {
        this.config = config;
        this.kafka = Brokers.orDefault(bootstrap, kafka);
        this.address = host + ":" + port;
        this.dialer = new PgDialer(vertx);
    }

    void start(@Observes StartupEvent event) {
        Store opened = EtcdStore.connect(config.etcd().endpoints(), EtcdAccess.of(config.etcd()));
        publisher = openEvents(opened);
        Consumer<ClusterView> listener = ClusterHosts.cachingListener(this::accept);
        ClusterFeed views =
                config.onlyCluster()
                        .map(cluster -> ClusterFeed.ofCluster(opened, cluster, listener))
                        .orElseGet(() -> new ClusterFeed(opened, listener));
        store = opened;
        feed = views;
        views.start();
        LOG.infof(
                "started instance=%s etcd=%s kafka=%s",
                config.instance(),
                config.etcd().endpoints(),
                config.eventsViaEtcd() ? "none" : kafka);
    }

    private Consumer<Event> openEvents(Store opened) {
        if (config.eventsViaEtcd()) {
            EventQueueWriter writer = EventQueueWriter.start(opened, EventQueue.BACKUPS);
            events = writer;
            return writer::publish;
        }
        EventPublisher sender =
                new EventPublisher(kafka, "/pgbaton/backup-scheduler/" + config.instance());
        events = sender;
        return sender::publish;
    }

    void stop(@Observes ShutdownEvent event) throws Exception {
        if (feed != null) {
            feed.close();
        }
        elections.values().forEach(SchedulerElection::close);
        for (AutoCloseable part : new @Nullable AutoCloseable[] {events, store}) {
            if (part != null) {
                part.close();
            }
        }
    }

    /** Returns whether the cluster state has been read from etcd at least once. */
    boolean loaded() {
        ClusterFeed views = feed;
        return views != null && views.loaded();
    }

    private void accept(ClusterView view) {
        ClusterSpec spec = view.spec();
        boolean wanted = spec != null && spec.backup() != null;
        if (wanted) {
            elections.computeIfAbsent(view.name(), this::election);
        } else {
            SchedulerElection last = elections.remove(view.name());
            if (last != null) {
                last.close();
            }
        }
    }

    private SchedulerElection election(String cluster) {
        Store opened = Objects.requireNonNull(store);
        ClusterFeed views = Objects.requireNonNull(feed);
        return new SchedulerElection(
                cluster,
                opened,
                config.instance(),
                address,
                leaderGuard -> context(cluster, opened, leaderGuard),
                () -> views.view(cluster));
    }

    private BackupContext context(String cluster, Store opened, LeaderGuard leaderGuard) {
        Consumer<Event> publish = Objects.requireNonNull(publisher);
        ClusterFeed views = Objects.requireNonNull(feed);
        return new BackupContext(
                cluster,
                opened,
                new IdentifyingDialer(
                        dialer, () -> views.view(cluster).map(ClusterView::servers).orElse(null)),
                new AlertBoard(opened, cluster, leaderGuard, publish),
                publish,
                config.drill().folder(),
                config.immediateFirstBackup(),
                config.walCheckRate(),
                Clock.systemUTC());
    }
}
