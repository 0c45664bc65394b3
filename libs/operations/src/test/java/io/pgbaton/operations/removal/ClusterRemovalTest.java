package io.pgbaton.operations.removal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pgbaton.cluster.domain.Epoch;
import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.domain.Journal;
import io.pgbaton.cluster.domain.request.RestartRequest;
import io.pgbaton.cluster.spec.ClusterFiles;
import io.pgbaton.cluster.store.AppliedPool;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.ManualPoolOverride;
import io.pgbaton.cluster.store.Member;
import io.pgbaton.cluster.store.MemoryStore;
import io.pgbaton.cluster.store.PendingRemoval;
import io.pgbaton.cluster.store.Store;
import io.pgbaton.cluster.store.StoreUnavailable;
import io.pgbaton.cluster.store.StoredSpec;
import io.pgbaton.connect.node.NodeException;
import io.pgbaton.operations.audit.AuditKeys;
import io.pgbaton.operations.audit.AuditLog;
import io.pgbaton.operations.audit.OperationRecord;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterRemovalTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String ORDERS = "orders";

    private static final String PATRONI =
            """
            apiVersion: pgbaton.io/v1
            kind: Cluster
            metadata: { name: orders }
            spec:
              engine: patroni
              credentials: { monitor: { user: m, passwordFile: /nowhere/m } }
            """;

    private static final String POOL =
            """
              pools:
                - name: rw
                  type: pgbouncer
                  admin: "pool:6432"
                  credentials: { user: a, passwordFile: /nowhere/a }
                  databases: [orders]
                  fragment: /nowhere/orders.ini
            """;

    private static final Journal FAILOVER =
            Journal.begin(new Epoch(3), 7, Journal.Kind.FAILOVER, "pg1", "dead", NOW);

    private final MemoryStore store = new MemoryStore();

    @Test
    void shouldRefuseWhileANodeIsUnreachableAndChangeNothing() {
        // Given
        declare(ClusterFiles.text(3, "pg%d", "db%d", ""));
        long revision = store.revision();

        // When, Then
        assertThatThrownBy(() -> removal(() -> {}).remove("ann", "test"))
                .hasMessageContaining("cannot query pg3");
        assertThat(store.revision()).isEqualTo(revision);
    }

    @Test
    void shouldListEveryOperationAndPoolThatBlocksTheRemoval() {
        // Given
        declare(PATRONI + POOL);
        store.put(Key.recovery(ORDERS), FAILOVER)
                .put(Key.restart(ORDERS), RestartRequest.request("1", "bob", null, false, NOW))
                .put(Key.pool(ORDERS, "rw"), new AppliedPool(Epoch.FIRST, "db2:5432", "c", NOW))
                .put(
                        Key.byHand(ORDERS, "rw"),
                        new ManualPoolOverride(new TreeSet<>(Set.of(ORDERS)), "c", NOW));

        // When
        List<String> blockers = removal(() -> {}).plan().blockers();

        // Then
        assertThat(blockers)
                .containsExactly(
                        "a failover or switchover is in progress",
                        "a rolling restart by bob is in progress",
                        "an operator has paused pool rw; resume it",
                        "pool rw is still paused or routes to a former primary");
    }

    @Test
    void shouldPutTheFileBackIfTheDeciderStartedAFailoverBeforeItResigned() {
        // Given
        declare(PATRONI);
        store.put(Key.decider(ORDERS), new Member("c1", "c1:8082", NOW));
        ClusterRemoval removal =
                removal(() ->
                        store.put(Key.recovery(ORDERS), FAILOVER).delete(Key.decider(ORDERS)));

        // When, Then
        assertThatThrownBy(() -> removal.remove("ann", "test"))
                .hasMessageContaining("a failover or switchover is in progress");
        assertThat(store.value(Key.spec(ORDERS))).isEqualTo(new StoredSpec(PATRONI, "ann", NOW));
        assertThat(store.value(Key.topology(ORDERS))).isNotNull();
        assertThat(store.value(PendingRemoval.key(ORDERS))).isNull();
    }

    @Test
    void shouldStopIfTheFileIsAppliedDuringTheRemoval() {
        // Given
        declare(PATRONI);
        store.put(Key.decider(ORDERS), new Member("c1", "c1:8082", NOW));
        ClusterRemoval removal =
                removal(() -> {
                    declare(PATRONI);
                    store.delete(Key.decider(ORDERS));
                });

        // When, Then
        assertThatThrownBy(() -> removal.remove("ann", "test"))
                .hasMessageContaining("concurrently");
        assertThat(store.value(Key.topology(ORDERS))).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void shouldDeleteOnlyThisClusterAfterAnInterruptionAtAnyTransaction(int completed) {
        // Given: more keys than one transaction may delete
        declare(PATRONI);
        AppliedPool applied = new AppliedPool(Epoch.FIRST, "db1:5432", "c", NOW);
        for (int i = 0; i < 150; i++) {
            store.put(Key.pool(ORDERS, "pool" + i), applied);
        }
        FleetLedger.Entry other = new FleetLedger.Entry("orders2", NOW);
        store.put(Key.pool("orders2", "rw"), applied)
                .put(
                        Key.fleet(),
                        new FleetLedger(List.of(new FleetLedger.Entry(ORDERS, NOW), other)));
        MemoryStore.Fault[] faults = new MemoryStore.Fault[completed + 1];
        Arrays.fill(faults, MemoryStore.Fault.NONE);
        faults[completed] = MemoryStore.Fault.ANSWER_LOST;
        store.fail(faults);
        assertThatThrownBy(() -> removal(() -> {}).remove("ann", "test"))
                .isInstanceOf(StoreUnavailable.class);
        assertThat(ClusterRemoval.interrupted(store)).containsExactly(ORDERS);

        // When
        removal(() -> {}).remove("ann", "test");

        // Then
        assertThat(new AuditLog(store, ORDERS).list(NOW, 10))
                .extracting(OperationRecord::type)
                .containsExactly("cluster-remove");
        assertThat(store.list(Key.ROOT).entries())
                .extracting(Store.RawEntry::path)
                .filteredOn(path -> !path.startsWith(AuditKeys.QUEUE))
                .containsExactly(Key.fleet().path(), Key.pool("orders2", "rw").path());
        assertThat(store.value(Key.fleet())).isEqualTo(new FleetLedger(List.of(other)));
    }

    private void declare(String yaml) {
        store.put(Key.file(ORDERS), new StoredSpec(yaml, "ann", NOW))
                .put(Key.topology(ORDERS), NodeReportTest.TOPOLOGY);
    }

    /**
     * Returns a removal that reaches no node, and runs an action while it waits for the decider.
     */
    private ClusterRemoval removal(Runnable meanwhile) {
        return new ClusterRemoval(
                store,
                ORDERS,
                (address, login, timeout) -> {
                    throw new NodeException(
                            NodeException.Kind.REFUSED, null, address + ": Connection refused");
                },
                InstantSource.fixed(NOW),
                _ -> meanwhile.run());
    }
}
