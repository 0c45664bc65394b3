package io.pgbaton.coordinator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.access.EtcdAccess;
import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.store.ClusterFeed;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Registration;
import io.pgbaton.connect.bus.EventFollower;
import io.pgbaton.connect.bus.EventPublisher;
import io.pgbaton.connect.bus.EventRecord;
import io.pgbaton.connect.bus.TopicCheck;
import io.pgbaton.connect.dns.ClusterHosts;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.connect.postgres.PgDialer;
import io.pgbaton.coordinator.adapter.EtcdDataLossMarker;
import io.pgbaton.coordinator.adapter.EvidenceFeed;
import io.pgbaton.coordinator.adapter.FleetFeed;
import io.pgbaton.coordinator.adapter.KafkaFallback;
import io.pgbaton.coordinator.adapter.KafkaSink;
import io.pgbaton.coordinator.adapter.MonitorDirectory;
import io.pgbaton.coordinator.adapter.ObservationAuthenticator;
import io.pgbaton.coordinator.adapter.ObservationLongPoll;
import io.pgbaton.coordinator.adapter.ObservationPull;
import io.pgbaton.coordinator.adapter.PoolFeed;
import io.pgbaton.coordinator.adapter.RecoveryMetrics;
import io.pgbaton.coordinator.context.DeciderContext;
import io.pgbaton.coordinator.context.FleetBudget;
import io.pgbaton.coordinator.context.RoutineLogins;
import io.pgbaton.coordinator.decider.DeciderElection;
import io.pgbaton.coordinator.decider.Turns;
import io.pgbaton.coordinator.kubernetes.KubernetesPods;
import io.pgbaton.coordinator.kubernetes.PodDirectory;
import io.pgbaton.coordinator.recovery.Timing;
import io.pgbaton.coordinator.recovery.host.PermittedPrograms;
import io.pgbaton.coordinator.relay.AuditRelay;
import io.pgbaton.coordinator.relay.EventRelay;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.Topic;
import io.pgbaton.http.HttpConfig;
import io.pgbaton.operations.alerts.AlertClock;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.pgbaton.operations.status.MonitorClient;
import io.quarkus.runtime.Startup;
import io.smallrye.common.annotation.Identifier;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The failover-coordinator service. Takes part in the election of the decider for every cluster.
 */
@ApplicationScoped
@Startup
public class Coordinator {

    private static final Logger LOG = Logger.getLogger(Coordinator.class);

    private final Map<String, DeciderElection> elections = new ConcurrentHashMap<>();
    private final Map<String, EvidenceFeed> evidence = new ConcurrentHashMap<>();
    private final Map<String, PoolFeed> pools = new ConcurrentHashMap<>();

    private final RoutineLogins routineLogins = new RoutineLogins(AlertClock.of(System::nanoTime));
    private final Turns turns = new Turns(System::nanoTime);
    private final String instance;
    private final String address;
    private final Timing timing;
    private final PgDialer dialer;
    private final EtcdStore store;
    private final ClusterFeed feed;
    private final EtcdMirror mirror;
    private final EtcdDataLossMarker oldCopies;
    private final EventPublisher publisher;
    private final KafkaSink events;
    private final RecoveryMetrics recoveries;
    private final MonitorClient asking;
    private final ObservationPull pull;
    private final ObservationLongPoll news;
    private final KafkaFallback fallback;
    private final ObservationAuthenticator authenticator;
    private final FleetFeed fleetFeed;
    private final FleetBudget fleet;
    private final Registration registration;
    private final AuditRelay audit;
    private final EventRelay queuedEvents;
    private final PodDirectory pods;

    @Inject
    Coordinator(
            CoordinatorConfig config,
            HttpConfig http,
            Vertx vertx,
            MeterRegistry meters,
            Instance<KubernetesClient> kubernetes,
            @ConfigProperty(name = "kafka.bootstrap.servers") Optional<String> bootstrap,
            @Identifier("default-kafka-broker") Map<String, Object> kafka,
            @ConfigProperty(name = "quarkus.http.host") String host,
            @ConfigProperty(name = "quarkus.http.port") int port) {
        this.instance = config.instance();
        this.address = config.advertisedAddress().orElse(host + ":" + port);
        this.timing =
                new Timing(
                        config.lease().ttl(),
                        config.lease().margin(),
                        config.step().statement(),
                        config.step().drain(),
                        config.step().promote(),
                        config.step().acknowledge(),
                        config.switchover().deadline());
        PermittedPrograms.restrictTo(config.programs());
        this.pods =
                config.operatorPods()
                        ? PodDirectory.ofOperator(kubernetes.get())
                        : config.pods()
                                ? PodDirectory.inOwnNamespace(kubernetes.get())
                                : PodDirectory.none();
        this.dialer = new PgDialer(vertx);
        this.store = EtcdStore.connect(config.etcd().endpoints(), EtcdAccess.of(config.etcd()));
        Brokers brokers = Brokers.orDefault(bootstrap, kafka);
        this.publisher = new EventPublisher(brokers, "/pgbaton/failover-coordinator/" + instance);
        this.recoveries = new RecoveryMetrics(meters);
        this.events =
                new KafkaSink(
                        publisher,
                        recoveries::observe,
                        brokers.configured(),
                        () -> !decidedClusters().isEmpty(),
                        new TopicCheck(brokers));
        this.feed = new ClusterFeed(store, ClusterHosts.cachingListener(this::seen));
        this.mirror = new EtcdMirror(store);
        this.oldCopies = new EtcdDataLossMarker(store, instance, Clock.systemUTC());
        feed.onLoss(this::handleEtcdDataLoss);
        MonitorDirectory monitors = new MonitorDirectory(store);
        this.authenticator = new ObservationAuthenticator(monitors::publicKeys, Clock.systemUTC());
        this.asking = new MonitorClient(HttpAccess.of(http));
        this.pull =
                new ObservationPull(
                        monitors,
                        asking,
                        () -> !decidedClusters().isEmpty(),
                        this::needsObservations,
                        this::poller,
                        this::answered);
        this.fallback =
                KafkaFallback.start(
                        () -> events.isExpected() && hasUnresponsiveVantage(),
                        () ->
                                new EventFollower(
                                        brokers, Set.of(Topic.OBSERVATIONS), this::fromKafka));
        this.news =
                new ObservationLongPoll(monitors, asking, this::mayTriggerFailover, this::answered);
        this.fleetFeed = new FleetFeed(store);
        this.fleet =
                new FleetBudget(
                        new FleetBudget.Limits(
                                config.fleet().most(),
                                config.fleet().percent(),
                                config.fleet().window()),
                        elections::size,
                        fleetFeed::currentLedger);
        this.registration =
                new Registration(
                        store,
                        Key.coordinator(instance),
                        new Member(instance, address, Instant.now()));
        meters.gauge("pgbaton.decider", elections, s -> decidedClusters().size());
        meters.gauge("pgbaton.events.queued", publisher, EventPublisher::queued);
        fleetFeed.start();
        mirror.start();
        feed.start();
        BooleanSupplier idle = () -> publisher.queued() == 0 && !publisher.failing();
        this.audit =
                new AuditRelay(store, this::relays, publisher::publish, idle, Clock.systemUTC());
        this.queuedEvents =
                new EventRelay(
                        store,
                        this::relays,
                        publisher::publish,
                        idle,
                        publisher::failing,
                        Clock.systemUTC());
        publisher.onDelivery(
                event -> {
                    audit.acknowledge(event);
                    queuedEvents.acknowledge(event);
                });
        audit.start();
        if (config.operatorPods()) {
            queuedEvents.start();
        }
    }

    /**
     * Returns whether this coordinator publishes a cluster's audit log and queued events. The
     * global log and the logs of removed clusters have no decider, so the first cluster's decider
     * publishes them, or every coordinator if there is no cluster.
     */
    private boolean relays(String cluster) {
        return feed.loaded()
                && Optional.ofNullable(elections.get(cluster))
                        .or(
                                () ->
                                        elections.entrySet().stream()
                                                .min(Map.Entry.comparingByKey())
                                                .map(Map.Entry::getValue))
                        .map(DeciderElection::isDecider)
                        .orElse(true);
    }

    /**
     * Returns whether the next observation could trigger a failover: this coordinator is the
     * decider of a cluster with no recovery in progress. A running recovery reads the nodes
     * directly, and needs the CPU more than the polling does.
     */
    private boolean mayTriggerFailover() {
        return decidedClusters().stream()
                .anyMatch(
                        cluster ->
                                feed.view(cluster).filter(view -> !view.recovering()).isPresent());
    }

    private void fromKafka(Envelope envelope, EventRecord.Signer signer) {
        if (envelope.data() instanceof NodeObserved seen
                && needsKafka(seen.cluster(), seen.vantage())
                && authenticator.accept(seen, seen.vantage(), seen.at(), signer)) {
            evidence(seen.cluster()).add(seen);
        } else if (envelope.data() instanceof PoolObserved seen
                && needsKafka(seen.cluster(), seen.vantage())
                && authenticator.accept(seen, seen.vantage(), seen.at(), signer)) {
            pools(seen.cluster()).add(seen);
        }
    }

    /** Tests the names first, because those in a record are not authenticated yet. */
    private boolean needsKafka(String cluster, String vantage) {
        return names(cluster, vantage) && evidence(cluster).isUnresponsive(vantage);
    }

    /**
     * Returns whether any vantage of a cluster that this coordinator decides for has stopped
     * answering polls.
     */
    private boolean hasUnresponsiveVantage() {
        return decidedClusters().stream()
                .anyMatch(
                        cluster ->
                                feed.view(cluster)
                                        .map(ClusterView::spec)
                                        .filter(
                                                spec ->
                                                        spec.failover().vantages().stream()
                                                                .anyMatch(
                                                                        evidence(cluster)
                                                                                ::isUnresponsive))
                                        .isPresent());
    }

    /** Returns whether a cluster that uses this vantage needs fresh observations from it. */
    private boolean needsObservations(String vantage) {
        return decidedClusters().stream()
                .filter(cluster -> names(cluster, vantage))
                .anyMatch(cluster -> evidence(cluster).needsPoll(vantage));
    }

    /** Omits this coordinator's name while it needs Kafka, because no usable response arrives. */
    private MonitorClient.Poller poller(String vantage) {
        List<String> decided = decidedClusters();
        if (decided.stream().anyMatch(cluster -> evidence(cluster).isUnresponsive(vantage))) {
            return new MonitorClient.Poller("", List.of(), false);
        }
        List<String> waiting = turns.waiting();
        return new MonitorClient.Poller(
                instance,
                decided.stream()
                        .filter(
                                cluster ->
                                        !evidence(cluster).isIdle() && !waiting.contains(cluster))
                        .toList(),
                !waiting.isEmpty());
    }

    private boolean names(String cluster, String vantage) {
        return feed.view(cluster)
                .map(ClusterView::spec)
                .filter(spec -> spec.failover().vantages().contains(vantage))
                .isPresent();
    }

    private void answered(
            String vantage, @Nullable Instant clock, long askedNanos, MonitorClient.Answer answer) {
        // The clock of a poll's response is withheld if the response was late.
        if (Boolean.TRUE.equals(answer.overloaded())
                || (answer.sequence() != null && clock == null)) {
            turns.recordSlow(vantage);
        }
        answer.pools().forEach(pool -> pools(pool.cluster()).add(pool));
        Map<String, List<NodeObserved>> byCluster =
                answer.nodes().stream().collect(Collectors.groupingBy(NodeObserved::cluster));
        List<String> included = answer.clusters();
        for (String cluster : included == null ? decidedClusters() : included) {
            if (Boolean.TRUE.equals(answer.overloaded())) {
                evidence(cluster).recordOverload(vantage);
            }
            evidence(cluster)
                    .addPollResponse(
                            vantage, clock, askedNanos, byCluster.getOrDefault(cluster, List.of()));
            // Only the response to a long poll is limited to the clusters that have changed.
            if (included != null && answer.sequence() == null) {
                evidence(cluster).wake();
            }
        }
    }

    private PoolFeed pools(String cluster) {
        return pools.computeIfAbsent(cluster, c -> new PoolFeed());
    }

    private EvidenceFeed evidence(String cluster) {
        return evidence.computeIfAbsent(cluster, c -> new EvidenceFeed());
    }

    /**
     * Restarts a cluster's election after etcd has lost data. The lease may have survived the loss,
     * but the running term relies on what it read before, so it must end.
     */
    private void handleEtcdDataLoss(ClusterView before) {
        oldCopies.mark(before);
        fleetFeed.reloadAfterDataLoss();
        DeciderElection old = elections.remove(before.name());
        if (old != null) {
            old.close();
            seen(before);
        }
    }

    private void seen(ClusterView view) {
        ClusterSpec spec = view.spec();
        if (spec == null) {
            DeciderElection gone = elections.remove(view.name());
            if (gone != null) {
                gone.close();
            }
            pods.forget(view.name());
            recoveries.removeCluster(view.name());
            return;
        }
        elections.computeIfAbsent(
                view.name(),
                cluster -> {
                    recoveries.addCluster(cluster);
                    return new DeciderElection(
                            context(cluster, pods.open(spec)), turns, instance, address);
                });
        // Wake the decider: the change may be an operator's request.
        evidence(view.name()).wake();
    }

    private DeciderContext context(String cluster, @Nullable KubernetesPods own) {
        return new DeciderContext(
                cluster,
                store,
                mirror::viewIfCurrent,
                () -> feed.view(cluster),
                evidence(cluster),
                pools(cluster),
                own == null ? fleet : fleet.withPlacement(own::failureDomains),
                dialer,
                timing,
                events,
                Clock.systemUTC(),
                store::moveLeaderAwayFrom,
                own,
                routineLogins);
    }

    /** Returns whether etcd has been read at least once. */
    public boolean ready() {
        return feed.loaded();
    }

    /** Returns whether etcd has responded recently. */
    public boolean isEtcdReachable() {
        return feed.fresh();
    }

    /** Returns the clusters for which this coordinator is the decider. */
    public List<String> decidedClusters() {
        return elections.entrySet().stream()
                .filter(e -> e.getValue().isDecider())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    @PreDestroy
    void stop() {
        LOG.infof("stopping instance=%s", instance);
        elections.values().forEach(DeciderElection::close);
        registration.close();
        audit.close();
        queuedEvents.close();
        pods.close();
        pull.close();
        news.close();
        fallback.close();
        asking.close();
        fleetFeed.close();
        mirror.close();
        feed.close();
        events.close();
        publisher.close();
        store.close();
    }
}
