package io.pgbaton.lab.switchover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.pgbaton.lab.ClusterInspector;
import io.pgbaton.lab.Lab;
import io.pgbaton.lab.SharedLab;
import io.pgbaton.lab.cluster.LabAdoption;
import io.pgbaton.lab.drill.Health;
import io.pgbaton.lab.host.Await;
import io.pgbaton.lab.host.LabFailure;
import io.pgbaton.lab.identity.StagingCopy;
import io.pgbaton.lab.server.PostgresServer;
import io.pgbaton.lab.server.Secrets.Role;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests switchovers of a primary that has a subscription, or a standby that is not declared. */
@Tag("long-switchover")
class UnmanagedReplicationIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String FIX = "alter subscription \"Feed\" set (synchronous_commit = on)";

    private static final String PUBLISH =
            """
            do $$ begin
              while not exists (select from stop) loop
                insert into feed default values; commit; perform pg_sleep(0.005);
              end loop;
            end $$\
            """;

    @RegisterExtension private static final SharedLab CLUSTER = new SharedLab();

    private final Lab lab = CLUSTER.lab();

    @Test
    void shouldLoseNoRowOfADefaultSubscription() throws ExecutionException, InterruptedException {
        switchOverWhileSubscribed(() ->
                assertThat(LabAdoption.cli(lab, "switchover", "--dry-run"))
                        .doesNotContain("subscription"));
    }

    @Test
    void shouldRefuseWithoutTheCommitGuardUntilTheSubscriptionWaitsForStandbys()
            throws ExecutionException, InterruptedException {
        // Given
        restartAfter("alter system set shared_preload_libraries = libpqwalreceiver");

        // When
        switchOverWhileSubscribed(() -> {
            // Then
            assertThat(refusal("switchover")).contains("to fix", FIX, "--force", "was refused");
            assertThat(refusal("restart", "--node", primary().name())).contains(FIX);
            assertThat(LabAdoption.cli(lab, "switchover", "--dry-run", "--force"))
                    .contains(
                            "warning: subscription \"Feed\" can lose rows",
                            "runs without the commit guard");
            inOrders(FIX);
        });
        restartAfter("alter system reset shared_preload_libraries");
        assertThat(LabAdoption.cli(lab, "switchover", "--dry-run")).doesNotContain("commit guard");
    }

    @Test
    void shouldRefuseForAnUndeclaredStandbyButNotForAWalArchiver() throws IOException {
        // Given
        PostgresServer old = primary();
        Process archiver = receiveWal(old);
        try (StagingCopy replica = new StagingCopy(lab, old.name())) {
            awaitStreams(old, 1);
            String withArchiver = LabAdoption.cli(lab, "switchover", "--dry-run");
            replica.startAsStandbyOf(old, "reports");
            awaitStreams(old, 2);

            // When
            String refusal = refusal("switchover");
            String forced = LabAdoption.cli(lab, "switchover", "--force");

            // Then
            assertThat(withArchiver).doesNotContain("other standbys");
            assertThat(refusal)
                    .contains("the standby \"reports\" from 127.0.0.1 is not in the cluster file");
            assertThat(forced).contains("warning: the standby \"reports\"", "is primary in epoch");
        } finally {
            archiver.destroy();
        }
        Health.await(lab);
    }

    /** Switches over while rows arrive, and checks that the new primary receives all of them. */
    private void switchOverWhileSubscribed(Runnable first)
            throws ExecutionException, InterruptedException {
        inOrders("create table feed (id serial primary key); grant select on feed to app");
        try (StagingCopy publisher =
                new StagingCopy(lab, primary().name()).startAsPrimary(StagingCopy.ADDRESS)) {
            publisher.execute("create table stop (); create publication feed for table feed");
            subscribe();
            FutureTask<String> publishing = new FutureTask<>(() -> publisher.execute(PUBLISH));
            Thread.startVirtualThread(publishing);
            String old = primary().name();
            first.run();
            long before = rows("count(*)");
            Await.until("more rows to arrive", TIMEOUT, () -> rows("count(*)") > before + 100);
            LabAdoption.cli(lab, "switchover");
            publisher.execute("insert into stop default values");
            publishing.get();

            assertThat(primary().name()).isNotEqualTo(old);
            long last =
                    Long.parseLong(
                            publisher.execute("insert into feed default values returning id"));
            Await.until("the last row to arrive", TIMEOUT, () -> rows("max(id)") == last);
            assertThat(rows("count(*)")).isEqualTo(last);
            inOrders("drop subscription \"Feed\"; drop table feed");
        }
        Health.await(lab);
    }

    private void restartAfter(String statement) {
        lab.nodes().forEach(node -> node.asSuperuser(statement + "; select pg_reload_conf();"));
        LabAdoption.cli(lab, "restart");
        Health.await(lab);
    }

    private void subscribe() {
        inOrders(
                "create subscription \"Feed\" connection 'host=%s dbname=orders user=%s password=%s' publication feed with (copy_data = false, slot_name = feed)"
                        .formatted(
                                StagingCopy.ADDRESS,
                                Role.REPLICATION.user(),
                                primary().secrets().password(Role.REPLICATION)));
    }

    private Process receiveWal(PostgresServer node) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(
                        lab.programs().folder() + "pg_receivewal",
                        "--host=" + node.address(),
                        "--username=" + Role.REPLICATION.user(),
                        "--directory=" + lab.run().make(lab.run().of("received-wal")),
                        "--status-interval=1",
                        "--no-loop");
        builder.environment().put("PGPASSWORD", node.secrets().password(Role.REPLICATION));
        return builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }

    private void awaitStreams(PostgresServer primary, int undeclared) {
        Await.until(
                undeclared + " undeclared replication connections",
                TIMEOUT,
                () ->
                        new ClusterInspector(lab.nodes()).streamingFrom(primary)
                                == lab.nodes().size() - 1 + undeclared);
    }

    /** Returns the output of a command that must fail. */
    private String refusal(String... arguments) {
        LabFailure failure =
                catchThrowableOfType(LabFailure.class, () -> LabAdoption.cli(lab, arguments));
        assertThat(failure).as("the failure of pgbaton " + arguments[0]).isNotNull();
        return failure.advice();
    }

    private void inOrders(String statements) {
        primary().asSuperuser("\\c orders\n" + statements + ";\n");
    }

    private long rows(String aggregate) {
        try (Connection connection = primary().connect(Role.APP, "orders");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select " + aggregate + " from feed")) {
            row.next();
            return row.getLong(1);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private PostgresServer primary() {
        return lab.node(CLUSTER.topology().primary());
    }
}
