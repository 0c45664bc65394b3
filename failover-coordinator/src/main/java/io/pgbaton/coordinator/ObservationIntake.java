package io.pgbaton.coordinator;

import io.pgbaton.cluster.access.Brokers;
import io.pgbaton.cluster.store.ClusterFeed;
import io.pgbaton.cluster.store.ClusterView;
import io.pgbaton.connect.bus.EventFollower;
import io.pgbaton.connect.bus.EventRecord;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.coordinator.adapter.KafkaFallback;
import io.pgbaton.coordinator.adapter.KafkaSink;
import io.pgbaton.coordinator.adapter.MonitorDirectory;
import io.pgbaton.coordinator.adapter.ObservationAuthenticator;
import io.pgbaton.coordinator.adapter.ObservationLongPoll;
import io.pgbaton.coordinator.adapter.ObservationPull;
import io.pgbaton.coordinator.decider.Turns;
import io.pgbaton.events.Envelope;
import io.pgbaton.events.NodeObserved;
import io.pgbaton.events.PoolObserved;
import io.pgbaton.events.Topic;
import io.pgbaton.operations.status.MonitorClient;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects the health-monitors' observations for the clusters that this coordinator decides for: by
 * polling, by long polling, and from Kafka while a vantage does not answer.
 */
@Singleton
class ObservationIntake {

    private final String instance;
    private final ClusterRegistry clusters;
    private final ClusterFeed feed;
    private final Turns turns;
    private final MonitorDirectory monitors;
    private final ObservationAuthenticator authenticator;
    private List<Runnable> stopActions = List.of();

    ObservationIntake(
            CoordinatorConfig config,
            EtcdStore store,
            ClusterRegistry clusters,
            Elections elections,
            Turns turns) {
        this.instance = config.instance();
        this.clusters = clusters;
        this.feed = elections.feed();
        this.turns = turns;
        this.monitors = new MonitorDirectory(store);
        this.authenticator = new ObservationAuthenticator(monitors::publicKeys, Clock.systemUTC());
    }

    void start(
            @Observes StartupEvent event, MonitorClient client, KafkaSink events, Brokers brokers) {
        ObservationPull pull =
                new ObservationPull(
                        monitors,
                        client,
                        clusters::decidesAny,
                        this::needsObservations,
                        this::poller,
                        this::onResponse);
        ObservationLongPoll longPoll =
                new ObservationLongPoll(
                        monitors, client, this::mayTriggerFailover, this::onResponse);
        KafkaFallback fallback =
                KafkaFallback.start(
                        () -> events.isExpected() && hasUnresponsiveVantage(),
                        () ->
                                new EventFollower(
                                        brokers, Set.of(Topic.OBSERVATIONS), this::fromKafka));
        stopActions = List.of(pull::close, longPoll::close, fallback::close);
    }

    void stop(@Observes @Priority(ShutdownOrder.WORKERS) ShutdownEvent event) {
        stopActions.forEach(Runnable::run);
    }

    /**
     * Returns whether the next observation could trigger a failover: this coordinator is the
     * decider of a cluster with no recovery in progress. A running recovery reads the nodes
     * directly, and needs the CPU more than the polling does.
     */
    private boolean mayTriggerFailover() {
        return clusters.decidedClusters().stream()
                .anyMatch(cluster ->
                        feed.view(cluster).filter(view -> !view.recovering()).isPresent());
    }

    private void fromKafka(Envelope envelope, EventRecord.Signer signer) {
        if (envelope.data() instanceof NodeObserved seen
                && needsKafka(seen.cluster(), seen.vantage())
                && authenticator.accept(seen, seen.vantage(), seen.at(), signer)) {
            clusters.evidence(seen.cluster()).add(seen);
        } else if (envelope.data() instanceof PoolObserved seen
                && needsKafka(seen.cluster(), seen.vantage())
                && authenticator.accept(seen, seen.vantage(), seen.at(), signer)) {
            clusters.pools(seen.cluster()).add(seen);
        }
    }

    /** Tests the names first, because those in a record are not authenticated yet. */
    private boolean needsKafka(String cluster, String vantage) {
        return usesVantage(cluster, vantage) && clusters.evidence(cluster).isUnresponsive(vantage);
    }

    /**
     * Returns whether any vantage of a cluster that this coordinator decides for has stopped
     * answering polls.
     */
    private boolean hasUnresponsiveVantage() {
        return clusters.decidedClusters().stream()
                .anyMatch(cluster ->
                        feed.view(cluster)
                                .map(ClusterView::spec)
                                .filter(spec ->
                                        spec.failover().vantages().stream()
                                                .anyMatch(
                                                        clusters.evidence(cluster)::isUnresponsive))
                                .isPresent());
    }

    /** Returns whether a cluster that uses this vantage needs fresh observations from it. */
    private boolean needsObservations(String vantage) {
        return clusters.decidedClusters().stream()
                .filter(cluster -> usesVantage(cluster, vantage))
                .anyMatch(cluster -> clusters.evidence(cluster).needsPoll(vantage));
    }

    /** Omits this coordinator's name while it needs Kafka, because no usable response arrives. */
    private MonitorClient.Poller poller(String vantage) {
        List<String> decided = clusters.decidedClusters();
        if (decided.stream()
                .anyMatch(cluster -> clusters.evidence(cluster).isUnresponsive(vantage))) {
            return new MonitorClient.Poller("", List.of(), false);
        }
        List<String> waiting = turns.waiting();
        return new MonitorClient.Poller(
                instance,
                decided.stream()
                        .filter(cluster ->
                                !clusters.evidence(cluster).isIdle() && !waiting.contains(cluster))
                        .toList(),
                !waiting.isEmpty());
    }

    private boolean usesVantage(String cluster, String vantage) {
        return feed.view(cluster)
                .map(ClusterView::spec)
                .filter(spec -> spec.failover().vantages().contains(vantage))
                .isPresent();
    }

    private void onResponse(
            String vantage, @Nullable Instant clock, long askedNanos, MonitorClient.Answer answer) {
        // The clock of a poll's response is withheld if the response was late.
        if (Boolean.TRUE.equals(answer.overloaded())
                || (answer.sequence() != null && clock == null)) {
            turns.recordSlow(vantage);
        }
        answer.pools().forEach(pool -> clusters.pools(pool.cluster()).add(pool));
        Map<String, List<NodeObserved>> byCluster =
                answer.nodes().stream().collect(Collectors.groupingBy(NodeObserved::cluster));
        List<String> included = answer.clusters();
        for (String cluster : included == null ? clusters.decidedClusters() : included) {
            if (Boolean.TRUE.equals(answer.overloaded())) {
                clusters.evidence(cluster).recordOverload(vantage);
            }
            clusters.evidence(cluster)
                    .addPollResponse(
                            vantage, clock, askedNanos, byCluster.getOrDefault(cluster, List.of()));
            // Only the response to a long poll is limited to the clusters that have changed.
            if (included != null && answer.sequence() == null) {
                clusters.evidence(cluster).wake();
            }
        }
    }
}
