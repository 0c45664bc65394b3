package io.pgbaton.lab.store;

import static io.pgbaton.lab.store.EtcdLab.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Hold;
import io.pgbaton.cluster.domain.Suspicion;
import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.LeaderElection;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Lease;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.connect.etcd.EtcdStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests leases on a three-member etcd cluster, and the leader election that is based on them. */
class EtcdLeaseIT {

    private static final Duration TTL = Duration.ofSeconds(3);

    @RegisterExtension private static final EtcdLab ETCD = new EtcdLab();

    private final EtcdStore store = ETCD.connect();
    private final String cluster = ETCD.cluster();
    private final Key<Member> decider = Key.decider(cluster);
    private final Key<Suspicion> suspicion = Key.suspicion(cluster);
    private final Key<Hold> hold = Key.hold(cluster);

    @Test
    void shouldKeepALeaseWhileTheLeaderDies() {
        // Given: a TTL longer than any etcd election takes on a busy machine
        Duration ttl = Duration.ofSeconds(15);
        AtomicBoolean lost = new AtomicBoolean();
        try (Lease lease = store.lease(ttl)) {
            lease.onLost(() -> lost.set(true));
            store.commit(
                    null, List.of(Change.create(suspicion, suspicion()).withLease(lease.id())));

            // When
            ETCD.lab().kill(ETCD.leader(store));

            // Then: the lease is renewed through the new etcd leader
            await().atMost(TIMEOUT)
                    .ignoreException(StoreUnavailable.class)
                    .untilAsserted(() -> assertThat(store.get(suspicion)).isPresent());
            await().atMost(TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(lease.remaining())
                                    .isGreaterThan(ttl.minus(ttl.dividedBy(4))));
            assertThat(lost).isFalse();
        }
        await().atMost(TIMEOUT)
                .ignoreException(StoreUnavailable.class)
                .untilAsserted(() -> assertThat(store.get(suspicion)).isEmpty());
    }

    @Test
    void shouldLoseALeaseWithoutAQuorumByItsOwnClock() {
        // Given
        AtomicBoolean lost = new AtomicBoolean();
        Lease lease = store.lease(TTL);
        lease.onLost(() -> lost.set(true));

        // When
        ETCD.lab().hosts().stream().limit(2).forEach(ETCD.lab()::freeze);

        // Then
        await().atMost(TTL.plusSeconds(2)).untilTrue(lost);
        assertThat(lease.remaining()).isZero();
        assertThat(store.health().quorum()).isFalse();
        assertThatThrownBy(() -> store.get(hold)).isInstanceOf(StoreUnavailable.class);
        assertThatThrownBy(() -> store.commit(null, List.of(Change.create(hold, hold("a")))))
                .isInstanceOf(StoreUnavailable.class);
    }

    @Test
    void shouldElectAnotherDeciderWithAGreaterToken() {
        // Given
        RecordingListener first = new RecordingListener();
        RecordingListener second = new RecordingListener();
        EtcdStore other = ETCD.connect();
        LeaderElection one = new LeaderElection(store, cluster, "one", "h:1", TTL, first);
        one.start();
        await().untilAsserted(() -> assertThat(first.fences).hasSize(1));

        // When
        try (LeaderElection two = new LeaderElection(other, cluster, "two", "h:2", TTL, second)) {
            two.start();
            one.close();

            // Then
            await().atMost(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(second.fences).hasSize(1));
            long token = second.fences.getFirst().token();
            assertThat(token).isGreaterThan(first.fences.getFirst().token());
            assertThat(other.get(decider).orElseThrow().createRevision()).isEqualTo(token);
            assertThat(
                            store.commit(
                                    first.fences.getFirst(),
                                    List.of(Change.create(hold, hold("late")))))
                    .isEmpty();
        }
    }

    private static Hold hold(String reason) {
        return new Hold(Hold.Kind.OPERATOR, "me", reason, Instant.EPOCH, null);
    }

    private static Suspicion suspicion() {
        return new Suspicion(Epoch.FIRST, "pg1", Instant.EPOCH, List.of("a"));
    }

    private static final class RecordingListener implements LeaderElection.Listener {

        private final List<LeaderGuard> fences = new CopyOnWriteArrayList<>();

        @Override
        public void onElected(LeaderGuard leaderGuard, Lease lease) {
            fences.add(leaderGuard);
        }

        @Override
        public void onLost() {
            // Nothing to record: the test compares the tokens.
        }
    }
}
