package io.pgbaton.lab.store;

import static io.pgbaton.lab.store.EtcdLab.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.connect.http.BoundedHttp;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the etcd client while members of a three-member cluster are killed, frozen or partitioned.
 */
@Tag("long-failover")
class EtcdOutageIT {

    @RegisterExtension private static final EtcdLab ETCD = new EtcdLab();

    private static final int CALLERS = 40;
    private static final int READS = 5;

    private final EtcdStore store = ETCD.connect();
    private final String cluster = ETCD.cluster();
    private final Key<Hold> hold = Key.hold(cluster);

    @Test
    void shouldDeliverEveryChangeOnceWhileMembersDieOrHang() throws Exception {
        // Given
        try (Writer writer = new Writer(store, hold)) {
            List<Long> seen = new CopyOnWriteArrayList<>();
            AutoCloseable watch =
                    store.watch(
                            Key.clusterPrefix(cluster),
                            1,
                            changes -> changes.forEach(change -> seen.add(change.modRevision())),
                            // A restarted member that lags causes a reset, but no gap.
                            () -> {});

            // When
            for (int i = 0; i < 2; i++) {
                String victim = ETCD.leader(store);
                ETCD.lab().kill(victim);
                awaitWrites(writer);
                ETCD.lab().start(victim);
                victim = ETCD.leader(store);
                ETCD.lab().freeze(victim);
                awaitWrites(writer);
                ETCD.lab().thaw(victim);
                awaitWrites(writer);
            }

            // Then
            List<Long> written = writer.stop();
            await().untilAsserted(
                            () -> assertThat(seen).hasSizeGreaterThanOrEqualTo(written.size()));
            assertThat(seen).isSorted().doesNotHaveDuplicates().containsAll(written);
            watch.close();
        }
    }

    @Test
    void shouldAnswerEachReadWhileAMemberHangs() {
        // Given
        String leader = ETCD.leader(store);
        String other =
                ETCD.lab().hosts().stream()
                        .filter(host -> !host.equals(leader))
                        .findFirst()
                        .orElseThrow();
        ETCD.lab().freeze(other);

        // When: any election has ended; one starts if the frozen member had just become the leader
        await().atMost(TIMEOUT)
                .ignoreException(StoreUnavailable.class)
                .untilAsserted(() -> assertThat(store.get(hold)).isEmpty());

        // Then
        for (int i = 0; i < 100; i++) {
            assertThat(store.get(hold)).isEmpty();
        }
    }

    @Test
    void shouldReconnectToAMemberAfterAPartition() {
        // Given
        String victim = ETCD.leader(store);

        // When
        ETCD.lab().cut(victim);

        // Then
        await().untilAsserted(() -> assertThat(store.health().quorum()).isTrue());
        await().during(Duration.ofSeconds(3))
                .atMost(TIMEOUT)
                .until(() -> store.health().unreachable().size() == 1);
        ETCD.lab().healAll();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(store.health().unreachable()).isEmpty());
    }

    /** A member that is short of CPU time elects no leader while it is busy rejecting requests. */
    @Test
    void shouldSendFewRequestsToAMemberWithoutALeaderAndResumeItsWatches() throws Exception {
        // Given
        Set<Integer> notified = ConcurrentHashMap.newKeySet();
        List<AutoCloseable> watches =
                IntStream.range(0, CALLERS)
                        .mapToObj(i -> store.watch(hold.path(), 1, _ -> notified.add(i), () -> {}))
                        .toList();
        List<String> victims = List.of("etcd2", "etcd3");
        victims.forEach(ETCD.lab()::kill);
        await().atMost(TIMEOUT).until(() -> !store.health().quorum());
        long reads = requestsToFirstMember("unary");
        long opened = requestsToFirstMember("stream");

        // When
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, CALLERS).forEach(_ -> callers.execute(this::failToReadRepeatedly));
        }

        // Then
        assertThat(requestsToFirstMember("unary") - reads).isBetween(1L, (long) CALLERS * READS);
        assertThat(requestsToFirstMember("stream") - opened).isLessThan(CALLERS * 15L);
        victims.forEach(ETCD.lab()::start);
        try (Writer _ = new Writer(store, hold)) {
            await().atMost(TIMEOUT).until(() -> notified.size() == CALLERS);
        }
        for (AutoCloseable watch : watches) {
            watch.close();
        }
    }

    private void failToReadRepeatedly() {
        for (int read = 0; read < READS; read++) {
            assertThatThrownBy(() -> store.get(hold)).isInstanceOf(StoreUnavailable.class);
        }
    }

    private static long requestsToFirstMember(String type) throws Exception {
        String url = ETCD.lab().etcdEndpoints().split(",", 2)[0] + "/metrics";
        try (BoundedHttp http = new BoundedHttp(SSLContext.getDefault(), TIMEOUT)) {
            byte[] body =
                    http.send(ServerAddress.parseHttp(url), request -> request, TIMEOUT)
                            .get()
                            .body();
            return new String(body, StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("etcd_server_client_requests_total{"))
                    .filter(line -> line.contains(type))
                    .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        }
    }

    @Test
    void shouldMoveTheLeaderToAnotherHost() {
        // Given
        String host = store.leaderHost().orElseThrow();

        // When: the request is retried, because a busy member may miss its deadline
        await().atMost(TIMEOUT).until(() -> store.moveLeaderAwayFrom(host));

        // Then
        await().untilAsserted(() -> assertThat(store.leaderHost()).get().isNotEqualTo(host));
    }

    /** Waits for 100 more writes, which is long enough for any duplicate watch event to arrive. */
    private static void awaitWrites(Writer writer) {
        int enough = writer.writes() + 100;
        await().atMost(TIMEOUT).until(() -> writer.writes() >= enough);
    }
}
