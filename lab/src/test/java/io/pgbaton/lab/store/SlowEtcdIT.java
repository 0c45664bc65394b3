package io.pgbaton.lab.store;

import static io.pgbaton.lab.store.EtcdLab.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.store.Change;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.connect.etcd.EtcdStore;
import io.pgbaton.lab.Lab;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the etcd client with an etcd that gets very little CPU time, as on an overloaded machine.
 */
class SlowEtcdIT {

    @Test
    void shouldCommitAgainAfterEtcdHasBecomeSlow() {
        try (Lab lab = Lab.builder().etcd(1).start();
                EtcdStore store = EtcdStore.connect(List.of(lab.etcdEndpoints()))) {
            // Given: the client has seen fast responses
            await().atMost(TIMEOUT).until(() -> store.health().quorum());

            // When
            try (SlowHost slow = new SlowHost(lab, "etcd1")) {
                // Then
                await().atMost(TIMEOUT.multipliedBy(2))
                        .ignoreException(StoreUnavailable.class)
                        .untilAsserted(() -> commitWhileItHangs(store, slow));
            }
        }
    }

    /** Commits three transactions, each sent just after etcd was frozen for half a second. */
    private static void commitWhileItHangs(EtcdStore store, SlowHost slow) {
        for (int i = 0; i < 3; i++) {
            int round = slow.rounds();
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> slow.rounds() > round);
            Member member = new Member("m" + round, "127.0.0.1:1", Instant.EPOCH);
            Key<Member> key = Key.monitor("a", "m" + round);
            assertThat(store.commit(null, List.of(Change.create(key, member)))).isPresent();
        }
    }
}
