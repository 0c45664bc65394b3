package io.pgbaton.lab.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.store.Key;
import io.pgbaton.events.AlertOpened;
import io.pgbaton.events.AlertResolved;
import io.pgbaton.events.Event;
import io.pgbaton.events.PrimaryJudged;
import io.pgbaton.events.RecoveryRefused;
import io.pgbaton.events.Topic;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.LabEvents;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * Collects and checks what pgbaton reports about a cluster: events, alerts and the output of {@code
 * status}.
 */
public final class PgbatonReports implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private final Lab lab;
    private final EtcdJsonClient etcd;
    private final List<Event> received = new CopyOnWriteArrayList<>();
    private final LabEvents feed;

    /** Starts collecting recovery and alert events. */
    public PgbatonReports(Lab lab) {
        this.lab = lab;
        this.etcd = new EtcdJsonClient(lab);
        this.feed =
                LabEvents.follow(
                        lab,
                        Set.of(Topic.RECOVERY, Topic.ALERTS),
                        envelope -> received.add(envelope.data()));
    }

    /** Returns the events received so far. */
    List<Event> events() {
        return received;
    }

    /**
     * Waits until the given verdict is stored in etcd, shown by {@code status} and published as an
     * event.
     */
    public void awaitVerdict(String verdict, String primary) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(etcd.get(Key.verdict(LabClusterFile.CLUSTER)))
                                .hasValueSatisfying(stands -> {
                                    assertThat(stands.verdict()).isEqualTo(verdict);
                                    assertThat(stands.primary()).isEqualTo(primary);
                                }));
        assertThat(LabAdoption.cli(lab, "status"))
                .contains("VERDICT   " + verdict + " for " + primary)
                .contains("docs/reference/alerts.md#" + verdict);
        awaitTold(event ->
                event instanceof PrimaryJudged judged
                        && judged.verdict().equals(verdict)
                        && judged.primary().equals(primary));
    }

    /** Waits until etcd has no verdict, which means that the primary is healthy. */
    void awaitHealthy() {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(etcd.get(Key.verdict(LabClusterFile.CLUSTER))).isEmpty());
    }

    /**
     * Waits until a refused failover is stored in etcd, shown by {@code status} and published as an
     * event.
     */
    void awaitRefusal(String veto, Map<String, String> nodes) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(etcd.get(Key.refusal(LabClusterFile.CLUSTER)))
                                .hasValueSatisfying(refusal -> {
                                    assertThat(refusal.veto()).isEqualTo(veto);
                                    assertThat(refusal.nodes()).isEqualTo(nodes);
                                }));
        assertThat(LabAdoption.cli(lab, "status")).contains(veto).contains(nodes.keySet());
        awaitTold(event ->
                event instanceof RecoveryRefused refused
                        && refused.veto().equals(veto)
                        && refused.nodes().equals(nodes));
    }

    /** Discards the events received so far, so that only later ones satisfy a wait. */
    void discardEvents() {
        received.clear();
    }

    /** Waits until the alert is not stored in etcd. */
    void awaitNotFiring(String alert, String subject) {
        var key = Key.alert(LabClusterFile.CLUSTER, alert, subject);
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(etcd.get(key)).isEmpty());
    }

    void awaitAlert(String alert, String node) {
        awaitTold(event ->
                event instanceof AlertOpened opened
                        && opened.alert().equals(alert)
                        && opened.subjectName().equals(node)
                        && opened.runbook().equals("refusals.md#" + alert));
    }

    void awaitResolved(String alert, String node) {
        awaitTold(event ->
                event instanceof AlertResolved resolved
                        && resolved.alert().equals(alert)
                        && resolved.subjectName().equals(node));
    }

    private void awaitTold(Predicate<Event> wanted) {
        await().atMost(TIMEOUT.multipliedBy(2))
                .untilAsserted(() -> assertThat(received).anyMatch(wanted));
    }

    @Override
    public void close() {
        feed.close();
    }
}
