package io.pgbaton.lab.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pgbaton.cluster.domain.EpochRecord;
import io.pgbaton.cluster.domain.FleetLedger;
import io.pgbaton.cluster.domain.RecoveryPhase;
import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.cluster.store.Refusal;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.EtcdJsonClient;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests forced failovers on real servers: the automatic failover is refused, and an operator
 * requests one.
 */
class OrderedFailoverIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @RegisterExtension static final SharedLab ADOPTED = new SharedLab();

    private static Lab lab;
    private static EtcdJsonClient etcd;

    @BeforeAll
    static void takeLab() {
        lab = ADOPTED.lab();
        etcd = ADOPTED.etcd();
    }

    @AfterEach
    void emptyTheFleetsLedger() {
        etcd.put(Key.fleet(), FleetLedger.EMPTY);
    }

    @Test
    void shouldLetAnOperatorForceAFailoverThatWaitsForItsTurn() {
        // Given
        Topology before = ADOPTED.topology();
        FleetLedger busy = FleetLedger.EMPTY;
        for (String cluster : List.of("bills", "stock", "users")) {
            busy =
                    busy.withFailover(
                            new FleetLedger.Entry(cluster, Instant.now()), Duration.ofMinutes(1));
        }
        etcd.put(Key.fleet(), busy);

        // When
        lab.kill(before.primary());
        awaitRefusal("fleet-budget");

        // Then
        assertThat(ADOPTED.topology()).isEqualTo(before);
        assertThat(ADOPTED.writable()).isEmpty();
        assertThat(etcd.get(Key.hold(LabClusterFile.CLUSTER))).isEmpty();

        // When
        String reported = order();

        // Then
        assertThat(reported)
                .contains("possible data loss: no acknowledged commits", "done: failover");
        assertThat(ADOPTED.writable()).containsExactly(ADOPTED.topology().primary());
        assertThat(recorded(ADOPTED.topology())).contains("forced by ann: the room burns");
        lab.reclone(before.primary(), ADOPTED.topology().primary());
    }

    @Test
    void shouldFailOverWithoutAVoterOnlyWhenAnOperatorForcesIt() {
        // Given
        Topology before = ADOPTED.topology();
        String missing = before.rule().voters().first();
        String survivor = before.rule().voters().last();

        // When
        lab.kill(missing);
        lab.kill(before.primary());
        await().atMost(TIMEOUT)
                .ignoreException(LabFailure.class)
                .untilAsserted(() ->
                        assertThat(order("--dry-run"))
                                .contains("MISSING voter", "a forced failover is possible"));

        // Then
        assertThat(ADOPTED.topology()).isEqualTo(before);
        assertThat(ADOPTED.writable()).isEmpty();

        // When
        CompletableFuture<String> reported =
                CompletableFuture.supplyAsync(() -> order(), Thread::startVirtualThread);
        Await.until(
                () -> "the promotion; the status is:\n" + LabAdoption.status(lab),
                TIMEOUT,
                Duration.ofMillis(100),
                () -> reported.isDone() || isSealing());
        assertThat(reported).as("the command, which must wait for a standby").isNotDone();
        lab.start(missing);

        // Then
        assertThat(reported.join()).contains("MISSING voter", "maximum: unknown", "done: failover");
        assertThat(ADOPTED.topology().primary()).isEqualTo(survivor);
        assertThat(ADOPTED.writable()).containsExactly(survivor);
        assertThat(recorded(ADOPTED.topology()))
                .contains(
                        "forced by ann, accepting the loss of commits that exist only on "
                                + missing
                                + ": the room burns");
        lab.reclone(before.primary(), survivor);
    }

    @Test
    void shouldSuggestASwitchoverWhileTheClusterIsHealthy() {
        // Given
        Topology before = ADOPTED.topology();

        // Then
        assertThatThrownBy(() -> order())
                .isInstanceOfSatisfying(
                        LabFailure.class,
                        failure -> assertThat(failure.advice()).contains("would be refused"));
        assertThat(ADOPTED.topology()).isEqualTo(before);
        assertThat(ADOPTED.writable()).containsExactly(before.primary());
    }

    private static String order(String... more) {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "failover",
                                "--force",
                                "--author",
                                "ann",
                                "--reason",
                                "the room burns",
                                "--confirm",
                                LabClusterFile.CLUSTER));
        command.addAll(List.of(more));
        return LabAdoption.cli(lab, command.toArray(String[]::new));
    }

    private static boolean isSealing() {
        return etcd.get(Key.recovery(LabClusterFile.CLUSTER))
                .filter(journal -> journal.phase() == RecoveryPhase.SEALING)
                .isPresent();
    }

    private static void awaitRefusal(String veto) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(etcd.get(Key.refusal(LabClusterFile.CLUSTER)).map(Refusal::veto))
                                .contains(veto));
    }

    private static String recorded(Topology sealed) {
        EpochRecord record =
                etcd.get(Key.epoch(LabClusterFile.CLUSTER, sealed.epoch())).orElseThrow();
        return record.journal() == null ? "" : record.journal().reason();
    }
}
