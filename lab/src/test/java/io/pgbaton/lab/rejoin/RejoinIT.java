package io.pgbaton.lab.rejoin;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Rejoin;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.Commands;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that a killed primary rejoins automatically: it is prepared, starts as a standby, and
 * becomes a voter again.
 */
class RejoinIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int UNACKNOWLEDGED = 3;
    private static final int AHEAD = 8;
    private static final OrdersTable DIVERGED = new OrdersTable("diverged");

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    @Test
    void shouldLoseNothingWhilePrimaryAfterPrimaryDiesAndComesBack() {
        killPrimaries(3);
    }

    /** Runs enough rounds for each node to go from standby to primary and back to standby. */
    @Test
    @Tag("long-rejoin")
    void shouldLoseNothingOverManyRoundsOfFailoverAndRejoin() {
        killPrimaries(7);
    }

    private static void killPrimaries(int rounds) {
        // Given
        long first = CLUSTER.topology().epoch().number();
        try (LoadClient load = CLUSTER.load()) {
            // When
            for (int round = 0; round < rounds; round++) {
                Health.await(CLUSTER.lab());
                Topology before = CLUSTER.topology();
                CLUSTER.lab().kill(before.primary());
                awaitAnother(before);
                System.out.printf(
                        "%s is in the sync set %d ms after its start%n",
                        before.primary(), back(before.primary()).toMillis());
                CLUSTER.awaitWrites(load);
            }
            Health.await(CLUSTER.lab());

            // Then
            Topology last = CLUSTER.topology();
            assertThat(last.epoch().number()).isGreaterThanOrEqualTo(first + rounds);
            CLUSTER.assertWritesGoOn(load, last.primary());
        }
    }

    /**
     * Restarts a node as its host would at boot, and returns the time until it is a voter again.
     */
    private static Duration back(String node) {
        long began = System.nanoTime();
        CLUSTER.lab().restart(node);
        Await.until(
                node + " to be a voter again",
                TIMEOUT,
                () -> CLUSTER.topology().rule().voters().contains(node));
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /**
     * The primary has flushed commits that no standby received, and that were therefore never
     * acknowledged.
     */
    @Test
    @Tag("core")
    void shouldRewindADivergedPrimaryAndReportWhatWasDiscarded() throws IOException {
        // Given
        Topology before = CLUSTER.topology();
        PostgresServer primary = CLUSTER.lab().node(before.primary());
        DIVERGED.createOn(primary);
        before.rule()
                .voters()
                .forEach(standby -> CLUSTER.lab().blockReplication(standby, primary.name()));
        DIVERGED.insertUnacknowledged(primary, UNACKNOWLEDGED);
        Await.until(
                "the writes to wait", TIMEOUT, () -> DIVERGED.waitingOn(primary) >= UNACKNOWLEDGED);

        // When
        CLUSTER.lab().cut(primary.name());
        CLUSTER.lab().kill(primary.name());
        makeSegmentsAhead(primary.name());
        awaitAnother(before);
        CLUSTER.lab().heal(primary.name());
        CLUSTER.lab().healAll();
        CLUSTER.lab().restart(primary.name());
        Health.await(CLUSTER.lab());

        // Then
        Topology after = CLUSTER.topology();
        assertThat(DIVERGED.rowsOn(CLUSTER.lab().node(after.primary()))).isZero();
        Rejoin rejoin =
                CLUSTER.etcd()
                        .get(Key.rejoin(LabClusterFile.CLUSTER, after.epoch(), primary.name()))
                        .orElseThrow();
        assertThat(rejoin.how()).isEqualTo(Rejoin.How.REWOUND);
        assertThat(rejoin.lost())
                .satisfies(lost -> {
                    assertThat(lost.transactions()).isGreaterThanOrEqualTo(UNACKNOWLEDGED);
                    assertThat(lost.discardedBytes()).isPositive();
                    assertThat(lost.timeline()).isEqualTo(before.timeline());
                });
        assertThat(LabAdoption.cli(CLUSTER.lab(), "history", after.epoch().toString()))
                .contains(primary.name() + ", rewound", "; lost " + rejoin.lost());
        assertThat(DIVERGED.rowsOn(primary)).isZero();
        Await.until("it to be told", TIMEOUT, () -> isAnnounced(after, primary));
    }

    /**
     * Creates empty future WAL segments, like the preallocated ones on a busy server. {@code
     * pg_waldump} may open one of these first.
     */
    private static void makeSegmentsAhead(String node) throws IOException {
        Path wal = CLUSTER.lab().run().of(node).resolve("data/pg_wal");
        Path newest;
        try (Stream<Path> files = Files.list(wal)) {
            newest =
                    files.filter(file -> file.getFileName().toString().matches("[0-9A-F]{24}"))
                            .max(Comparator.naturalOrder())
                            .orElseThrow();
        }
        String name = newest.getFileName().toString();
        byte[] empty = new byte[(int) Files.size(newest)];
        for (int i = 1; i <= AHEAD; i++) {
            int number = Integer.parseInt(name.substring(16), 16) + i;
            Path segment = wal.resolve("%s%08X".formatted(name.substring(0, 16), number));
            Files.write(segment, empty);
            Commands.run("chown", "postgres:postgres", segment.toString());
        }
    }

    private static boolean isAnnounced(Topology after, PostgresServer node) {
        return CLUSTER.etcd()
                .get(Key.rejoin(LabClusterFile.CLUSTER, after.epoch(), node.name()))
                .filter(Rejoin::told)
                .isPresent();
    }

    private static void awaitAnother(Topology before) {
        Await.until(
                "another primary than " + before.primary(),
                TIMEOUT,
                () ->
                        CLUSTER.topology().epoch().compareTo(before.epoch()) > 0
                                && !CLUSTER.topology().primary().equals(before.primary()));
    }
}
