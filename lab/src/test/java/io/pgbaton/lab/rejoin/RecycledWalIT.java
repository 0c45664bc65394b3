package io.pgbaton.lab.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.ControlQuery;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.server.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the rejoin of an old primary that has written more WAL since its last checkpoint than
 * {@code wal_keep_size}, as every busy primary has.
 */
@Tag("each-version")
class RecycledWalIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    private final Lab lab = CLUSTER.lab();

    @BeforeEach
    void keepNoWal() {
        onAllNodes("alter system set wal_keep_size = 0");
    }

    @AfterEach
    void restoreTheSettings() {
        onAllNodes("alter system reset wal_keep_size");
    }

    @Test
    void T18_shouldRewindAfterItsShutdownHasRecycledTheWal() throws IOException {
        // Given
        PostgresServer old = primary();
        Path checkpointSegment = writeWalAfterACheckpoint(old);
        lab.cut(old.name());
        awaitReplacement(old);
        // The shutdown would wait for these until wal_sender_timeout.
        old.asSuperuser("select pg_terminate_backend(pid) from pg_stat_replication");
        lab.stop(old.name());
        lab.heal(old.name());
        assertThat(checkpointSegment).doesNotExist();

        // When
        String log = rejoin(old);

        // Then: the output has the line on which T19 relies
        assertThat(log).contains("pg_rewind: need to copy").doesNotContain("repeats the rewind");
    }

    /** The crashed primary has also written WAL past the fork, which no other node can supply. */
    @Test
    void shouldKeepItsOwnWalDuringCrashRecovery() throws IOException {
        // Given
        PostgresServer old = primary();
        writeWalAfterACheckpoint(old);
        lab.cut(old.name());
        awaitReplacement(old);
        writeWal(old);
        lab.kill(old.name());
        lab.heal(old.name());

        // When
        String log = rejoin(old);

        // Then
        assertThat(log)
                .contains("automatic recovery in progress")
                .doesNotContain("repeats the rewind");
    }

    /** Returns the segment with the checkpoint, once the standbys' slots no longer retain it. */
    private Path writeWalAfterACheckpoint(PostgresServer node) {
        node.asSuperuser("checkpoint");
        String segment =
                ControlQuery.value(
                        node,
                        "select pg_walfile_name(checkpoint_lsn) from pg_control_checkpoint()");
        writeWal(node);
        Await.until(
                "the standbys to receive the WAL",
                TIMEOUT,
                () ->
                        ControlQuery.value(
                                        node,
                                        "select bool_and(pg_current_wal_lsn() - restart_lsn < 100000) from pg_replication_slots")
                                .equals("t"));
        return lab.run().of(node.name()).resolve("data/pg_wal").resolve(segment);
    }

    private static void writeWal(PostgresServer node) {
        node.asSuperuser(
                "select pg_logical_emit_message(false, 'lab', ''), pg_switch_wal();\n".repeat(5));
    }

    /** Waits for the failover, and lets the new primary remove the WAL that no slot retains. */
    private void awaitReplacement(PostgresServer old) {
        Await.until("a failover", TIMEOUT, () -> !primary().equals(old));
        primary().asSuperuser("checkpoint; checkpoint;");
    }

    /** Starts the old primary, checks that it was rewound, and returns what it has logged. */
    private String rejoin(PostgresServer old) throws IOException {
        Path log = lab.run().log(old.name());
        int earlier = Files.readString(log).length();
        lab.restart(old.name());
        Health.await(lab);
        assertThat(
                        CLUSTER.etcd()
                                .get(
                                        Key.rejoin(
                                                LabClusterFile.CLUSTER,
                                                CLUSTER.topology().epoch(),
                                                old.name())))
                .map(Rejoin::how)
                .contains(Rejoin.How.REWOUND);
        return Files.readString(log).substring(earlier);
    }

    private void onAllNodes(String statement) {
        lab.nodes().forEach(node -> node.asSuperuser(statement + "; select pg_reload_conf();"));
    }

    private PostgresServer primary() {
        return lab.node(CLUSTER.topology().primary());
    }
}
