package io.pgbaton.coordinator.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.Identities;
import io.pgbaton.cluster.domain.NodeIdentity;
import io.pgbaton.cluster.domain.QuorumRule;
import io.pgbaton.cluster.domain.ServerFacts;
import io.pgbaton.cluster.domain.ServerInstance;
import io.pgbaton.cluster.domain.StartToken;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.KnownServers;
import io.pgbaton.cluster.store.LeaderGuard;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.RestoredKeysFlag;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.operations.identity.IdentityResult;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class IdentityRecordsTest {

    private static final String FILE = ClusterFiles.text(3, "pg%d", "10.0.0.%d", "");
    private static final Clock CLOCK = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
    private static final ServerInstance SERVER = new ServerInstance(100, "10.0.0.1 5432", "", "");
    private static final Key<Identities> KEY = Key.identities("orders");

    private final MemoryStore store = new MemoryStore();
    private final IdentityRecords records;

    IdentityRecordsTest() {
        QuorumRule rule = new QuorumRule(Epoch.FIRST, "pg1", new TreeSet<>(List.of("pg2")), 1);
        store.put(Key.decider("orders"), new Member("c1", "c1:8082", Instant.EPOCH, true));
        records =
                new IdentityRecords(
                        store,
                        "orders",
                        new LeaderGuard(Key.decider("orders"), store.revision()),
                        CLOCK);
        store.put(
                Key.topology("orders"),
                new Topology(Epoch.FIRST, "pg1", rule, null, 1, Instant.EPOCH, ""));
        declare(FILE);
        records.reconcile();
    }

    @Test
    void shouldRecordThePrimaryAndItsSystemIdentifier() {
        // When
        recordPrimary(known());

        // Then
        assertThat(known().server("pg1")).isEqualTo(SERVER);
        assertThat(known().identities().system()).isEqualTo("7");
    }

    @Test
    void shouldNotUndoAConcurrentOverride() {
        // Given
        KnownServers knownServers = known();
        store.put(
                KEY,
                knownServers
                        .identities()
                        .with(
                                "pg1",
                                new NodeIdentity(
                                        "10.9.9.9", 5432, null, "trusted", Instant.EPOCH)));

        // When
        recordPrimary(knownServers);

        // Then
        assertThat(known().effective().nodeOrThrow("pg1").host()).isEqualTo("10.9.9.9");
    }

    @Test
    void I16_shouldNotEnrolAnAddedNodeAndForgetARemovedOne() {
        // Given
        store.put(Key.startToken("orders", "pg3"), new StartToken("old", Instant.EPOCH));
        declare(FILE.replace("pg3", "pg4"));

        // When
        records.reconcile();

        // Then
        assertThat(known().identities().nodes()).containsOnlyKeys("pg1", "pg2");
        assertThat(records.startToken("pg3")).isNull();
    }

    @Test
    void shouldStartOverOnceAfterEtcdWasRestored() {
        // Given
        recordPrimary(known());
        store.put(Key.putBack("orders"), new RestoredKeysFlag("ann", Instant.EPOCH, Instant.EPOCH));

        // When
        records.reconcile();
        ServerInstance afterRestore = known().server("pg1");
        recordPrimary(known());
        records.reconcile();

        // Then
        assertThat(afterRestore).isNull();
        assertThat(known().server("pg1")).isEqualTo(SERVER);
    }

    private void recordPrimary(KnownServers knownServers) {
        ServerFacts facts = new ServerFacts(SERVER, "7", false, 1, true, Epoch.FIRST);
        records.record(
                knownServers,
                knownServers.declared().nodeOrThrow("pg1"),
                new IdentityResult.Identified(facts, IdentityResult.Proof.SAME_ADDRESS));
    }

    private void declare(String yaml) {
        store.put(Key.spec("orders"), new StoredSpec(yaml, "ann", Instant.EPOCH));
    }

    private KnownServers known() {
        ClusterSnapshot snapshot = ClusterSnapshot.read(store, "orders");
        return Objects.requireNonNull(
                snapshot.servers(snapshot.declaredFile().read().orElseThrow()));
    }
}
