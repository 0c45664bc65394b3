package io.pgbaton.monitor;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.Registration;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.Store.StoreHealth;
import io.pgbaton.http.HttpConfig;
import io.pgbaton.monitor.ExternalServices.Bus;
import io.pgbaton.monitor.ExternalServices.Feed;
import io.pgbaton.monitor.adapter.postgres.Background;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the health-monitor. Its parts start in this order and stop in reverse: event
 * publisher, etcd client, watches, cluster feed, registration in etcd.
 */
@ApplicationScoped
class MonitorService {

    private static final Logger LOG = Logger.getLogger(MonitorService.class);

    /** The maximum time for which a long-polling request waits for a changed observation. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);

    private final MonitorConfig config;
    private final boolean https;
    private final ExternalServices external;
    private final MeterRegistry registry;
    private final String httpHost;
    private final int httpPort;
    private final SystemClock clock = new SystemClock();
    private final Observations observations = new Observations();
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private volatile @Nullable Feed feed;

    MonitorService(
            MonitorConfig config,
            HttpConfig http,
            ExternalServices external,
            MeterRegistry registry,
            @ConfigProperty(name = "quarkus.http.host") String httpHost,
            @ConfigProperty(name = "quarkus.http.port") int httpPort) {
        this.config = config;
        this.https = http.tls().certificate().isPresent();
        this.external = external;
        this.registry = registry;
        this.httpHost = httpHost;
        this.httpPort = httpPort;
    }

    void start(@Observes StartupEvent event) {
        WatchSettings settings = Startup.settings(config);
        String address = Startup.advertisedAddress(config, https, httpHost, httpPort);
        Bus bus = keep(external.createBus("/pgbaton/health-monitor/" + settings.vantage()));
        Store store = keep(external.connectStore());
        WatchContext context =
                new WatchContext(
                        settings,
                        external.dialer(),
                        clock,
                        Background.THREADS,
                        observations,
                        bus,
                        new MonitorMetrics(registry));
        keep(StallWatch.start(clock, external, observations.demand()));
        FleetWatch fleet = keep(new FleetWatch(context));
        feed = keep(external.watchClusters(store, fleet::reconcile));
        Member self = new Member(settings.instance(), address, clock.now(), null, bus.publicKey());
        Registration registration =
                new Registration(store, Key.monitor(settings.vantage(), settings.instance()), self);
        keep(StoreWatch.start(clock, store, registration, observations::put));
        measure(bus);
        LOG.infof(
                "started vantage=%s instance=%s address=%s interval=%s",
                settings.vantage(), settings.instance(), address, settings.interval());
    }

    void stop(@Observes ShutdownEvent event) {
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (Exception e) {
                LOG.warnf("error during shutdown reason=%s", e.getMessage());
            }
        }
    }

    /** Returns the body of {@code GET /observations}. */
    Observations.Newest newest(@Nullable String cluster) {
        return observations.newest(
                config.vantage().orElse(""), clock.now(), isOverloaded(), cluster);
    }

    /** Returns the body of {@code GET /observations}, with the clusters that have changed. */
    Observations.Newest changedSince(long known) {
        return observations.changedSince(
                config.vantage().orElse(""), clock.now(), isOverloaded(), known);
    }

    /** Returns the body of {@code GET /observations}, with what a polling decider lacks. */
    Observations.Newest storedSince(String coordinator, Set<String> busy, long known) {
        return observations.storedSince(
                config.vantage().orElse(""), clock.now(), isOverloaded(), coordinator, busy, known);
    }

    void recordPoll(String coordinator, Set<String> busy, boolean turns) {
        observations.demand().recordPoll(coordinator, busy, turns, clock.nanos());
    }

    /**
     * Completes as soon as the change counter differs from the caller's, or after 2 s.
     *
     * @param known the {@code news} counter from the caller's previous response
     */
    CompletionStage<Void> whenChanged(long known) {
        return observations.newsSignal().whenChanged(known, MAX_WAIT);
    }

    /**
     * Returns whether the clusters have been read from etcd at least once, so that every declared
     * node is being probed.
     */
    boolean clustersLoaded() {
        Feed now = feed;
        return now != null && now.isLoaded();
    }

    /** Returns the reason for each node that cannot be probed, keyed by {@code cluster/node}. */
    SortedMap<String, String> unprobedNodes() {
        return observations.notAsked();
    }

    /** Returns whether the monitor gets too little CPU time to report timeouts. */
    boolean isOverloaded() {
        return clock.overloaded();
    }

    StoreHealth storeHealth() {
        return observations.etcd();
    }

    private void measure(Bus bus) {
        FunctionCounter.builder("pgbaton.events.dropped", bus, Bus::droppedCount)
                .description("Events that were dropped because too many were queued")
                .register(registry);
        Gauge.builder("pgbaton.etcd.quorum", this, self -> self.storeHealth().quorum() ? 1 : 0)
                .description("Whether etcd is reachable and has a quorum")
                .register(registry);
        Gauge.builder("pgbaton.etcd.reachable", this, self -> self.storeHealth().reachable().size())
                .description("Number of reachable etcd members")
                .register(registry);
    }

    private <T extends AutoCloseable> T keep(T part) {
        parts.push(part);
        return part;
    }
}
