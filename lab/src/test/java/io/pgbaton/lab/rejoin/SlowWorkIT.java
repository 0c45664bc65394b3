package io.pgbaton.lab.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.AdoptedLab;
import io.pgbaton.lab.ControlQuery;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.fault.LostVolume;
import io.pgbaton.lab.fault.StoppedProcess;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a promotion, a shutdown, a rewind or a clone that takes long is not taken for a
 * failure.
 */
@Tag("long-rejoin")
class SlowWorkIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    @RegisterExtension private static final AdoptedLab CLUSTER = new AdoptedLab();

    private final Lab lab = CLUSTER.lab();

    @AfterEach
    void declareAsUsual() {
        LabAdoption.reapply(lab, UnaryOperator.identity());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldSealASlowPromotionInOneEpoch(boolean planned) {
        // Given
        Topology before = CLUSTER.topology();
        onAllNodes("alter system set recovery_end_command = 'sleep 15'");

        try (LoadClient load = CLUSTER.load()) {
            long since = System.nanoTime();

            // When
            if (planned) {
                SwitchoverOrder.submit(lab, before.primary());
            } else {
                lab.kill(before.primary());
            }
            CLUSTER.awaitStatus("is still in progress");
            Await.until(
                    "the seal", TIMEOUT, () -> !CLUSTER.topology().epoch().equals(before.epoch()));

            // Then
            assertThat(CLUSTER.topology().epoch()).isEqualTo(before.epoch().next());
            if (!planned) {
                lab.restart(before.primary());
            }
            Health.await(lab);
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
            assertThat(planned && load.report(since).failedStatements() > 0).isFalse();
        }
        assertThat(rejoinOf(before.primary())).contains(Rejoin.How.REWOUND);
        onAllNodes("alter system reset recovery_end_command");
    }

    @Test
    void shouldBringTheOldPrimaryBackAfterItsArchiverWasBlocked() throws IOException {
        // Given: the restart command's timeout is much shorter than the shutdown
        PostgresServer old = lab.node(CLUSTER.topology().primary());
        Path blocker = Files.createFile(lab.run().folder().resolve("archiver-blocked"));
        old.asSuperuser(
                "alter system set archive_mode = on; alter system set archive_command = 'while [ -e %s ]; do sleep 0.1; done'"
                        .formatted(blocker));
        SwitchoverOrder.carryOut(lab, old.name());
        Health.await(lab);
        SwitchoverOrder.submit(lab, CLUSTER.topology().primary(), old.name());
        SwitchoverOrder.awaitEnd(lab);
        Health.await(lab);
        LabAdoption.reapply(lab, text -> text.replace("timeout: 60s", "timeout: 5s"));

        // When
        SwitchoverOrder.carryOut(lab, old.name());
        Await.until(
                "a shutdown of 20 s",
                TIMEOUT,
                () ->
                        Pattern.compile("restarting .*, for [2-9]\\d s: .*shutting down")
                                .matcher(LabAdoption.status(lab))
                                .find());
        assertThat(LabAdoption.status(lab)).doesNotContain("restart-needed");
        Files.delete(blocker);

        // Then
        Health.await(lab);
        assertThat(rejoinOf(old.name())).contains(Rejoin.How.REWOUND);
        assertThat(Files.readString(lab.run().log(old.name())))
                .doesNotContain("another process has just restarted it");
    }

    /** The WAL that is written during the copy is several times what a slot may retain. */
    @Test
    void shouldKeepUpWithTheWalThatIsWrittenDuringAClone() throws IOException {
        // Given
        PostgresServer primary = lab.node(CLUSTER.topology().primary());
        String node = CLUSTER.topology().rule().voters().last();
        primary.asSuperuser(
                "create table ballast as select repeat('x', 1000) from generate_series(1, 200000);");
        lab.kill(node);
        LostVolume.deleteData(lab, node);
        primary.asSuperuser(
                "alter system set max_slot_wal_keep_size = '32MB'; alter system set wal_keep_size = 0; select pg_reload_conf();");
        int logged = Files.readString(lab.run().log(node)).length();

        // When
        lab.restart(node);
        try (StoppedProcess _ = StoppedProcess.of(awaitBaseBackup(primary))) {
            CLUSTER.awaitStatus(", cloning");
            for (int round = 0; round < 10; round++) {
                writeWalAndAwaitTheSlots(primary);
            }
        }

        // Then
        Health.await(lab);
        assertThat(Files.readString(lab.run().log(node)).substring(logged))
                .contains("recovery stopping after reaching consistency")
                .containsOnlyOnce("taking a base backup");
        assertThat(ControlQuery.value(lab.node(node), "select pg_relation_size('ballast') > 0"))
                .isEqualTo("t");
        assertThat(
                        ControlQuery.value(
                                primary,
                                "select count(*) from pg_replication_slots where wal_status = 'lost'"))
                .isEqualTo("0");
        primary.asSuperuser(
                "drop table ballast; alter system reset max_slot_wal_keep_size; alter system reset wal_keep_size; select pg_reload_conf();");
    }

    /**
     * Returns the process on the primary that sends the data, once the WAL is being streamed too.
     */
    private static long awaitBaseBackup(PostgresServer primary) {
        String query =
                "select coalesce(max(pid), 0) from pg_stat_progress_basebackup where exists (select from pg_stat_replication where application_name = 'pg_basebackup' and state <> 'backup' and state <> 'startup')";
        AtomicLong pid = new AtomicLong();
        Await.until(
                "the base backup",
                TIMEOUT,
                Duration.ofMillis(5),
                () ->
                        pid.updateAndGet(_ -> Long.parseLong(ControlQuery.value(primary, query)))
                                > 0);
        return pid.get();
    }

    private static void writeWalAndAwaitTheSlots(PostgresServer primary) {
        primary.asSuperuser(
                "select pg_logical_emit_message(true, 'lab', repeat('x', 12000000)); checkpoint;");
        Await.until(
                "the slots to advance",
                TIMEOUT,
                () ->
                        ControlQuery.value(
                                        primary,
                                        "select bool_and(coalesce(pg_current_wal_lsn() - restart_lsn < 4000000, false)) from pg_replication_slots")
                                .equals("t"));
    }

    private static Optional<Rejoin.How> rejoinOf(String node) {
        return CLUSTER.etcd()
                .get(Key.rejoin(LabClusterFile.CLUSTER, CLUSTER.topology().epoch(), node))
                .map(Rejoin::how);
    }

    private void onAllNodes(String statement) {
        lab.nodes().forEach(node -> node.asSuperuser(statement + "; select pg_reload_conf();"));
    }
}
