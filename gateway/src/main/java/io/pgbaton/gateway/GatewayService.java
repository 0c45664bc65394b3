package io.pgbaton.gateway;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.pgbaton.cluster.access.HttpAccess;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.gateway.access.Login;
import io.pgbaton.gateway.events.TopicReader;
import io.pgbaton.gateway.page.Page;
import io.pgbaton.gateway.page.PageFeed;
import io.pgbaton.gateway.page.Receivers;
import io.pgbaton.gateway.problem.Problem;
import io.pgbaton.gateway.status.ClusterMetrics;
import io.pgbaton.gateway.status.LagHistory;
import io.pgbaton.gateway.status.StatusBoard;
import io.pgbaton.gateway.webhook.EtcdOutageAlerts;
import io.pgbaton.gateway.webhook.HttpPost;
import io.pgbaton.gateway.webhook.SenderElection;
import io.pgbaton.http.HttpConfig;
import io.pgbaton.operations.eventtext.RepeatedReports;
import io.pgbaton.operations.mirror.EtcdMirror;
import io.pgbaton.operations.receivers.ReceiverKeys;
import io.pgbaton.operations.requests.EtcdOperations;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.MonitorClient;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Creates and connects the gateway's components, which read etcd and Kafka and serve the API and
 * the web page.
 */
@ApplicationScoped
public class GatewayService {

    private static final Logger LOG = Logger.getLogger(GatewayService.class);
    private static final int EVENTS_SHOWN = 40;

    /** More events are read than shown, because those for individual steps are filtered out. */
    private static final int EVENTS_READ = 4 * EVENTS_SHOWN;

    /** How long an alert receiver may take to respond. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

    private final GatewayConfig config;
    private final HttpConfig httpConfig;
    private final TopicReader events;
    private final MeterRegistry meters;
    private final Store store;
    private final InstantSource clock;
    private final String host;
    private final int port;
    private @Nullable EtcdMirror mirror;
    private @Nullable StatusBoard board;
    private @Nullable LagHistory lag;
    private @Nullable ClusterMetrics metrics;
    private @Nullable PageFeed page;
    private @Nullable SenderElection alertSender;
    private @Nullable EtcdOutageAlerts etcdAlerts;
    private @Nullable HttpPost http;

    GatewayService(
            GatewayConfig config,
            HttpConfig httpConfig,
            TopicReader events,
            MeterRegistry meters,
            Store store,
            InstantSource clock,
            @ConfigProperty(name = "quarkus.http.host") String host,
            @ConfigProperty(name = "quarkus.http.port") int port) {
        this.host = host;
        this.port = port;
        this.config = config;
        this.httpConfig = httpConfig;
        this.events = events;
        this.meters = meters;
        this.store = store;
        this.clock = clock;
    }

    void start(@Observes StartupEvent event) {
        EtcdMirror mirrored = new EtcdMirror(store);
        PageFeed feed = new PageFeed(this::compose);
        HttpPost post =
                new HttpPost(clock, ANSWER_TIMEOUT, System.getenv(), config.page().orElse(null));
        MonitorClient monitors = new MonitorClient(HttpAccess.of(httpConfig));
        StatusBoard statuses = new StatusBoard(mirrored, monitors::fetch, clock);
        SenderElection sender =
                new SenderElection(
                        store,
                        mirrored,
                        statuses::unknownStatusAlerts,
                        post,
                        clock,
                        config.instance(),
                        host + ":" + port);
        mirrored.onChange(Key.ROOT, feed::signalChange);
        mirrored.onChange(Key.alertsPrefix(), sender::signalChange);
        mirrored.onChange(ReceiverKeys.declaredPrefix(), sender::signalChange);
        mirrored.onChange(ReceiverKeys.testNotificationsPrefix(), sender::signalChange);
        EtcdOutageAlerts alarm = new EtcdOutageAlerts(mirrored, post, clock);
        alertSender = sender;
        etcdAlerts = alarm;
        http = post;
        mirror = mirrored;
        LagHistory history = new LagHistory(statuses::statuses);
        ClusterMetrics measures =
                new ClusterMetrics(
                        meters, mirrored.view(), statuses::statuses, mirrored::isReachable);
        metrics = measures;
        config.page()
                .ifPresent(address ->
                        meters.gauge(
                                "pgbaton.page",
                                Tags.of("address", address.replaceFirst("/+$", "")),
                                1));
        board = statuses;
        lag = history;
        page = feed;
        mirrored.start();
        sender.start();
        alarm.start();
        history.start();
        measures.start();
        LOG.infof("started instance=%s etcd=%s", config.instance(), config.etcd().endpoints());
    }

    void stop(@Observes ShutdownEvent event) throws Exception {
        for (AutoCloseable part :
                new @Nullable AutoCloseable[] {
                    lag, metrics, alertSender, etcdAlerts, http, mirror, store
                }) {
            if (part != null) {
                part.close();
            }
        }
    }

    /** Returns the source of the clusters' statuses. */
    public StatusBoard board() {
        return Objects.requireNonNull(board);
    }

    /** Returns the feed of page updates that browsers subscribe to. */
    public PageFeed page() {
        return Objects.requireNonNull(page);
    }

    /** Returns a read-only view of the etcd keys in memory. */
    public Store mirrored() {
        return Objects.requireNonNull(mirror).view();
    }

    /** Returns a client for a cluster's operations, which reads and writes etcd itself. */
    public EtcdOperations operations(String cluster) {
        return new EtcdOperations(store, cluster, clock);
    }

    /**
     * Checks that a cluster is declared.
     *
     * @throws Problem with status 404 if it is not
     */
    public void requireCluster(String name, Login login) {
        requireLoaded();
        if (!board().clusters().contains(name)) {
            throw unknownCluster(name, login);
        }
    }

    /**
     * Returns the error for a cluster that is not declared, with the clusters that the login may
     * see.
     */
    public Problem unknownCluster(String name, Login login) {
        return new Problem(
                404,
                "no such cluster",
                "cluster %s is not declared in etcd; known clusters: %s"
                        .formatted(
                                name,
                                board().clusters().stream()
                                        .filter(login::sees)
                                        .collect(Collectors.joining(", "))));
    }

    /** Returns whether etcd has been read at least once. */
    public boolean loaded() {
        EtcdMirror mirrored = mirror;
        return mirrored != null && mirrored.loaded();
    }

    /**
     * Checks that etcd has been read at least once, for responses that would be wrong before then.
     *
     * @throws Problem with status 503 if it has not
     */
    public void requireLoaded() {
        if (!loaded()) {
            throw new Problem(
                    503,
                    "etcd has not been read yet",
                    "etcd is unreachable at "
                            + String.join(",", config.etcd().endpoints())
                            + "; start its members, or correct pgbaton.etcd.endpoints.");
        }
    }

    private Page compose() {
        List<Page.Card> cards =
                board().statuses().stream()
                        .map(this::card)
                        .sorted(Comparator.comparing(card -> card.headline().tone()))
                        .toList();
        return new Page(
                Instant.now(),
                config.instance(),
                Objects.requireNonNull(mirror).isReachable(),
                events.isReachable(),
                cards,
                Receivers.of(Objects.requireNonNull(mirror)),
                events.memory().newest(EVENTS_READ).stream()
                        .filter(new RepeatedReports()::isNew)
                        .map(Page.Line::of)
                        .flatMap(Optional::stream)
                        .limit(EVENTS_SHOWN)
                        .toList());
    }

    private Page.Card card(ClusterStatus status) {
        Journal journal = board().recovery(status.cluster());
        return Page.Card.of(
                status,
                Objects.requireNonNull(lag).of(status.cluster()),
                journal == null ? null : Page.Recovery.of(journal));
    }
}
