package io.pgbaton.lab.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.pgbaton.cluster.domain.Topology;
import io.pgbaton.cluster.domain.request.SwitchoverRequest;
import io.pgbaton.cluster.store.Key;
import io.pgbaton.lab.ControlQuery;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabClusterFile;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.fault.ThrottledReplay;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.load.LoadClient;
import io.pgbaton.lab.server.PostgresServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests failovers and switchovers while standbys lag in replay. */
@Tag("long-failover")
class ReplayLagIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    private final Lab lab = CLUSTER.lab();
    private Topology before;
    private PostgresServer primary;

    @BeforeEach
    void findThePrimary() {
        before = CLUSTER.topology();
        primary = lab.node(before.primary());
    }

    @Test
    void shouldForecastTheWaitAndNameTheStandbyDuringTheFailover() throws IOException {
        String slow = before.rule().voters().last();
        try (LoadClient load = CLUSTER.load()) {
            try (ThrottledReplay _ = new ThrottledReplay(lab.node(slow))) {
                // Given
                writeWal();
                CLUSTER.awaitStatus(
                        "takes over with a delay: " + slow + " must first replay",
                        "of WAL, which takes about");
                CLUSTER.awaitStatus("standby-behind", slow + " lags in replay");
                SwitchoverOrder.submit(lab, primary.name(), before.rule().voters().first());
                SwitchoverRequest refused = SwitchoverOrder.awaitEnd(lab);
                assertThat(refused.state()).isEqualTo(SwitchoverRequest.State.REFUSED);
                assertThat(refused.toString()).contains(slow + " has", "bytes of WAL to replay");

                // When
                lab.kill(primary.name());

                // Then
                CLUSTER.awaitStatus("This step is blocked: " + slow + " must first replay");
            }
            Await.until(
                    "the failover",
                    TIMEOUT,
                    () -> !CLUSTER.topology().primary().equals(primary.name()));
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
        }
        lab.restart(primary.name());
        Health.await(lab);
    }

    @ParameterizedTest
    @ValueSource(strings = {"freeze", "partition"})
    void shouldResumeWritesAfterAStallWithoutWaitingForReplay(String stall) throws IOException {
        PostgresServer one = lab.node(before.rule().voters().first());
        PostgresServer other = lab.node(before.rule().voters().last());
        try (LoadClient load = CLUSTER.load();
                ThrottledReplay _ = new ThrottledReplay(one);
                ThrottledReplay _ = new ThrottledReplay(other)) {
            // Given
            writeWal();
            awaitLongTimeouts();
            long since = System.nanoTime();

            // When: the stall outlasts the usual timeouts
            Consumer<String> begin = stall.equals("freeze") ? lab::freeze : lab::cut;
            begin.accept(primary.name());
            Await.until("the failover to be postponed", TIMEOUT, ReplayLagIT::isWaitingForReplay);
            Await.until(
                    "five seconds without a message",
                    TIMEOUT,
                    () ->
                            ControlQuery.value(
                                            one,
                                            "select last_msg_receipt_time < now() - interval '5 s' from pg_stat_wal_receiver")
                                    .equals("t"));
            Consumer<String> end = stall.equals("freeze") ? lab::thaw : lab::heal;
            end.accept(primary.name());

            // Then
            CLUSTER.assertWritesGoOn(load, primary.name());
            assertThat(CLUSTER.topology().epoch()).isEqualTo(before.epoch());
            assertThat(List.of(one, other)).allMatch(ReplayLagIT::lags);
            System.out.println("after a " + stall + ", " + load.report(since).sentence());
        }
        Await.until(
                "the short timeout",
                TIMEOUT,
                () -> ControlQuery.value(one, "show wal_receiver_timeout").equals("3s"));
    }

    /** The revocation must end WAL receivers that are still waiting for a frozen primary. */
    @Test
    void shouldFailOverFromAFrozenPrimaryOnceTheReplayHasEnded() throws IOException {
        try (LoadClient load = CLUSTER.load()) {
            try (ThrottledReplay _ = new ThrottledReplay(lab.node(before.rule().voters().first()));
                    ThrottledReplay _ =
                            new ThrottledReplay(lab.node(before.rule().voters().last()))) {
                // Given
                writeWal();
                awaitLongTimeouts();

                // When
                lab.freeze(primary.name());
                Await.until(
                        "the failover to be postponed", TIMEOUT, ReplayLagIT::isWaitingForReplay);
            }

            // Then
            Await.until(
                    "the failover",
                    TIMEOUT,
                    () -> !CLUSTER.topology().primary().equals(primary.name()));
            lab.kill(primary.name());
            CLUSTER.assertWritesGoOn(load, CLUSTER.topology().primary());
        }
        lab.restart(primary.name());
        Health.await(lab);
    }

    private void writeWal() {
        primary.asSuperuser(
                "create table replay_lag (n int); insert into replay_lag select generate_series(1, 1000000); drop table replay_lag;");
    }

    private void awaitLongTimeouts() {
        for (String voter : before.rule().voters()) {
            Await.until(
                    "the long timeout on " + voter,
                    TIMEOUT,
                    () ->
                            ControlQuery.value(lab.node(voter), "show wal_receiver_timeout")
                                    .equals("1min"));
        }
    }

    private static boolean lags(PostgresServer standby) {
        return ControlQuery.value(
                        standby,
                        "select pg_last_wal_receive_lsn() - pg_last_wal_replay_lsn() > 1000000")
                .equals("t");
    }

    private static boolean isWaitingForReplay() {
        return CLUSTER.etcd()
                .get(Key.refusal(LabClusterFile.CLUSTER))
                .filter(refusal -> refusal.veto().equals("waiting-for-replay"))
                .isPresent();
    }
}
