package io.pgbaton.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Fork;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.Lsn;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClusterFeedTest {

    private static final Instant NOW = Instant.parse("2026-11-21T09:30:00Z");

    private final MemoryStore store = new MemoryStore();
    private final List<ClusterView> reported = new CopyOnWriteArrayList<>();
    private final ClusterFeed feed = new ClusterFeed(store, ClusterFeedTest::parse, reported::add);

    @AfterEach
    void close() {
        feed.close();
    }

    @Test
    void shouldReadEveryPartAsItWasWritten() {
        // Given
        QuorumRule rule =
                new QuorumRule(new Epoch(1), "pg1", new TreeSet<>(List.of("pg2", "pg3")), 1);
        Topology topology = new Topology(new Epoch(1), "pg1", rule, null, 1, NOW, "adopted");
        Suspicion suspicion = new Suspicion(new Epoch(1), "pg1", NOW, List.of("a", "b"));
        Hold hold = new Hold(Hold.Kind.OPERATOR, "me", "maintenance", NOW, null);
        Refusal refusal = new Refusal(new Epoch(1), "veto", "why", Map.of("pg2", "lags"), NOW);
        Journal journal =
                Journal.begin(new Epoch(2), 7, Journal.Kind.FAILOVER, "pg1", "dead", NOW)
                        .withCandidate(
                                new Journal.Candidate(
                                        "pg2", rule, new Fork(1, Lsn.parse("0/5"), null)),
                                Map.of())
                        .withStep(new Journal.Step("revoke", NOW, 1.5, null));
        store.put(Key.topology("orders"), topology);
        store.put(Key.recovery("orders"), journal);
        store.put(Key.suspicion("orders"), suspicion);
        store.put(Key.hold("orders"), hold);
        store.put(Key.refusal("orders"), refusal);
        store.put(Key.decider("orders"), new Member("one", "h:1", NOW));

        // When
        feed.start();

        // Then
        await().untilAsserted(() -> assertThat(feed.loaded()).isTrue());
        ClusterView view = feed.view("orders").orElseThrow();
        assertThat(view.topology()).extracting(Versioned::value).isEqualTo(topology);
        assertThat(view.journal()).extracting(Versioned::value).isEqualTo(journal);
        assertThat(view.suspicion()).extracting(Versioned::value).isEqualTo(suspicion);
        assertThat(view.hold()).extracting(Versioned::value).isEqualTo(hold);
        assertThat(view.refusal()).extracting(Versioned::value).isEqualTo(refusal);
        assertThat(view.recovering()).isTrue();
        assertThat(feed.fresh()).isTrue();
    }

    @Test
    void shouldNotifyOfEachChange() {
        // Given
        feed.start();
        await().until(feed::loaded);

        // When
        store.put(Key.spec("orders"), new StoredSpec("v1", "me", NOW));

        // Then
        await().untilAsserted(() -> assertThat(reported).hasSize(1));
        assertThat(reported.getFirst().spec()).extracting(ClusterSpec::name).isEqualTo("v1");
    }

    @Test
    void shouldKeepTheCurrentSpecWhenANewOneCannotBeParsed() {
        // Given
        store.put(Key.spec("orders"), new StoredSpec("v1", "me", NOW));
        feed.start();
        await().until(feed::loaded);

        // When
        store.put(Key.spec("orders"), new StoredSpec("bad: line 3", "me", NOW));

        // Then
        ClusterView view = feed.view("orders").orElseThrow();
        assertThat(view.spec()).extracting(ClusterSpec::name).isEqualTo("v1");
        assertThat(view.specError()).isEqualTo("bad: line 3");
    }

    /**
     * After etcd loses all data, clients are routed as before. Transient state, such as a suspicion
     * or recovery, is forgotten.
     */
    @Test
    void shouldKeepTheKnownPrimaryWhenEtcdLosesAllData() {
        // Given
        List<ClusterView> lost = new CopyOnWriteArrayList<>();
        feed.onLoss(lost::add);
        store.put(Key.spec("orders"), new StoredSpec("v1", "me", NOW));
        store.put(Key.topology("orders"), topology(2));
        store.put(Key.hold("orders"), new Hold(Hold.Kind.OPERATOR, "me", "x", NOW, null));
        feed.start();
        await().until(feed::loaded);

        // When
        store.lose();
        feed.refresh();

        // Then
        await().untilAsserted(() -> assertThat(feed.view("orders").orElseThrow().hold()).isNull());
        ClusterView view = feed.view("orders").orElseThrow();
        assertThat(view.spec()).extracting(ClusterSpec::name).isEqualTo("v1");
        assertThat(view.topology()).extracting(Versioned::value).isEqualTo(topology(2));
        assertThat(lost).singleElement().extracting(ClusterView::hold).isNotNull();
    }

    @Test
    void shouldAcceptEtcdsContentAfterDataLossRegardlessOfRevision() {
        // Given
        store.put(Key.file("orders"), new StoredSpec("v1", "me", NOW));
        store.put(Key.topology("orders"), topology(2));
        feed.start();
        await().until(feed::loaded);

        // When
        store.lose();
        store.put(Key.spec("orders"), new StoredSpec("v2", "me", NOW));
        feed.refresh();

        // Then
        await().untilAsserted(() ->
                assertThat(feed.view("orders").orElseThrow().spec())
                        .extracting(ClusterSpec::name)
                        .isEqualTo("v2"));
        store.put(Key.topology("orders"), topology(3));
        await().untilAsserted(() ->
                assertThat(feed.view("orders").orElseThrow().topology())
                        .extracting(Versioned::value)
                        .isEqualTo(topology(3)));
    }

    private static Topology topology(int epoch) {
        QuorumRule rule = new QuorumRule(new Epoch(epoch), "pg1", new TreeSet<>(List.of("pg2")), 1);
        return new Topology(new Epoch(epoch), "pg1", rule, null, 1, NOW, "adopted");
    }

    @Test
    void shouldKeepTheCurrentTopologyWhenANewOneCannotBeParsed() {
        // Given
        store.put(Key.hold("orders"), new Hold(Hold.Kind.OPERATOR, "me", "x", NOW, null));
        feed.start();
        await().until(feed::loaded);

        // When
        store.put(new Key<>(Key.hold("orders").path(), String.class), "no hold");

        // Then
        assertThat(feed.view("orders").orElseThrow().hold())
                .extracting(hold -> hold.value().reason())
                .isEqualTo("x");
    }

    @Test
    void shouldDropWhatWasDeletedFromEtcd() {
        // Given
        store.put(Key.decider("orders"), new Member("one", "h:1", NOW));
        feed.start();
        await().until(feed::loaded);

        // When
        store.delete(Key.decider("orders"));

        // Then
        assertThat(feed.views()).isEmpty();
        await().untilAsserted(() -> assertThat(reported.getLast().decider()).isNull());
    }

    @Test
    void shouldFindChangesThatTheWatchMissedByListing() {
        // Given
        store.put(Key.decider("orders"), new Member("one", "h:1", NOW));
        feed.start();
        await().until(feed::loaded);
        store.mute(true);
        store.delete(Key.decider("orders"));
        store.put(Key.decider("billing"), new Member("two", "h:2", NOW));

        // When
        store.reset();

        // Then
        await().untilAsserted(() -> assertThat(feed.views()).containsOnlyKeys("billing"));
    }

    @Test
    void shouldNotLetASlowConsumerHoldUpAnotherCluster() {
        // Given
        CountDownLatch release = new CountDownLatch(1);
        List<ClusterView> seen = new CopyOnWriteArrayList<>();
        ClusterFeed slow =
                new ClusterFeed(
                        store,
                        ClusterFeedTest::parse,
                        view -> {
                            seen.add(view);
                            if (view.name().equals("orders")) {
                                waitFor(release);
                            }
                        });
        slow.start();
        await().until(slow::loaded);

        // When
        for (int i = 0; i < 5; i++) {
            store.put(Key.spec("orders"), new StoredSpec("v" + i, "me", NOW));
        }
        store.put(Key.spec("billing"), new StoredSpec("b", "me", NOW));

        // Then
        await().untilAsserted(
                        () -> assertThat(seen).extracting(ClusterView::name).contains("billing"));
        release.countDown();
        await().untilAsserted(() ->
                assertThat(seen)
                        .filteredOn(view -> view.name().equals("orders"))
                        .last()
                        .extracting(view -> spec(view).name())
                        .isEqualTo("v4"));
        assertThat(seen).filteredOn(view -> view.name().equals("orders")).hasSizeLessThan(5);
        slow.close();
    }

    @Test
    void shouldKeepItsViewsThroughAnOutageAndCatchUp() {
        // Given
        store.put(Key.decider("orders"), new Member("one", "h:1", NOW));
        feed.start();
        await().until(feed::loaded);
        store.away(true);
        store.mute(true);
        await().until(() -> !feed.fresh());
        assertThat(feed.views()).containsOnlyKeys("orders");

        // When
        store.put(Key.decider("billing"), new Member("two", "h:2", NOW));
        store.away(false);

        // Then
        await().untilAsserted(() -> assertThat(feed.views()).containsKey("billing"));
        assertThat(feed.fresh()).isTrue();
    }

    private static ClusterSpec spec(ClusterView view) {
        ClusterSpec spec = view.spec();
        if (spec == null) {
            throw new AssertionError("no spec in " + view);
        }
        return spec;
    }

    private static void waitFor(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Fakes the cluster file parser: rejects a text that starts with "bad", and otherwise uses the
     * text as the cluster's name.
     */
    private static ClusterSpec parse(StoredSpec stored) {
        if (stored.yaml().startsWith("bad")) {
            throw new IllegalArgumentException(stored.yaml());
        }
        return new ClusterSpec(
                stored.yaml(),
                ClusterSpec.Engine.STREAMING,
                List.of(),
                new ClusterSpec.Credentials(role(), role(), replication()),
                new ClusterSpec.Durability(1, Duration.ofSeconds(10), ClusterSpec.WhenShort.BLOCK),
                new ClusterSpec.Failover(
                        ClusterSpec.Mode.AUTOMATIC,
                        List.of("a"),
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ZERO,
                        Duration.ZERO,
                        0),
                null,
                null,
                new ClusterSpec.Rejoin(ClusterSpec.Reclone.ASK),
                List.of());
    }

    private static ClusterSpec.Role role() {
        return new ClusterSpec.Role("u", Path.of("f"));
    }

    private static ClusterSpec.Replication replication() {
        return new ClusterSpec.Replication("u", Path.of("f"));
    }
}
