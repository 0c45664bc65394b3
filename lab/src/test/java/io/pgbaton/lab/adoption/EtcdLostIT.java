package io.pgbaton.lab.adoption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.load.LoadClient;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests recovery after etcd comes back empty or from an old copy. The state on the nodes takes
 * precedence, and clients continue to write.
 */
@Tag("long-failover")
class EtcdLostIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension static final SharedLab ADOPTED = new SharedLab();

    private static Lab lab;
    private static EtcdData etcd;

    @BeforeAll
    static void takeLab() {
        lab = ADOPTED.lab();
        etcd = new EtcdData(lab, "etcd1", "etcd2", "etcd3");
    }

    /** An old primary also boots while etcd is empty, so it cannot learn that it was replaced. */
    @Test
    void shouldContinueAboveTheLastEpochWhenEtcdHasLostAllData() {
        // Given
        ADOPTED.etcd().put(Key.fleet(), FleetLedger.EMPTY);
        try (LoadClient load = ADOPTED.load()) {
            String old = ADOPTED.topology().primary();
            String saved = lab.run().of("keys.json").toString();
            LabAdoption.cli(lab, "keys", "save", saved);
            String primary = failOver(old);
            ADOPTED.awaitWrites(load);
            Topology before = ADOPTED.topology();

            // When
            etcd.wipe();

            // Then
            assertCalled();
            assertRefused("apply", "-f", LabClusterFile.write(lab, "0s").toString());
            lab.restart(old);
            await().atMost(TIMEOUT)
                    .until(() -> ADOPTED.writable().containsAll(List.of(old, primary)));
            LabAdoption.cli(lab, "keys", "restore", saved, "--overwrite");
            assertGoesOn(before);
            lab.reclone(primary, failOver(primary));
            ADOPTED.assertWritesGoOn(load, ADOPTED.topology().primary());
        }
    }

    /** Kills the primary, waits for the failover, and returns the name of the new primary. */
    private static String failOver(String primary) {
        lab.kill(primary);
        await().atMost(TIMEOUT).until(() -> !ADOPTED.topology().primary().equals(primary));
        return ADOPTED.topology().primary();
    }

    @Test
    void shouldNotRelyOnAnOldCopyOfEtcd() {
        // Given
        etcd.saveCopy();
        Health.await(lab);
        SwitchoverOrder.carryOut(lab, ADOPTED.topology().primary());
        Health.await(lab);
        Topology before = ADOPTED.topology();
        try (LoadClient load = ADOPTED.load()) {
            ADOPTED.awaitWrites(load);

            // When
            etcd.restoreCopy();

            // Then
            assertCalled();
            assertRefused("switchover");
            assertGoesOn(before);
            ADOPTED.assertWritesGoOn(load, before.primary());
        }
    }

    /** Waits for the etcd-behind alert, which warns that no failover is possible. */
    private static void assertCalled() {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(
                                        ADOPTED.etcd()
                                                .get(
                                                        Key.alert(
                                                                LabClusterFile.CLUSTER,
                                                                Refusal.ETCD_BEHIND,
                                                                LabClusterFile.CLUSTER)))
                                .isPresent());
    }

    private static void assertRefused(String... command) {
        assertThatExceptionOfType(LabFailure.class)
                .isThrownBy(() -> LabAdoption.cli(lab, command))
                .satisfies(ended -> assertThat(ended.advice()).contains("--recover orders"));
    }

    /**
     * Runs {@code apply --recover}, and asserts that the same node is still the primary, in a later
     * epoch.
     */
    private static void assertGoesOn(Topology before) {
        LabAdoption.cli(
                lab,
                "apply",
                "-f",
                LabClusterFile.write(lab, "0s").toString(),
                "--recover",
                LabClusterFile.CLUSTER);
        Topology after = ADOPTED.topology();
        assertThat(after.epoch()).isGreaterThan(before.epoch());
        assertThat(after.primary()).isEqualTo(before.primary());
        Health.await(lab);
    }
}
