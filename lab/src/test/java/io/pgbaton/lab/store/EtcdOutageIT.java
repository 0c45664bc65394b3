package io.pgbaton.lab.store;

import static io.pgbaton.lab.store.EtcdLab.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.connect.etcd.EtcdStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the etcd client while members of a three-member cluster are killed, frozen or partitioned.
 */
class EtcdOutageIT {

    @RegisterExtension private static final EtcdLab ETCD = new EtcdLab();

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
                            change -> seen.add(change.modRevision()),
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
        await().atMost(SOON)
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
                .atMost(SOON)
                .until(() -> store.health().unreachable().size() == 1);
        ETCD.lab().healAll();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(store.health().unreachable()).isEmpty());
    }

    @Test
    void shouldMoveTheLeaderToAnotherHost() {
        // Given
        String host = store.leaderHost().orElseThrow();

        // When: the request is retried, because a busy member may miss its deadline
        await().atMost(SOON).until(() -> store.moveLeaderAwayFrom(host));

        // Then
        await().untilAsserted(() -> assertThat(store.leaderHost()).get().isNotEqualTo(host));
    }

    /** Waits for 100 more writes, which is long enough for any duplicate watch event to arrive. */
    private static void awaitWrites(Writer writer) {
        int enough = writer.writes() + 100;
        await().atMost(SOON).until(() -> writer.writes() >= enough);
    }
}
