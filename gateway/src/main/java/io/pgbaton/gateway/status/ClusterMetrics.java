package io.pgbaton.gateway.status;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.pgbaton.cluster.domain.FailureForecast;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.alert.FiringAlert;
import io.pgbaton.cluster.domain.request.BackupRun;
import io.pgbaton.cluster.domain.request.RunKind;
import io.pgbaton.cluster.domain.site.SiteReport;
import io.pgbaton.cluster.store.BackupKeys;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.text.Failures;
import io.pgbaton.operations.status.ClusterStatus;
import io.pgbaton.operations.status.ClusterStatus.NodeLine;
import io.pgbaton.operations.status.ClusterStatus.PoolLine;
import io.pgbaton.operations.status.Headline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Exports the data of {@code pgbaton status} as metrics. Every gateway exports all of them, so
 * queries should take the {@code max} over gateways. While etcd is unreachable, only that fact is
 * exported, because stale values would look current. A cluster with an {@link UnknownStatus}
 * exports only its alerts.
 */
public final class ClusterMetrics implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(ClusterMetrics.class);
    private static final long SECONDS = 5;

    private final Supplier<List<ClusterStatus>> statuses;
    private final BooleanSupplier storeAnswers;
    private final List<Metric> metrics = new ArrayList<>();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofVirtual().name("cluster-metrics").factory());

    private record Metric(
            MultiGauge gauge, Function<ClusterStatus, Stream<? extends Row<?>>> rows) {}

    /**
     * Registers the metrics.
     *
     * @param store the cached copy of etcd
     * @param statuses supplies the statuses of all clusters
     * @param storeAnswers whether etcd is currently reachable
     */
    public ClusterMetrics(
            MeterRegistry meters,
            Store store,
            Supplier<List<ClusterStatus>> statuses,
            BooleanSupplier storeAnswers) {
        this.statuses = statuses;
        this.storeAnswers = storeAnswers;
        meters.gauge("pgbaton.store.answers", this, self -> number(storeAnswers.getAsBoolean()));
        add(meters, "cluster.writable", s -> singleRow(s, number(Headline.writable(s))));
        add(meters, "cluster.decided", s -> singleRow(s, number(s.decider() != null)));
        add(meters, "cluster.held", s -> singleRow(s, number(s.hold() != null)));
        add(meters, "cluster.degraded", s -> singleRow(s, number(s.degraded())));
        add(
                meters,
                "cluster.epoch",
                s -> topology(s).map(t -> Row.of(tags(s), t.epoch().number())).stream());
        add(
                meters,
                "cluster.primary",
                s -> topology(s).map(t -> Row.of(tags(s, "node", t.primary()), 1)).stream());
        add(
                meters,
                "cluster.failover.possible",
                s ->
                        Optional.ofNullable(s.outlook()).stream()
                                .flatMap(o -> singleRow(s, failoverPossible(o))));
        addForAllClusters(meters, "alert", s -> s.alerts().stream().map(alert -> row(s, alert)));
        add(meters, "node.up", s -> s.nodes().stream().map(n -> nodeUpRow(s, n)));
        add(
                meters,
                "standby.lag.bytes",
                s -> s.nodes().stream().flatMap(n -> value(s, n, n.lagBytes())));
        add(
                meters,
                "standby.lag.seconds",
                s -> s.nodes().stream().flatMap(n -> value(s, n, n.lagSeconds())));
        add(meters, "pool.behind", s -> s.pools().stream().map(p -> behind(s, p)));
        add(
                meters,
                "site.serves",
                s ->
                        currentSiteReport(s)
                                .map(r ->
                                        Row.of(
                                                tags(s, "site", r.here()),
                                                number(r.role() == SiteReport.Role.SERVES))));
        add(
                meters,
                "site.other.answers",
                s ->
                        currentSiteReport(s)
                                .map(r ->
                                        Row.of(
                                                tags(s, "site", r.here()),
                                                number(r.otherAnswers()))));
        add(
                meters,
                "site.behind.seconds",
                s ->
                        currentSiteReport(s)
                                .flatMap(r ->
                                        r.standbySiteLag(s.at()).stream()
                                                .map(age ->
                                                        Row.of(
                                                                tags(s, "site", r.here()),
                                                                age.toSeconds()))));
        add(meters, "backup.ended.timestamp.seconds", s -> backupAndDrillTimes(store, s));
    }

    private void add(
            MeterRegistry meters,
            String name,
            Function<ClusterStatus, Stream<? extends Row<?>>> rows) {
        addForAllClusters(
                meters,
                name,
                s -> UnknownStatus.explanation(s).isPresent() ? Stream.empty() : rows.apply(s));
    }

    private void addForAllClusters(
            MeterRegistry meters,
            String name,
            Function<ClusterStatus, Stream<? extends Row<?>>> rows) {
        metrics.add(new Metric(MultiGauge.builder("pgbaton." + name).register(meters), rows));
    }

    /** Starts updating the metrics periodically. */
    public void start() {
        timer.scheduleWithFixedDelay(this::update, 0, SECONDS, TimeUnit.SECONDS);
    }

    /** Updates the metrics from the clusters' current statuses. */
    void update() {
        try {
            List<ClusterStatus> all = storeAnswers.getAsBoolean() ? statuses.get() : List.of();
            for (Metric metric : metrics) {
                List<Row<?>> rows = new ArrayList<>();
                all.forEach(status -> rows.addAll(rowsOrNone(metric, status)));
                metric.gauge().register(rows, true);
            }
        } catch (RuntimeException e) {
            LOG.infof(
                    "cannot update cluster metrics, keeping previous values cause=%s",
                    Failures.reason(e, LOG));
        }
    }

    private static List<? extends Row<?>> rowsOrNone(Metric metric, ClusterStatus status) {
        try {
            return metric.rows().apply(status).toList();
        } catch (RuntimeException e) {
            LOG.infof(
                    "cannot compute a metric, omitting it cluster=%s cause=%s",
                    status.cluster(), Failures.reason(e, LOG));
            return List.of();
        }
    }

    private static Stream<Row<?>> singleRow(ClusterStatus status, int value) {
        return Stream.of(Row.of(tags(status), value));
    }

    /** Returns the cluster's site report, unless it is missing or outdated. */
    private static Stream<SiteReport> currentSiteReport(ClusterStatus status) {
        return Stream.ofNullable(status.site()).filter(report -> report.validAt(status.at()));
    }

    private static Optional<Topology> topology(ClusterStatus status) {
        return Optional.ofNullable(status.topology());
    }

    /**
     * Returns 1 if the cluster would survive the loss of its primary, which is the outlook's first
     * entry, and otherwise 0.
     */
    private static int failoverPossible(FailureForecast forecast) {
        return number(forecast.losses().stream().findFirst().filter(l -> !l.harm()).isPresent());
    }

    private static Row<?> row(ClusterStatus status, FiringAlert alert) {
        return Row.of(
                tags(
                        status,
                        "alert",
                        alert.alert(),
                        "subject",
                        alert.subject(),
                        "severity",
                        alert.severity()),
                1);
    }

    private static Row<?> nodeUpRow(ClusterStatus status, NodeLine node) {
        return Row.of(tags(status, "node", node.node()), number(!Headline.isDownOrUnknown(node)));
    }

    private static Stream<Row<?>> value(
            ClusterStatus status, NodeLine node, @Nullable Number value) {
        return value == null
                ? Stream.empty()
                : Stream.of(Row.of(tags(status, "node", node.node()), value));
    }

    private static Row<?> behind(ClusterStatus status, PoolLine pool) {
        Long epoch = pool.epoch();
        boolean behind =
                topology(status)
                        .filter(t -> epoch == null || epoch < t.epoch().number())
                        .isPresent();
        return Row.of(tags(status, "pool", pool.pool()), number(behind));
    }

    /**
     * Returns the end times of the latest backup and drill. If the latest run failed, the latest
     * successful one is reported as well.
     */
    private static Stream<Row<?>> backupAndDrillTimes(Store store, ClusterStatus status) {
        List<Row<?>> rows = new ArrayList<>();
        for (RunKind kind : RunKind.values()) {
            Map<Boolean, Instant> ended = new TreeMap<>();
            List.of(
                            BackupKeys.succeeded(status.cluster(), kind),
                            BackupKeys.run(status.cluster(), kind))
                    .forEach(key -> store.get(key).ifPresent(run -> note(run.value(), ended)));
            ended.forEach((done, at) ->
                    rows.add(
                            Row.of(
                                    tags(status, "kind", kind.label(), "done", done.toString()),
                                    at.getEpochSecond())));
        }
        return rows.stream();
    }

    private static void note(BackupRun run, Map<Boolean, Instant> ended) {
        Instant at = run.ended();
        if (at != null) {
            ended.put(run.state() == BackupRun.State.DONE, at);
        }
    }

    private static Tags tags(ClusterStatus status, String... more) {
        return Tags.of("cluster", status.cluster()).and(more);
    }

    private static int number(boolean value) {
        return value ? 1 : 0;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
